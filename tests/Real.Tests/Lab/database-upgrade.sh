#!/bin/sh
# Upgrades three nodes with a database under writing clients. No row is lost, and no node needs a new copy.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       database-upgrade.sh OLD-OCF FOLDER 3 WAY BINDIR NEW-OCF NEW-LEVEL
set -eu
program=$1 folder=$2
for part in machines failures; do . "${0%/*}/database-$part.sh"; done

# The machine starts its daemon again when that has ended.
replace_daemon() {
    echo "$new" > "$folder/n$1/upgrade"
    on "$1" pkill -f ' node run '
    until_done 900 on "$1" pgrep -f "^$new node run " > /dev/null
    until_done 100 shows "$1" 'partition with quorum'
}

# runs_keeper NUMBER PROGRAM
runs_keeper() {
    keeper=$(on "$1" pgrep -F "$data.ocf/keeper.pid") &&
        [ "$(on "$1" readlink "/proc/$keeper/exe")" = "$(readlink -f "$2")" ]
}

# fail_over FROM TO: the programs of the two primaries' keepers. The former primary needs a rewind.
fail_over() {
    choose_standby
    runs_keeper "$primary" "$1" || fail "the keeper of n$primary is not $1"
    say "n$primary fails"
    sql "$primary" checkpoint
    await_writes
    diverge
    await_writes
    await_health
    runs_keeper "$primary" "$2" || fail "the keeper of n$primary is not $2"
}

# restart_copy NUMBER COMMAND: that gives the copy a new keeper.
restart_copy() {
    say "n$1 gets a new keeper"
    "$2" "$1"
    until_done 600 runs_keeper "$1" "$new"
    await_health
}

# Before each failover both standbys have the other release than the primary, so its direction is certain.
replace_keepers() {
    choose_standby
    pioneer=$standby
    restart_copy "$pioneer" "$1"
    switchover
    fail_over "$new" "$program"
    last=$primary
    restart_copy $((6 - pioneer - last)) "$1"
    fail_over "$program" "$new"
    restart_copy "$last" "$1"
}

await_level() { ocf 1 wait "level(n1) == $level" --timeout 120; }

restarts() { replace_keepers replace_daemon; await_level; }

start_times() { for each in $numbers; do sql "$each" 'select pg_postmaster_start_time()'; done; }

cycle_standby() { for verb in standby unstandby; do ocf "$1" node $verb "n$1"; done; }

# The steps of docs/operate/upgrade.md that stop no service. The old keepers go on under the new daemons.
maintenance() {
    before=$(start_times)
    for node in $numbers; do
        ocf "$node" node maintenance
        replace_daemon "$node"
        ocf "$node" node unmaintenance
        await_health
    done
    await_level
    for node in $numbers; do runs_keeper "$node" "$program" || fail "the keeper of n$node was replaced"; done
    [ "$(start_times)" = "$before" ] || fail 'a server was restarted'
    replace_keepers cycle_standby
}

if [ "$3" = machine ]; then machine "$4" "$5"; fi

numbers=$(seq "$3") bin=$5 new=$6 level=$7
make_machines
write_cluster ''
until_done 300 all_stream
start_clients
copies=$(count_copies)
"$4"
fail_over "$new" "$new"
[ "$(count_copies)" = "$copies" ] || fail 'a node has got a new copy'
check_rows
