#!/bin/bash
# How long a client cannot write to PostgreSQL on three machines, in TIMES switchovers and as many power losses of the
# primary. Prints one row of reports/failover.md. Needs root, and Debian's postgresql and python3-psycopg2.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       outages.sh OCF FOLDER TIMES Ocf|Patroni [SETTINGS]
#
# SETTINGS are those of "timing" for Ocf, as in "token: 250ms", and the dynamic ones for Patroni, as in "ttl: 20".
# On a busy host, run it under "chrt -r 1".
# Leaves in FOLDER: "acknowledged", the milliseconds, machine and number of each row; "outages", the kind, the time of the
# fault and the milliseconds of each; "nodes", the logs.
set -eu
program=$1 folder=$2 times=$3 here=${0%/*}
if [ "$times" != machine ]; then export STACK=$4 SETTINGS=${5-}; fi

. "$here/machines.sh"
. "$here/outages-${STACK,}.sh"

sleep() { read -rt "$1" <> "$folder/silence" || :; }

boot() {
    mount -t tmpfs tmpfs /dev/shm
    install -d -o postgres /run/postgresql
    for place in /etc/postgresql /var/lib/postgresql /var/log/postgresql; do
        install -d -o postgres "/run/node$place"
        mount --bind "/run/node$place" $place
    done
    start_stack "$1"
    exec perl -e '$SIG{CHLD} = "IGNORE"; sleep while 1'
}

sql() { PGCONNECT_TIMEOUT=2 /usr/lib/postgresql/15/bin/psql -h "10.78.0.$1" -U postgres -XqAt -c "$2"; }

read_primary() { read -r _ primary _ < <(tail -n 1 "$folder/acknowledged"); }

has_moved_from() { read_primary && [ "$primary" != "$1" ]; }

is_whole() {
    sleep 1
    read_primary && [ "$(sql "$primary" "select count(*) from pg_stat_replication where state = 'streaming'")" = 2 ] &&
        is_ready
}

# The outage is the longest time between two acknowledged rows, until three seconds after the new primary's first.
measure() {
    until_done 200 is_whole
    sleep "$((2 + RANDOM % period)).$((RANDOM % 10))$((RANDOM % 10))" # At any moment of the stack's cycle.
    read_primary
    local former=$primary began=$(date +%s%3N)
    say "n$former: $1" >&2
    "$1" "$former" $((former % 3 + 1)) >&2
    until_done 600 has_moved_from "$former"
    sleep 3
    awk -v began="$began" -v kind="$1" '$1 > began && $1 - last > gap { gap = $1 - last } { last = $1 }
        END { print kind, began, gap }' "$folder/acknowledged" >> "$folder/outages"
    if has_no_power "n$former"; then switch_on "$former"; fi
}

# A machine keeps its hardware address, as its peers' ARP caches expect.
switch_on() {
    power_on "n$1"
    read -r _ first < "$folder/n$1/power"
    nsenter --net --target "$first" ip link set eth0 address "02:00:00:00:00:0$1"
}

cells() {
    grep "^$1" "$folder/outages" | sort -nk 3 |
        awk '{ all[NR] = $3 / 1000 } END { printf "%.2f s | %.2f s", all[int(NR / 2) + 1], all[NR] }'
}

if [ "$times" = machine ]; then machine "$4" "$5"; fi

mkfifo "$folder/silence"
make_network
for each in 1 2 3; do mount --mkdir -t tmpfs -o mode=755 tmpfs "$folder/n$each"; done
configure
for each in 1 2 3; do switch_on $each; done
"$here/outages-client.py" 10.78.0.{1,2,3} > "$folder/acknowledged" &
client=$!
# In this order, because Ocf switches over to no node that it has fenced repeatedly.
for kind in switch_over lose_power; do
    for _ in $(seq "$times"); do measure $kind; done
done
until_done 200 is_whole
kill $client
wait $client || :
sql "$primary" 'select number from numbers' | sort > "$folder/stored"
lost=$(cut -d ' ' -f 3 "$folder/acknowledged" | sort | comm -23 - "$folder/stored" | wc -l)
echo "| $STACK | ${SETTINGS:-defaults} | $(cells lose_power) | $(cells switch_over) | $lost |"
