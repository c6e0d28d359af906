-- The table of course.sh, and sentences about it; :policy is the policy's name.
-- SPDX-License-Identifier: GPL-3.0-or-later

.mode markdown --wrap 0
SELECT p.name || iif(p.new, ' °', '') AS "test case",
       CASE p.why_not WHEN 'loss' THEN 'void' WHEN 'no way to go' THEN '-'
           ELSE iif(p.percent IS NULL, '-', printf('%.0f', p.percent)) END AS "gap closed, %",
       iif(b.percent IS NULL, '-', printf('%.0f', b.percent)) AS "causal LPT, %",
       iif(p.moves IS NULL, '-', printf('%.1f', p.moves)) AS reassignments,
       printf('%.2f (%.2f)', p.loss, s.loss) AS "loss, %",
       printf('%.0f (%.0f)', p.p99, s.p99) AS "p99 delay, ms",
       iif(p.download IS NULL, '', printf('%.2f (%.2f)', p.download, s.download)) AS "download time, s",
       printf('%.0f (%.0f)', p.signalling, s.signalling) AS "signalling, kB",
       coalesce(w.words, '') AS "worse than static DHAAD in",
       coalesce(f.words, '') AS "better than fair in"
FROM wide p JOIN wide s ON s.id = p.id AND s.who = 'static-dhaad'
LEFT JOIN way b ON b.situation = p.id AND b.who = 'possible'
LEFT JOIN sure w ON w.situation = p.id AND w.other = 'static-dhaad' AND NOT w.better
LEFT JOIN sure f ON f.situation = p.id AND f.other = 'fair' AND f.better
WHERE p.who = 'policy' ORDER BY p.id;

.mode list
.headers off
SELECT '';
SELECT 'Means of paired replications (common random numbers), with static DHAAD in brackets.
Reassignments and signalling are per node-hour. °: with a fresh seed.
Gap closed: between the peak load of static DHAAD and of the LPT reference; void if more
packets are lost; - if there is no gap, or the traffic is elastic.
Causal LPT: the gap that LPT closes from past traffic alone; a policy can close more.
Worse, better: significantly, after Holm''s correction over the whole benchmark suite.
';

-- Over all situations (2), over the known ones (0) and over the new ones (1).
CREATE TEMP VIEW mean AS
SELECT who, part, printf('%.0f %% of the gap', avg(counted)) ||
       iif(avg(moves) IS NULL, '', printf(' with %.1f reassignments per node-hour', avg(moves)))
       AS words
FROM (SELECT *, new AS part FROM wide UNION ALL SELECT *, 2 FROM wide) GROUP BY who, part
HAVING avg(counted) IS NOT NULL;
SELECT iif(who = 'policy', :policy, who) || ' closes ' || words ||
       coalesce('; with fresh seeds, ' ||
                (SELECT words FROM mean n WHERE n.who = m.who AND part = 1), '') || '.'
FROM mean m WHERE part = 2 AND who <> 'static-dhaad' ORDER BY who DESC;
SELECT 'Significantly worse than ' ||
       iif(o.other = 'fair', 'fair, the recommended policy', 'static DHAAD') ||
       ': ' || coalesce(group_concat(name || ' (' || words || ')', ', '), 'nowhere') || '.'
FROM (SELECT DISTINCT other FROM test) o LEFT JOIN sure s ON s.other = o.other AND NOT better
LEFT JOIN situation ON id = situation GROUP BY o.other ORDER BY o.other DESC;
SELECT printf('Signalling: %+.0f %% on average, %+.0f %% at most.', 100 * avg(p.signalling
              / s.signalling - 1), 100 * max(p.signalling / s.signalling - 1))
FROM wide p JOIN wide s USING (id) WHERE p.who = 'policy' AND s.who = 'static-dhaad';
