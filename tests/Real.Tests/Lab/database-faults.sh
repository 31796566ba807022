#!/bin/sh
# Faults in a row for Ocf's PostgreSQL agent, on a busy database. Machines get their power back, and a slip that the
# status names is undone; nothing else is done for the database. Each round has each kind of fault once, in an order
# that SEED chooses.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       database-faults.sh OCF FOLDER FAULTS NODES BINDIR SEED
set -eu
program=$1 folder=$2
for part in machines site failures slips audit; do . "${0%/*}/database-$part.sh"; done

if [ "$3" = machine ]; then machine "$4" "$5"; fi

faults=$3 nodes=$4 numbers=$(seq "$4") bin=$5 seed=$6 left=''
make_site
start_jobs transfers batch long prepared ddl
for count in $(seq "$faults"); do
    await_health
    # The primary has yet to commit that its standbys have caught up.
    sleep 1
    # shellcheck disable=SC2086
    set -- ${left:=${OCF_FAULT_KINDS:-$failures $slips}}
    draw $#
    shift "$drawn"
    left=$(echo "$left" | xargs -n 1 | grep -vx "$1" || :)
    draw $((nodes - 1))
    standby=$(((primary + drawn) % nodes + 1))
    say "$count: $1 (primary n$primary, standby n$standby)"
    "$1"
done
audit
