#!/bin/sh
# against-pcs.sh: how soon `resource create` starts an agent on three real nodes, for Ocf and for pcs over Pacemaker:
# artifacts/reports/changes.md.
# Needs root, and Debian's pcs, pacemaker, corosync, resource-agents, fence-agents and iproute2.
# Takes about two minutes. OCF names another program to run.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
root=$here/../../..
[ -n "${OCF-}" ] || OCF_NATIVE=1 "$root/ocf" --version > /dev/null
ocf=${OCF:-$root/artifacts/native/current/ocf}
nodes="1 2 3"
. "$here/../network.sh"
run=$folder/run

milliseconds() { date +%s%3N; }
inside() { machine=$(pgrep -P "$(cat "$run/n$1/pid")") && shift && nsenter -t "$machine" -m -u -i -n -p "$@"; }
await() {
    deadline=$(($(milliseconds) + 90000))
    until "$@" > /dev/null 2>&1; do
        [ "$(milliseconds)" -lt $deadline ] || { tail "$run"/n*/log; echo "never: $*"; exit 1; } >&2
        sleep 0.2
    done
}

configure() {
    mkdir -p "$run/corosync" "$run/started"
    "$ocf" node keygen "$run/key" > /dev/null
    head -c 256 /dev/urandom > "$run/corosync/authkey"
    cat > "$run/cluster.yaml" <<EOF
name: changes
key-file: $run/key
properties: {fencing-enabled: false}
timing: {token: 3s}
nodes:
$(for node in $nodes; do echo "  n$node: {address: 10.79.0.$node}"; done)
EOF
    tr ';' '\n' > "$run/corosync/corosync.conf" <<EOF
totem {;version: 2;cluster_name: changes;crypto_cipher: aes256;crypto_hash: sha256;}
logging {;to_stderr: yes;to_syslog: no;}
quorum {;provider: corosync_votequorum;}
nodelist {;$(for node in $nodes; do echo "node {;name: n$node;nodeid: $node;ring0_addr: 10.79.0.$node;}"; done);}
EOF
    cat > "$run/cib.xml" <<EOF
<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config>
<cluster_property_set id="options"><nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set>
</crm_config><nodes/><resources/><constraints/></configuration><status/></cib>
EOF
    OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/heartbeat/Dummy meta-data > "$run/meta-data"
    cat > "$run/agent" <<EOF
#!/bin/sh
state=/run/resource-agents/\$OCF_RESOURCE_INSTANCE
case \$1 in
    meta-data) exec cat $run/meta-data ;;
    start) date +%s%3N >> $run/started/\$OCF_RESOURCE_INSTANCE; : > \$state ;;
    stop) rm -f \$state ;;
    monitor) [ -e \$state ] || exit 7 ;;
esac
EOF
    chmod +x "$run/agent"
}

is_formed() {
    if [ "$stack" = Ocf ]; then inside 1 "$ocf" wait 'members == all and stable'
    else inside 1 crm_mon -1 | grep 'Online: . n1 n2 n3'; fi
}

boot() {
    for node in $nodes; do
        mkdir -p "$run/n$node/state"
        mkfifo "$run/n$node/switch"
        ip netns exec "$lab-$node" unshare --mount-proc --ipc --uts --pid --fork --kill-child \
            "$here/../Matrix/machine.sh" "$stack" "$run" "n$node" "$ocf" > "$run/n$node/log" 2>&1 &
        started="$started $!"
        echo $! > "$run/n$node/pid"
    done
    await is_formed
    for node in $nodes; do inside "$node" mount --bind "$run/agent" /usr/lib/ocf/resource.d/heartbeat/Dummy; done
}

# Creates these resources with one command each. Prints the milliseconds until the agent of the last one is started.
create() {
    began=$(inside 1 sh -ec 'date +%s%3N; for id; do "$0" resource create $id ocf:heartbeat:Dummy >&2; done' \
        "$tool" "$@" 2> "$run/said") || { cat "$run/said" >&2; exit 1; }
    for id; do await test -s "$run/started/$id"; done
    echo $(($(cd "$run/started" && head -qn 1 "$@" | sort -n | tail -n 1) - began))
}

measure() {
    stack=$1 tool=$2
    configure
    boot
    create first > /dev/null
    for each in $(seq 9); do sleep 0.5 && create "one$each"; done > "$run/single"
    many=$(create $(seq -f many%g 30))
    sort -n "$run/single" | awk -v name="$3" -v many="$many" '{ took[NR] = $1 }
        END { printf "| %s | %d ms | %d ms | %.1f s |\n", name, took[5], took[9], many / 1000 }' >> "$folder/rows"
    for node in $nodes; do echo off 1<> "$run/n$node/switch"; done
    wait
    started=
    rm -r "$run"
}

load=$(cut -d ' ' -f 1 /proc/loadavg)
measure Ocf "$ocf" Ocf
measure Pacemaker pcs "pcs $(pcs --version), $(pacemakerd --version | head -n 1)"
mkdir -p "$root/artifacts/reports"
tee "$root/artifacts/reports/changes.md" <<EOF
# What a new resource costs

Made by \`tests/Testbed.Tests/Changes/against-pcs.sh\` on $(nproc) processors, with a load average of $load before the run.
Three nodes share the machine and keep their data in memory. The agent is a shell script that does nearly nothing.

A time runs from the start of \`resource create\` to the start action of the agent. The 30 commands run one after the
other. Each \`ocf\` waits until its resource runs, and \`pcs\` does not.

| stack | one resource, median of 9 | worst | 30 resources |
|---|--:|--:|--:|
$(cat "$folder/rows")
EOF
