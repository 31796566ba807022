#!/bin/sh
# against-pacemaker.sh [TIMES]: one of five real nodes is degraded while another loses power, for Ocf and for Pacemaker
# over Corosync in turn: artifacts/reports/gray-real.md. Needs root, and Debian's pacemaker, corosync, resource-agents,
# fence-agents, nftables, gcc and iproute2. Takes about four minutes for each time. OCF names another program to run.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
root=$here/../../..
times=${1:-5}
[ -n "${OCF-}" ] || OCF_NATIVE=1 "$root/ocf" --version > /dev/null
ocf=${OCF:-$root/artifacts/native/current/ocf}
nodes="1 2 3 4 5"
sick_seconds=3 token=1s totem='token: 1000;token_coefficient: 0;'
. "$here/../network.sh"
. "$here/stacks.sh"
cc -O2 "$here/delay.c" -o "$folder/delay"
ip -n "$lab-bridge" link add relay type veth peer name late
ip -n "$lab-bridge" link set relay up

views() { grep -c 'view: view \|A new membership' "$run/n3/log"; }

# Makes n2 sick; the job ends when the run does.
sicken() {
    case $1 in
        loss)
            # Receivers drop the packets: a sender would learn of a drop in its own kernel.
            for node in $nodes; do
                if [ "$node" = 2 ]; then end=daddr; else end=saddr; fi
                ip netns exec "$lab-$node" nft "table ip sick { chain in { type filter hook input priority 0;
                    iif lan ip $end 10.79.0.2 numgen random mod 100 < 60 drop; }; }"
            done
            ;;
        delay)
            ip -n "$lab-bridge" link set port2 nomaster
            ip -n "$lab-bridge" link set late master lan up
            exec ip netns exec "$lab-bridge" "$folder/delay" port2 relay 3000
            ;;
        pauses)
            while true; do
                tell 2 STOP && sleep "$(shuf -i 300-3000 -n 1)e-3"
                tell 2 CONT && sleep "$(shuf -i 1000-3000 -n 1)e-3"
            done
            ;;
    esac
    exec sleep infinity
}

# Prints: way, stack, failover in ms, new views, sick node fenced, well nodes fenced.
measure() {
    configure
    boot "$2"
    before=$(views)
    sicken "$1" &
    sickness=$! started="$started $!"
    sleep $sick_seconds
    death=$(milliseconds)
    tell 5 off
    await runs_on 1 2 3 4 || true
    failover=$(($(milliseconds) - death))
    sleep 10
    echo "$1 $2 $failover $(($(views) - before)) $(find "$run/n2" -name fenced | wc -l)" \
        "$(find "$run"/n[134] -name fenced | wc -l)" | tee -a "$folder/measured"
    kill $sickness
    shut_down
    for node in $nodes; do ip netns exec "$lab-$node" nft flush ruleset; done
    ip -n "$lab-bridge" link set late nomaster
    ip -n "$lab-bridge" link set port2 master lan
}

ways="none loss delay pauses"
for _ in $(seq "$times"); do
    for way in $ways; do
        measure "$way" Ocf
        measure "$way" Pacemaker
    done
done

mkdir -p "$root/artifacts/reports"
{
    cat <<EOF
# A real node is degraded while another one dies

Made by \`tests/Testbed.Tests/Matrix/against-pacemaker.sh\` on $(nproc) processors, with $times runs for each row. Ocf and
$(pacemakerd --version | head -n 1) over Corosync $(corosync -v | sed -n "s/.*version '\(.*\)'/\1/p") take turns.
Both have a token of one second, the same fence agent, and their data in memory. Corosync's default token is longer.

One of five nodes is degraded: it loses 60 % of its packets, its packets are 0 to 3 s late, or its processes stand still
for 0.3 to 3 s again and again. After $sick_seconds s another node loses power, with the only resource. A failover ends
when the resource runs again, or after $limit_seconds s. Views and fencings are counted for 10 s more.

| fault | stack | failover, median | worst | views, most | degraded node fenced | healthy nodes fenced |
|---|---|--:|--:|--:|--:|--:|
EOF
    for way in $ways; do
        for stack in Ocf Pacemaker; do
            grep "^$way $stack " "$folder/measured" | sort -nk 3 | awk '
                { took[NR] = $3 / 1000; if ($4 > views) views = $4; sick += $5; well += $6 }
                END {
                    printf "| %s | %s | %.1f s | %.1f s | %d | %d | %d |\n",
                        $1, $2, took[int(NR / 2) + 1], took[NR], views, sick, well
                }'
        done
    done
} > "$root/artifacts/reports/gray-real.md"
