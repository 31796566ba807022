#!/bin/sh
# against-corosync.sh [SECONDS]: messages a second that three nodes agree on, for Ocf and for Corosync, one after the
# other on this machine: reports/groups.md. Needs root, and Debian's corosync, libcpg-dev, gcc and iproute2.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
root=$here/../../..
seconds=${1:-5}
# Bytes of a message, senders, and the messages that each sender has under way.
loads="64,1,256 1024,1,128 16384,1,16 65536,1,4 64,1,4096 1024,1,1024 16384,1,128 64,3,256 1024,3,128 16384,3,16 65536,3,4"
nodes="1 2 3"
ocf=${OCF:-$root/ocf}
. "$here/../network.sh"

measure_ocf() {
    start_ocf
    for load in $loads; do (
        IFS=, && set -- $load && unset IFS
        for node in $(seq "$2"); do
            "$ocf" group bench "$load" --size "$1" --window "$3" --seconds "$seconds" --csv \
                --socket "$folder/n$node.sock" | sed "s/^/Ocf,$load,/" &
        done
        wait
    ) done
    # shellcheck disable=SC2086
    kill -9 $started
    started=
}

# Each Corosync sees a configuration and sockets of its own.
measure_corosync() {
    transport=$1
    cc -O2 "$here/cpg-bench.c" -lcpg -o "$folder/cpg-bench"
    {
        echo "totem { version: 2; cluster_name: bench; transport: $transport" | tr ';' '\n' | sed 's/{ /{\n/'
        [ "$transport" = udpu ] || printf 'crypto_cipher: aes256\ncrypto_hash: sha256\n'
        printf '}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n'
        for node in $nodes; do
            printf 'node {\nname: n%s\nnodeid: %s\nring0_addr: 10.79.0.%s\n}\n' "$node" "$node" "$node"
        done
        printf '}\n'
    } > "$folder/corosync.conf"
    head -c 256 /dev/urandom > "$folder/authkey"
    for node in 2 3 1; do
        ip netns exec "$lab-$node" unshare --mount --ipc --pid --fork --kill-child sh -eu -c '
            for place in /run /dev/shm /var/lib/corosync /var/log /etc/corosync; do
                mkdir -p $place && mount -t tmpfs tmpfs $place
            done
            mkdir -p /var/log/corosync /etc/corosync/uidgid.d
            cp "$1/corosync.conf" "$1/authkey" /etc/corosync/
            corosync -f > "$1/corosync-$2.log" 2>&1 &
            until [ "$(corosync-cmapctl -b runtime.members 2> /dev/null | grep -c joined)" = 3 ]; do sleep 0.2; done
            folder=$1 node=$2 seconds=$4 transport=$5
            meet() {
                touch "$folder/$transport-$1-$node"
                until [ "$(ls "$folder/$transport-$1"-* | wc -l)" = 3 ]; do sleep 0.2; done
            }
            for load in $3; do
                meet $load
                IFS=, && set -- $load && unset IFS
                [ $node -gt $2 ] || "$folder/cpg-bench" $1 $seconds $3 | sed "s/^/Corosync over $transport,$load,/"
            done
            meet end
            ' sh "$folder" "$node" "$loads" "$seconds" "$transport" &
        started="$started $!"
    done
    wait $!
    # shellcheck disable=SC2086
    kill -9 $started 2> /dev/null || true
    started=
}

{
    measure_ocf
    measure_corosync knet
    measure_corosync udpu
} > "$folder/measured"

{
    cat <<EOF
# Messages that all members of a group hear in one order

Made by \`tests/Cli.Tests/Groups/against-corosync.sh\`, in one sitting: three nodes on $(nproc) processors, each in a
namespace of its own. Each sender is on a node of its own, and has up to a window of messages under way. The delays are
those until the slowest sender hears its own messages. Ocf encrypts, and so does Corosync over \`knet\`, but not over
\`udpu\`.

| bytes | senders | window | stack | messages/s | p50 | p99 | p50 of one at a time |
|--:|--:|--:|---|--:|--:|--:|--:|
EOF
    awk -F, -v OFS=' | ' '
        function most(known, value) { return value + 0 > known + 0 ? value : known }
        { row = $2 OFS $3 OFS $4 OFS $1 }
        /one at a time/ { alone[row] = most(alone[row], $7) }
        /as fast/ { rate[row] += $6; half[row] = most(half[row], $7); tail[row] = most(tail[row], $8) }
        END { for (row in rate) print "| " row, rate[row], half[row] " us", tail[row] " us", alone[row] " us |" }
        ' "$folder/measured" | sort -t '|' -k 2,2n -k 3,3n -k 4,4n -k 5,5r
} > "$root/reports/groups.md"
