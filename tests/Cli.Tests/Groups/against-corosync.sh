#!/bin/sh
# against-corosync.sh [SECONDS]: messages a second that three nodes agree on, for Ocf and for Corosync, one after the
# other on this machine: reports/groups.md. Needs root, and Debian's corosync, libcpg-dev, gcc and iproute2.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
root=$here/../../..
seconds=${1:-5}
sizes="64 1024 16384"
nodes="1 2 3"
ocf=${OCF:-$root/ocf}
. "$here/../network.sh"

measure_ocf() {
    start_ocf
    for size in $sizes; do
        "$ocf" group bench "bench$size" --size "$size" --seconds "$seconds" --csv --socket "$folder/n1.sock" \
            | sed "s/^/Ocf,$size,/"
    done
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
            [ "$2" = 1 ] || { wait; exit; }
            until [ "$(corosync-cmapctl -b runtime.members 2> /dev/null | grep -c joined)" = 3 ]; do sleep 0.2; done
            for size in $3; do "$1/cpg-bench" $size $4 | sed "s/^/Corosync over $5,$size,/"; done
            ' sh "$folder" "$node" "$sizes" "$seconds" "$transport" &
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
} | tee "$folder/measured"

{
    cat <<EOF
# Messages that all members of a group hear in one order

Made by \`tests/Cli.Tests/Groups/against-corosync.sh\`, in one sitting: three nodes on $(nproc) processors, each in a
namespace of its own, and one program that sends as fast as it can. The delays are those until it hears its own
messages. Ocf encrypts, and so does Corosync over \`knet\`, but not over \`udpu\`.

| stack | bytes | messages/s | p50 | p99 | p50 of one at a time |
|---|---|---|---|---|---|
EOF
    awk -F, -v OFS=' | ' '
        /one at a time/ { alone = $5 }
        /as fast/ { print "| " $1, $2, $4, $5 " us", $6 " us", alone " us |" }' "$folder/measured"
} > "$root/reports/groups.md"
