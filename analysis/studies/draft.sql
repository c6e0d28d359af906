-- The tables of draft.sh, in Markdown, and the data of draft.gp, in the file `curves`.
-- SPDX-License-Identifier: GPL-3.0-or-later

CREATE TABLE variant(rank INTEGER, form TEXT, policy TEXT, name TEXT);
INSERT INTO variant VALUES
    (1, 'repaired', 'static-dhaad', 'static DHAAD'),
    (2, 'timer-dad', 'hybrid:literal', '`hybrid:literal`, timer reading'),
    (3, 'update-dad', 'hybrid:literal', '`hybrid:literal`, update reading'),
    (4, 'timer', 'hybrid:literal', '`hybrid:literal`, timer reading, no DAD'),
    (5, 'update', 'hybrid:literal', '`hybrid:literal`, update reading, no DAD'),
    (6, 'repaired', 'hybrid:safe', '`hybrid:safe`'),
    (7, 'repaired-update', 'hybrid:safe', '`hybrid:safe`, update reading'),
    (8, 'repaired', 'hybrid:tuned', '`hybrid:tuned`'),
    (9, 'alternatives', 'assign:round-robin', '`assign:round-robin`'),
    (10, 'alternatives', 'fair:safe', '`fair`');

-- `factor` converts a metric to the unit of its heading.
CREATE TABLE shown(place INTEGER, metric TEXT, heading TEXT, factor REAL, format TEXT);
INSERT INTO shown VALUES
    (1, 'loss_ratio', 'loss, %', 100, '%.2f'),
    (2, 'delay_mean', 'mean delay, ms', 1000, '%.0f'),
    (3, 'delay_p99', 'p99 delay, ms', 1000, '%.0f'),
    (4, 'moves_per_mn_hour', 'reassignments per node-hour', 1, '%.1f'),
    (5, 'signalling_bytes_per_mn_hour', 'signalling, kB per node-hour', 0.001, '%.0f');

CREATE VIEW measured AS
    SELECT trial.rowid AS tried, network, load, form, policy, place, metric,
           mean * factor AS mean, low * factor AS low, high * factor AS high,
           iif(mean IS NULL, 'n/a', printf(format, mean * factor)) AS number,
           CASE verdict WHEN 'better' THEN ' ✓' WHEN 'worse' THEN ' ✗' ELSE '' END AS mark
    FROM trial JOIN cell USING (trial) JOIN shown USING (metric);

CREATE VIEW result AS SELECT *, number || mark AS text FROM measured JOIN variant USING (form, policy);

SELECT '| load | algorithm | ' || group_concat(heading, ' | ') || ' |' FROM shown;
SELECT '|---:|---|' || group_concat('---:|', '') FROM shown;
SELECT '| ' || load || ' % | ' || name || ' | ' || group_concat(text, ' | ') || ' |'
FROM (SELECT * FROM result WHERE network = 'unchanged' AND load IN (70, 80, 90, 100) ORDER BY load, rank, place)
GROUP BY load, rank ORDER BY load, rank;

CREATE VIEW curve AS SELECT * FROM result
    WHERE network = 'unchanged' AND metric = 'loss_ratio' AND rank NOT IN (2, 3) ORDER BY rank, load;

.print
.print 'Loss in percent, by load:'
.print
SELECT '| algorithm | ' || group_concat(load || ' %', ' | ') || ' |' FROM curve WHERE rank = 1;
SELECT '|---|' || group_concat('---:|', '') FROM curve WHERE rank = 1;
SELECT '| ' || name || ' | ' || group_concat(text, ' | ') || ' |' FROM curve GROUP BY rank ORDER BY rank;

CREATE VIEW varied AS SELECT * FROM result
    WHERE metric = 'loss_ratio' AND load IN (80, 100) AND rank IN (1, 5, 6, 7, 8) ORDER BY rank;

.print
.print 'Loss in percent, by network, at 80 / 100 % load:'
.print
SELECT '| network | ' || group_concat(name, ' | ') || ' |' FROM varied WHERE network = 'unchanged' AND load = 80;
.print '|---|---:|---:|---:|---:|---:|'
SELECT '| ' || network || ' | ' || group_concat(text, ' | ') || ' |'
FROM (SELECT network, a.tried, a.text || ' / ' || b.text AS text
      FROM varied a JOIN varied b USING (network, rank) WHERE a.load = 80 AND b.load = 100 ORDER BY network, rank)
GROUP BY network ORDER BY min(tried);

.print
.print 'Loss in percent, with and without the count branch of `hybrid:safe`, and under `fair`.'
.print 'The last column has `balance-counts-below = 30 %`.'
.print
.print '| network | load | static DHAAD | queue branch alone | both branches | `fair` | `fair` with node counts |'
.print '|---|---:|---:|---:|---:|---:|---:|'
SELECT printf('| %s | %d %% | %s | %s | %s | %s | %s |', network, load,
              max(number) FILTER (WHERE policy = 'static-dhaad'),
              max(number) FILTER (WHERE policy = 'version 1'),
              max(number || mark) FILTER (WHERE policy = 'version 2'),
              max(number) FILTER (WHERE policy = 'fair:safe' AND form = 'fair'),
              max(number) FILTER (WHERE policy = 'fair:safe' AND form = 'fair-counts'))
FROM measured WHERE form IN ('fair', 'fair-counts', 'count-branch') AND metric = 'loss_ratio'
GROUP BY network ORDER BY min(tried);

.separator ' '
.once curves
SELECT rank, load, mean, coalesce(low, mean), coalesce(high, mean) FROM curve;
