#!/bin/sh
# against-pacemaker.sh [TIMES]: one of five real nodes is degraded while another loses power, for Ocf and for Pacemaker
# over Corosync in turn: reports/gray-real.md. Needs root, and Debian's pacemaker, corosync, resource-agents,
# fence-agents, nftables, gcc and iproute2. Takes about four minutes for each time. OCF names another program to run.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
root=$here/../../..
times=${1:-5}
[ -n "${OCF-}" ] || OCF_NATIVE=1 "$root/ocf" --version > /dev/null
ocf=${OCF:-$root/artifacts/native/current/ocf}
nodes="1 2 3 4 5"
sick_seconds=3 limit_seconds=60
. "$here/../network.sh"
run=$folder/run
cc -O2 "$here/delay.c" -o "$folder/delay"
ip -n "$lab-bridge" link add relay type veth peer name late
ip -n "$lab-bridge" link set relay up

milliseconds() { date +%s%3N; }
tell() { echo "$2" 1<> "$run/n$1/switch"; }
runs_on() { for node; do [ ! -e "$run/n$node/state/Dummy-app.state" ] || return 0; done; return 1; }
views() { grep -c 'view: view \|A new membership' "$run/n3/log"; }
await() {
    deadline=$(($(milliseconds) + limit_seconds * 1000))
    until "$@"; do [ "$(milliseconds)" -lt $deadline ] || return 1; sleep 0.03; done
}

configure() {
    mkdir -p "$run/corosync"
    "$ocf" node keygen "$run/key" > /dev/null
    head -c 256 /dev/urandom > "$run/corosync/authkey"
    cat > "$run/cluster.yaml" <<EOF
name: gray
key-file: key
nodes:
$(for node in $nodes; do echo "  n$node: {address: 10.79.0.$node}"; done)
fencing: [{id: pdu, agent: fence_dummy, targets: all, params: {run: $run}}]
resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n5: 2000, n4: 1000}}]
EOF
    tr ';' '\n' > "$run/corosync/corosync.conf" <<EOF
totem {;version: 2;cluster_name: gray;token: 1000;token_coefficient: 0;crypto_cipher: aes256;crypto_hash: sha256;}
logging {;to_stderr: yes;to_syslog: no;}
quorum {;provider: corosync_votequorum;}
nodelist {;$(for node in $nodes; do echo "node {;name: n$node;nodeid: $node;ring0_addr: 10.79.0.$node;}"; done);}
EOF
    cat > "$run/cib.xml" <<EOF
<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="options"><nvpair id="action" name="stonith-action" value="off"/>
</cluster_property_set></crm_config><nodes/>
<resources><primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/>
<primitive id="pdu" class="stonith" type="fence_dummy"><instance_attributes id="params">
<nvpair id="run" name="run" value="$run"/><nvpair id="hosts" name="pcmk_host_list" value="n1 n2 n3 n4 n5"/>
</instance_attributes></primitive></resources>
<constraints><rsc_location id="first" rsc="app" node="n5" score="2000"/>
<rsc_location id="second" rsc="app" node="n4" score="1000"/></constraints></configuration><status/></cib>
EOF
}

boot() {
    for node in $nodes; do
        mkdir -p "$run/n$node/state"
        mkfifo "$run/n$node/switch"
        (
            ip netns exec "$lab-$node" setpriv --pdeathsig KILL \
                unshare --mount-proc --ipc --uts --pid --fork --kill-child \
                "$here/machine.sh" "$1" "$run" "n$node" "$ocf" > "$run/n$node/log" 2>&1 || true
            touch "$run/n$node/off"
        ) &
        started="$started $!"
        # The oldest node coordinates in both stacks, and is to be neither the sick nor the dead one.
        if [ "$node" = 1 ]; then sleep 3; fi
    done
    await runs_on 5 || { tail "$run"/n*/log; echo "$1 does not start the resource"; exit 1; } >&2
    sleep 5
}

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
    for node in $nodes; do tell "$node" off; done
    wait
    started=
    for node in $nodes; do ip netns exec "$lab-$node" nft flush ruleset; done
    ip -n "$lab-bridge" link set late nomaster
    ip -n "$lab-bridge" link set port2 master lan
    rm -r "$run"
}

ways="none loss delay pauses"
for _ in $(seq "$times"); do
    for way in $ways; do
        measure "$way" Ocf
        measure "$way" Pacemaker
    done
done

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
} > "$root/reports/gray-real.md"
