#!/bin/sh
# hogs.sh [SECONDS]: three real nodes with the default timing run beside eight processes that never rest, for an hour.
# Fails if a node loses contact with another, or a view is installed. Needs root. OCF names another program to run.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
ocf=${OCF:-$here/../../../ocf}
nodes="1 2 3"
. "$here/../network.sh"

count() { cat "$folder"/*.log | grep -c "$1" || true; }

start_ocf
sleep 5
views=$(count 'view: view ') losses=$(count 'lost contact')
for _ in 1 2 3 4 5 6 7 8; do
    sh -c 'while :; do :; done' &
    started="$started $!"
done
sleep "${1:-3600}"
views=$(($(count 'view: view ') - views)) losses=$(($(count 'lost contact') - losses))
echo "$losses lost contacts and $views new views in ${1:-3600} s"
[ $((views + losses)) = 0 ] || { sort "$folder"/*.log; exit 1; }
"$ocf" wait 'members == all' --socket "$folder/n1.sock"
