#!/bin/sh
# power-loss.sh [TIMES]: one of three real nodes loses power with the only resource, for Ocf with its default token and
# with the fast profile, and for Pacemaker over Corosync with their defaults. Prints the table of reports/fast-profile.md.
# Needs root, and Debian's pacemaker, corosync, resource-agents, fence-agents and iproute2. Takes about a minute for
# each time. OCF names another program to run.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
root=$here/../../..
times=${1:-5}
[ -n "${OCF-}" ] || OCF_NATIVE=1 "$root/ocf" --version > /dev/null
ocf=${OCF:-$root/artifacts/native/current/ocf}
nodes="1 2 3"
totem= fast=250ms
. "$here/../network.sh"
. "$here/stacks.sh"

# measure STACK TOKEN
measure() {
    token=$2
    configure
    boot "$1"
    sleep "$(shuf -i 0-999 -n 1)e-3" # At any moment between two heartbeats.
    death=$(milliseconds)
    tell "$last" off
    await runs_on 2 || { echo "$1 does not recover the resource" >&2 && exit 1; }
    [ -e "$run/n$last/fenced" ] || { echo "$1 has not fenced the lost node" >&2 && exit 1; }
    echo $(($(date +%s%3N -r "$run/n2/state/Dummy-app.state") - death)) >> "$folder/$1-$2"
    shut_down
}

median() { sort -n "$folder/$1" | sed -n "$((times / 2 + 1))p"; }

# row TITLE FILE
row() {
    ratio=$(awk "BEGIN { printf \"%.1f\", $(median Pacemaker-1s) / $(median "$2") }")
    echo "| $1 | $(median "$2") ms | $(sort -n "$folder/$2" | tail -n 1) ms | $ratio |"
}

for _ in $(seq "$times"); do
    measure Pacemaker 1s
    measure Ocf 1s
    measure Ocf $fast
done

echo '| stack | median | worst | times sooner |'
echo '|---|--:|--:|--:|'
row "$(pacemakerd --version | head -n 1), defaults" Pacemaker-1s
row 'Ocf, defaults' Ocf-1s
row "Ocf, \`token: $fast\`" Ocf-$fast
