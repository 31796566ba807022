#!/bin/sh
# power-loss.sh [TIMES [PACEMAKER_TIMES]]: one of three real nodes loses its power or its daemons, with the only resource,
# for Ocf and for Pacemaker over Corosync. Prints the first table of reports/failover.md, for tests/measure.
# Needs root, and Debian's pacemaker, corosync, resource-agents, fence-agents and iproute2. Takes over a minute for
# each time. OCF names another program to run.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
root=$here/../../..
times=${1:-5}
their_times=${2:-$times}
[ -n "${OCF-}" ] || OCF_NATIVE=1 "$root/ocf" --version > /dev/null
ocf=${OCF:-$root/artifacts/native/current/ocf}
nodes="1 2 3" settle_seconds=3
. "$here/../network.sh"
. "$here/stacks.sh"

# measure STACK ORDER: the order is one for machine.sh.
measure() {
    configure
    boot "$1"
    sleep "$(shuf -i 0-999 -n 1)e-3" # At any moment between two heartbeats.
    death=$(milliseconds)
    tell "$last" "$2"
    await runs_on 2 || { echo "$1 does not recover the resource" >&2 && exit 1; }
    [ -e "$run/n$last/fenced" ] || { echo "$1 has not fenced the lost node" >&2 && exit 1; }
    echo $(($(date +%s%3N -r "$run/n2/state/Dummy-app.state") - death)) | tee -a "$folder/took" >&2
    shut_down
}

# row FAULT STACK TOKEN_TITLE
row() {
    if [ "$1" = 'power loss' ]; then order=off; else order=KILL; fi
    if [ "$2" = Ocf ]; then rounds=$times; else rounds=$their_times; fi
    echo "$(date +%T) $*" >&2
    : > "$folder/took"
    for _ in $(seq "$rounds"); do measure "$2" $order; done
    sort -n "$folder/took" | awk -v title="$1 | $2 | $3" '{ took[NR] = $1 / 1000 }
        END { printf "| %s | %d | %.2f s | %.2f s |\n", title, NR, took[int(NR / 2) + 1], took[NR] }'
}

echo '| fault | stack | token | rounds | median | worst |'
echo '|---|---|---|--:|--:|--:|'
token=1s totem=
row 'power loss' Pacemaker default
totem='token: 1000;token_coefficient: 0;'
row 'power loss' Pacemaker '1 s'
row 'power loss' Ocf '1 s, the default'
token=250ms
row 'power loss' Ocf '250 ms, the fast profile'
token=1s
row 'killed daemon' Ocf '1 s, the default'
