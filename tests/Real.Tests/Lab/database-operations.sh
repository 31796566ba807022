#!/bin/sh
# What postgresql-operations.md, postgresql-load-balancer.md and postgresql-force-promote.md in docs/operate say, on
# three machines: status, health checks, a switchover, a forced copy.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       database-operations.sh OCF FOLDER 3
set -eu
program=$1 folder=$2 numbers=$(seq 3) bin=/usr/lib/postgresql/15/bin

. "${0%/*}/database-machines.sh"

if [ "$3" = machine ]; then machine "$4" "$5"; fi

get() { curl --silent --noproxy '*' --output "$folder/answer" --write-out '%{http_code}' "http://127.0.0.1:9664/$1"; }

gives() { [ "$(get "$1")" = "$2" ]; }

# refuses WORDS COMMAND...
refuses() {
    words=$1 code=0
    shift
    ocf 3 resource "$@" 2> "$folder/refusal" || code=$?
    grep "$words" "$folder/refusal" && [ $code = 113 ] || fail "$* ends with $code: $(cat "$folder/refusal")"
}

await_standbys() { for standby; do until_done 300 shows 3 "n$standby: sync-standby, streaming.* lag 0 bytes"; done; }

make_machines
write_cluster ''
until_done 300 all_stream
ocf 3 monitor --listen 127.0.0.1:9664 > "$folder/nodes/monitor" 2>&1 &
until_done 100 ocf 3 resource switchover db n1
await_standbys 2 3
until_done 300 gives 'replica?lag=1MB' 200
gives primary 503
refuses 'it has a primary on n1' force-promote db n3

say 'n3 receives WAL, and does not replay it'
sql 3 'select pg_wal_replay_pause()'
sql 1 'create table numbers as select generate_series(1, 500000)'
until_done 100 gives 'replica?lag=17MB' 503
gives replica 200
refuses 'n3 lags by' switchover db n3
# The metrics may come from an older status than the health check.
lag_is_exported() { gives metrics 200 && grep '^ocf_database_lag_bytes.*n3.* [0-9]\{8\}$' "$folder/answer"; }
until_done 100 lag_is_exported
gives '' 200
grep -q 'data-database="db"' "$folder/answer"
sql 3 'select pg_wal_replay_resume()'
await_standbys 2 3

say 'switchovers'
ocf 3 resource switchover db n3 --dry-run | grep 'promote db on n3'
ocf 3 resource switchover db n3
answers 3 'select count(*), pg_is_in_recovery() from numbers' '500000|f'
! shows 3 'Moved Resources' || fail 'a constraint is left'
until_done 100 gives primary 200
await_standbys 1 2
ocf 3 resource switchover db | grep 'done, n[12] is the primary'
until_done 100 ocf 3 resource switchover db n1
await_standbys 2 3

say 'n1 writes alone, and is lost'
for each in 2 3; do ocf 3 node standby "n$each"; done
sql 1 'delete from numbers'
lose_power 1
until_done 300 shows 3 'OFFLINE.*n1'
for each in 2 3; do ocf 3 node unstandby "n$each"; done
until_done 300 shows 3 'the last primary on n1 is missing'
ocf 3 status || :
ocf 3 resource force-promote db n3 --dry-run | grep 'lose all writes after'
ocf 3 resource force-promote db n3
switch_on 1
await_standbys 1 2
answers 1 'select count(*) from numbers' 500000
