#!/usr/bin/env python3
"""Writes the synthetic measurements of this folder into the current directory.

SPDX-License-Identifier: GPL-3.0-or-later
"""

import math
import random
from collections.abc import Iterator
from datetime import datetime, timedelta, timezone

DAY = datetime(2026, 3, 3, tzinfo=timezone.utc)
CLOCK = "%Y-%m-%d %H:%M:%S"


def daily_profile(at: datetime, busy_hour: float) -> float:
    """Demand relative to that of the busy hour. The second day is the busier one."""
    hour = at.hour + at.minute / 60
    shape = 0.25 + 0.75 * math.exp(2 * (math.cos((hour - busy_hour) * math.pi / 12) - 1))
    return shape * (1 if at.day > DAY.day else 0.93)


def sessions(rng: random.Random, first: datetime, last: datetime, present: float, length_s: float,
             mean_bps: float) -> Iterator[tuple[datetime, int, float]]:
    """Start, duration and rate of Poisson arrivals with log-normal rates."""
    at, spread = first, 1.2
    while (at := at + timedelta(seconds=rng.expovariate(present / length_s))) < last:
        yield (at.replace(microsecond=0), 1 + int(rng.expovariate(1 / length_s)),
               mean_bps * rng.lognormvariate(-spread ** 2 / 2, spread))


def grafana_sites(rng: random.Random) -> Iterator[str]:
    yield '"Time","Madrid","Barcelona","Sevilla"'
    for step in range(2 * 24 * 12):
        at = DAY + timedelta(minutes=5 * step)
        rates = (peak * daily_profile(at, 20.5) * rng.gauss(1, 0.025) for peak in (130, 91, 39))
        yield ",".join([at.strftime(CLOCK)] + [f"{rate:.3g} Gb/s" for rate in rates])


def grafana_gateways(rng: random.Random) -> Iterator[str]:
    yield "Series;Time;Value"
    for name, peak in ("gw1", 95e6), ("gw2", 60e6), ("gw3", 45e6):
        for step in range(24 * 4):
            at = DAY + timedelta(days=1, minutes=15 * step)
            rate = peak * daily_profile(at, 10.5) * rng.gauss(1, 0.05)
            yield f"{name};{at:%Y-%m-%dT%H:%M:%S}.000Z;{rate:.0f}"


def radacct(rng: random.Random) -> Iterator[str]:
    yield ("acctsessionid,username,nasipaddress,acctstarttime,acctupdatetime,acctstoptime,"
           "acctsessiontime,acctinputoctets,acctoutputoctets")
    first, export = DAY + timedelta(days=1, hours=18), DAY + timedelta(days=1, hours=22)
    for i, (start, length, bps) in enumerate(sessions(rng, first, export, 80, 1800, 130e3)):
        stop = (start + timedelta(seconds=length)).strftime(CLOCK)
        if start + timedelta(seconds=length) > export:
            # An open session has the counters of its last interim update.
            stop, length = "NULL", (export - start).seconds // 300 * 300
        update, octets = start + timedelta(seconds=length), bps * length / 8
        yield (f"{rng.getrandbits(32):08X},u{i:04},192.0.2.{rng.randint(1, 6)},{start:{CLOCK}},"
               f"{update:{CLOCK}},{stop},{length},{0.1 * octets:.0f},{0.9 * octets:.0f}")


def openvpn(rng: random.Random) -> Iterator[str]:
    yield "common_name,trusted_ip,time_unix,time_duration,bytes_received,bytes_sent"
    first, last = DAY + timedelta(days=1, hours=7), DAY + timedelta(days=1, hours=13)
    rows = sorted(sessions(rng, first, last, 100, 5400, 2e6),
                  key=lambda row: row[0].timestamp() + row[1])
    for i, (start, length, bps) in enumerate(rows):
        octets = bps * length / 8
        yield (f"client{i:03},198.51.100.{rng.randint(1, 254)},{start.timestamp():.0f},{length},"
               f"{0.2 * octets:.0f},{0.8 * octets:.0f}")


if __name__ == "__main__":
    for file, lines in (("sites.csv", grafana_sites), ("gateways.csv", grafana_gateways),
                        ("radacct.csv", radacct), ("openvpn.csv", openvpn)):
        with open(file, "w", encoding="ascii") as out:
            out.writelines(line + "\n" for line in lines(random.Random(1)))
