#!/bin/sh
# hogs.sh [SECONDS [TOKEN]]: three real nodes run for an hour beside eight processes that never rest, two that churn a
# quarter of the memory, and one that writes and syncs on the nodes' disk. Fails if a node loses contact with another,
# or a view is installed. Needs root and stress-ng. OCF names another program to run.
#
# A priority inversion shows within minutes if other sessions keep the machine busy, this one has the lowest weight,
# and the nodes collect garbage often:
#     DOTNET_GCgen0size=100000 setsid -w sh -c 'echo 19 > /proc/self/autogroup && exec ./hogs.sh 900 250ms'
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
ocf=${OCF:-$here/../../../ocf}
seconds=${1:-3600} token=${2:-1s}
nodes="1 2 3"
command -v stress-ng > /dev/null || { echo "hogs.sh: install stress-ng" >&2 && exit 69; }
. "$here/../network.sh"

count() { cat "$folder"/*.log | grep -c "$1" || true; }

start_ocf
sleep 5
views=$(count 'view: view ') losses=$(count 'lost contact')
stress-ng --quiet --timeout "$seconds" --temp-path "$folder" --cpu 8 --vm 2 --vm-bytes 25% \
    --hdd 1 --hdd-bytes 256M --hdd-opts fsync
views=$(($(count 'view: view ') - views)) losses=$(($(count 'lost contact') - losses))
echo "$losses lost contacts and $views new views in $seconds s with a token of $token"
[ $((views + losses)) = 0 ] || { sort "$folder"/*.log; exit 1; }
"$ocf" wait 'members == all' --socket "$folder/n1.sock"
