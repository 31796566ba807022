#!/usr/bin/python3
"""Inserts a row every 20 ms on whichever of the given servers takes it, for outages.sh.

Each server has a thread of its own, so that no timeout of the client counts as an outage of the database.
"""
import contextlib
import itertools
import os
import sys
import threading
import time

import psycopg2

PAUSE = 0.02
numbers = itertools.count()


def write(machine, cursor):
    while True:
        cursor.execute("select pg_is_in_recovery()")
        if not cursor.fetchone()[0]:
            break
        time.sleep(PAUSE)
    cursor.execute("create table if not exists numbers (number int primary key)")
    for number in numbers:
        cursor.execute("insert into numbers values (%s)", [number])
        os.write(1, f"{time.time() * 1000:.0f} {machine} {number}\n".encode())
        time.sleep(PAUSE)


def follow(machine, host):
    options = f"host={host} user=postgres sslmode=disable connect_timeout=2 keepalives_idle=1 keepalives_interval=1"
    while True:
        with contextlib.suppress(psycopg2.Error):
            with contextlib.closing(psycopg2.connect(options, tcp_user_timeout=3000)) as connection:
                connection.autocommit = True
                write(machine, connection.cursor())
        time.sleep(5 * PAUSE)


for server in enumerate(sys.argv[1:], 1):
    threading.Thread(target=follow, args=server).start()
