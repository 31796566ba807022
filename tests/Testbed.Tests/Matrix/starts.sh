#!/bin/bash
# Measures what it costs the thread of one node to probe and start many resources.
# Usage: starts.sh OCF [COUNT...]. With SHAPE=star all resources are ordered after the first. Needs root and cc.
set -eu
[ -n "${ISOLATED-}" ] || ISOLATED=1 exec unshare --net "$0" "$@"
ip link set lo up
ocf=$(readlink -f "$1") folder=$(mktemp -d) node=''
shift
trap '[ -z "$node" ] || kill -9 $node; rm -rf "$folder"' EXIT
cd "$folder"
mkdir -p agents/resource.d/bench
"$ocf" node keygen key > /dev/null

# A shell script would take most of the time.
cc -O2 -static -x c -DRUN="\"$folder/run\"" -o agents/resource.d/bench/File - << 'END'
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
int main(int count, char **words) {
    const char *id = getenv("OCF_RESOURCE_INSTANCE");
    if (count < 2 || chdir(RUN)) return 1;
    if (!strcmp(words[1], "meta-data")) return puts("<resource-agent name='File'/>") < 0;
    if (!strcmp(words[1], "start")) return creat(id, 0644) < 0;
    return !strcmp(words[1], "monitor") && access(id, F_OK) ? 7 : 0;
}
END

for count in ${@:-100 1000 10000}; do
    {
        printf 'name: bench\nkey-file: key\nnodes: {n1: {address: 127.0.0.1}}\n'
        printf 'properties: {fencing-enabled: false}\nresources:\n'
        seq -f '  - {id: r%g, agent: "ocf:bench:File", monitor: 1h}' "$count"
        [ "${SHAPE-}" != star ] || { echo constraints:; seq -f '  - {order: "r1 then r%g"}' 2 "$count"; }
    } > cluster.yaml
    mkdir run
    "$ocf" node run --config cluster.yaml --node n1 --data "$folder/data" --socket "$folder/socket" \
        --agents "$folder/agents" --no-realtime > log 2>&1 &
    node=$!
    until [ "$(find run -type f | wc -l)" = "$count" ]; do
        kill -0 $node 2> /dev/null || { cat log >&2; exit 1; }
        sleep 0.5
    done
    sleep 1
    read -r nanoseconds _ < "$(dirname "$(grep -l 'node n1' /proc/$node/task/*/comm)")/schedstat"
    echo "$count resources: $((nanoseconds / 1000000)) ms"
    kill -9 $node
    wait $node 2> /dev/null || :
    node=''
    rm -rf run data socket cluster.yaml*
done
