#!/bin/sh
# arm64-cluster.sh X86 ARM FOLDER: an emulated arm64 node joins two x86-64 nodes. X86 and ARM are the folders of their
# programs, FOLDER is empty, and QEMU_LD_PREFIX names the root from arm64-libraries.sh.
set -eux
[ $$ = 1 ] || exec unshare --net --pid --mount --fork --kill-child --mount-proc "$0" "$@"
x86=$(realpath -- "$1") arm=$(realpath -- "$2")
cd "$3"
# With its default processor and the system's certificates, the emulator can miss the 60 s of a handshake.
export QEMU_CPU=cortex-a72 SSL_CERT_DIR=/nonexistent SSL_CERT_FILE=/dev/null
ip link set lo up
mount -t tmpfs tmpfs /run
trap '[ $? = 0 ] || tail -n 40 ./*.log' EXIT

# on NODE ARGUMENT...
on() (
    node=$1
    shift
    export HA_RSCTMP="/run/$node"
    mkdir -p "$HA_RSCTMP"
    if [ "$node" = arm ]; then set -- qemu-aarch64 "$arm/ocf" "$@"; else set -- "$x86/ocf" "$@"; fi
    exec "$@" --socket "/run/$node.sock"
)
installed() { on "$@" --config "$PWD/$1/cluster.yaml" --data "$PWD/$1/data"; }
start() { installed "$1" node run --node "$1" --no-realtime >> "$1.log" 2>&1 & }
await() { on "$1" wait "$2" --timeout 300; }

mkdir n1
"$x86/ocf" node keygen n1/cluster.key
cat > n1/cluster.yaml << END
name: mixed
key-file: cluster.key
nodes: {n1: {address: 127.0.0.1}, n2: {address: 127.0.0.2}, arm: {address: 127.0.0.3}}
timing: {token: 20s}
properties: {fencing-enabled: false}
resources: [{id: web, agent: "ocf:heartbeat:Dummy", prefer: {arm: 200, n1: 100}}]
END
cp -Rp n1 n2
start n1
start n2
second=$!
await n1 'quorate(n1)'
on n1 state set colour blue

: > invitation
installed n1 cluster invite arm --node n1 > invitation &
timeout 300 sh -c 'until grep -q "cluster join" invitation; do sleep 0.2; done'
installed arm cluster join 127.0.0.1 "$(grep -o 'ocf1\.[^ ]*' invitation)"
start arm
daemon=$!
await arm 'members == all and owner(web) == arm'
[ "$(on arm state get colour)" = blue ]

# Without n2 each commit needs the arm64 node.
on n2 node leave
wait $second
on arm state set colour red
[ "$(on n1 state get colour)" = red ]
start n2
await n2 'members == all'
on arm node leave
wait $daemon
await n1 'owner(web) == n1'
start arm
await n1 'owner(web) == arm'
echo 'ok: the arm64 node has joined, left and returned'
