#!/bin/sh
# libcpg.sh [PREFIX]: the same C programs on Corosync's libcpg and on that of Ocf, whose packages ocf and libocf1 are
# installed or unpacked at PREFIX (/usr). Prints tables for tests/measure in under three minutes. ROUNDS replaces the
# number of rounds. Needs root, and Debian's corosync, libcpg-dev, gcc and iproute2.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
prefix=$(realpath "${1:-/usr}")
ocf=$prefix/bin/ocf library=$prefix/lib/ocf/corosync nodes="1 2 3" rounds=${ROUNDS:-3}
ls "$ocf" "$library/libcpg.so.4" > /dev/null
. "$here/../network.sh"

# client NODE PROGRAM ARGUMENT...
client() (
    node=$1 program=$folder/$2
    shift 2
    case $stack in
        ocf) OCF_SOCKET=$folder/n$node.sock LD_LIBRARY_PATH=$library timeout 60 "$program" "$@" ;;
        *) beside_corosync "$node" timeout 60 "$program" "$@" ;;
    esac
)

# record FIGURE PATTERN: keeps the number that the pattern captures in $output, or fails.
record() {
    echo "$output" | sed -En "s/$2/\\1/p" | grep . >> "$folder/$1-$size-$stack" ||
        { echo "libcpg.sh: no figure '$1' for $stack in: $output" >&2 && exit 1; }
}

# flood ARGUMENT...: the first node floods, while the others run cpgload with these arguments.
flood() {
    for node in 2 3; do client "$node" cpgload "$@" > /dev/null & done
    client 1 cpgload flood "$size" 1
    wait
}

measure() {
    output=$(flood recv 1.1)
    record one '.* per_s=([0-9]+).*complete=1'
    output=$(flood flood "$size" 1)
    record three '.* per_s=([0-9]+).*complete=1'
    output=$(client 1 cpg-bench "$size" 1 512 0)
    record window '^([0-9]+),.*'
    record window-p99 '.*,([0-9]+)$'
    output=$(client 1 cpg-bench "$size" 1 512 8000)
    record paced-p99 '.*,([0-9]+)$'
    # Delays are comparable only at equal rates, so each stack must reach this one.
    output=$(client 1 cpg-bench "$size" 1 512 16000)
    record equal-p99 '^1[56][0-9]{3},.*,([0-9]+)$'
    output=$(client 1 cpgload ping "$size" 2000)
    record ping-p50 '.*p50_us=([0-9]+).*'
    record ping-p99 '.*p99_us=([0-9]+).*'
}

# rows FIGURE TITLE BETTER: the medians, and their ratio to the transport that is BETTER, '>' or '<'.
rows() {
    for size in 64 1024; do
        for stack in knet udpu ocf; do
            sort -n "$folder/$1-$size-$stack" | sed -n "$(((rounds + 1) / 2))p"
        done | xargs | awk -v title="$2 | $size" '
            { printf "| %s | %d | %d | %d | %.2f |\n", title, $1, $2, $3, $3 / ($1 '"$3"' $2 ? $1 : $2) }'
    done
}

for program in cpgload cpg-bench; do cc -O2 "$here/$program.c" -lcpg -o "$folder/$program"; done
for _ in $(seq "$rounds"); do
    for stack in ocf knet udpu; do
        if [ "$stack" = ocf ]; then start_ocf; else start_corosync "$stack"; fi
        for size in 64 1024; do measure; done
        stop_stack
    done
done

head='| bytes | Corosync, knet | Corosync, udpu | Ocf | Ocf : the better Corosync |
|---|--:|--:|--:|--:|--:|'
cat <<EOF
| messages a second $head
$(rows one 'one node floods' '>')
$(rows three 'three nodes flood' '>')
$(rows window 'a window of 512 messages' '>')

| µs from a send to its own delivery $head
$(rows ping-p50 'one at a time, p50' '<')
$(rows ping-p99 'one at a time, p99' '<')
$(rows paced-p99 '8,000 a second, p99' '<')
$(rows equal-p99 'a window of 512 messages, 16,000 a second, p99' '<')
$(rows window-p99 'a window of 512 messages, each at its own rate, p99' '<')
EOF
