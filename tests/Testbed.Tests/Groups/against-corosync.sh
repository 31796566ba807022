#!/bin/sh
# against-corosync.sh [SECONDS]: messages a second that three nodes agree on, for Ocf and for Corosync, one after the
# other on this machine: artifacts/reports/groups.md and groups.png, in three rounds of under five minutes.
# ROUNDS, LOADS and TO replace their number, the loads and the folder. Needs root, and Debian's corosync,
# libcpg-dev, gcc and iproute2.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
root=$here/../../..
seconds=${1:-2}
# Bytes of a message, senders, and for each sender the messages under way and those in a second (0: as many as it can).
# The fixed rates are about half of what Corosync carries.
loads=${LOADS:-"64,1,4096,0 1024,1,1024,0 16384,1,128,0 65536,1,32,0 64,3,1024,0 1024,3,256,0 16384,3,32,0 65536,3,8,0
    64,1,512,0 1024,1,256,0 16384,1,16,0 65536,1,4,0 64,3,128,0 1024,3,128,0 16384,3,4,0 65536,3,2,0
    64,1,128,0 1024,1,64,0 16384,1,4,0 65536,1,1,0 64,3,32,0 1024,3,32,0 16384,3,1,0 65536,3,1,0
    64,1,4096,12000 1024,1,1024,12000 16384,1,128,1200 65536,1,32,300
    64,3,1024,4000 1024,3,256,4000 16384,3,32,400 65536,3,8,100"}
nodes="1 2 3"
# A sender that is compiled while it runs would spend its few seconds on that.
export OCF_NATIVE=all
ocf=${OCF:-$root/ocf}
. "$here/../network.sh"

measure_ocf() {
    start_ocf
    for load in $loads; do (
        IFS=, && set -- $load && unset IFS
        for node in $(seq "$2"); do
            "$ocf" group bench "$load" --size "$1" --window "$3" --rate "$4" --seconds "$seconds" --csv \
                --socket "$folder/n$node.sock" | sed "s/^/Ocf,$round,$load,/" &
        done
        wait
    ) done
    stop_stack
}

measure_corosync() {
    transport=$1
    start_corosync "$transport"
    for load in $loads; do (
        IFS=, && set -- $load && unset IFS
        for node in $(seq "$2"); do
            beside_corosync "$node" "$folder/cpg-bench" "$1" "$seconds" "$3" "$4" |
                sed "s/^/Corosync over $transport,$round,$load,/" &
        done
        wait
    ) done
    stop_stack
}

cc -O2 "$here/cpg-bench.c" -lcpg -o "$folder/cpg-bench"
for round in $(seq "${ROUNDS:-3}"); do
    measure_ocf
    measure_corosync knet
    measure_corosync udpu
done > "$folder/measured"

"$ocf" group report "$folder/measured" --to "${TO:-$root/artifacts/reports}"
