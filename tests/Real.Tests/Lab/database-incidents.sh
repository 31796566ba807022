#!/bin/sh
# The named incidents in a row, on the database of database-site.sh: slips of the series, and those below. Only pgbench
# and the writers run, so no checkpoint of another job helps or hinders.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       database-incidents.sh OCF FOLDER COUNT NODES BINDIR audit|check_rows INCIDENT...
set -eu
program=$1 folder=$2
for part in machines site failures slips audit; do . "${0%/*}/database-$part.sh"; done

# Left to itself, pg_rewind fails at the read-only key.
key_is_read_only() {
    copies=$(count_copies) former=$primary
    rewinds=$(log_of "$former" | grep -c 'ocf: rewind from' || :)
    sql "$primary" checkpoint
    await_replay
    diverge
    await_writes
    await_health
    [ "$(log_of "$former" | grep -c 'ocf: rewind from')" -gt "$rewinds" ] || fail "n$former was not rewound"
    [ "$(count_copies)" = "$copies" ] || fail "n$former was copied"
    [ "$(stat -c %a "$folder/n$former$data/server.key")" = 400 ] || fail 'the mode of the key has changed'
}

# Each disk has room for a second copy of its own files, but the data disk has none for those of the tablespace.
tablespace_exceeds_data_disk() {
    sql "$primary" "create table invoices with (fillfactor = 10, autovacuum_enabled = off) tablespace space
        as select repeat('x', 500) from generate_series(1, 18000)"
    await_replay
    sql "$standby" checkpoint
    lose_power "$standby"
    disk=$folder/n$standby$home
    mount -o "remount,size=$(($(df -m --output=used "$disk" | tail -n 1) + 100))m" "$disk"
    outrun_standby
    mount -o remount,size=2g "$disk"
    sql "$primary" 'drop table invoices'
}

# Commits wait for the former primary, and its rewind needs one of the connections that they hold.
strict_pair_is_crowded() {
    ocf "$primary" resource update db replication=strict
    await_writes
    diverge
    until_done 300 find_primary
    rewind_among_crowd 'call batch()'
    await_writes
    ocf "$primary" resource update db replication=sync
}

# A demotion has the timeout of a stop. With this one, a demotion that waits for the archiver outlasts the test.
archiver_outlasts_demotion() {
    ocf "$primary" resource update db op stop timeout=2h
    archiver_hangs
    ocf "$primary" resource update db op stop timeout=
}

if [ "$3" = machine ]; then machine "$4" "$5"; fi

nodes=$4 numbers=$(seq "$4") bin=$5 check=$6
shift 6
make_site
start_jobs transfers
run_each "$@"
$check
