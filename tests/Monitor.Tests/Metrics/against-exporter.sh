#!/bin/bash
# against-exporter.sh: what a scrape costs ocf-monitor and ha_cluster_exporter: artifacts/reports/monitor.md.
# Takes three minutes.
# Needs curl, and Debian's pacemaker-cli-utils and prometheus-hacluster-exporter. OCF, MONITOR and EXPORTER are the
# absolute paths of other programs, RESOURCES another size, and PORT the first of five free ports.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/../../.." && pwd)
[ -n "${OCF-}" ] || OCF_NATIVE=1 "$root/ocf" --version > /dev/null
monitor=${MONITOR:-$root/artifacts/monitor/ocf-monitor}
[ -n "${MONITOR-}" ] ||
    dotnet publish "$root/src/Monitor" -c Release -v q -p:Native=monitor "-p:PublishDir=${monitor%/*}/"
ocf=${OCF:-$root/artifacts/native/current/ocf} exporter=${EXPORTER:-ha_cluster_exporter}
resources=${RESOURCES:-1000} port=${PORT:-21210} scrapes=21
command -v "$exporter" > /dev/null || { echo "install prometheus-hacluster-exporter, or set EXPORTER" >&2; exit 69; }
folder=$(mktemp -d)
stop() { for job in $(jobs -p); do kill -KILL "$job" && wait "$job" || :; done 2> /dev/null; }
trap 'stop; rm -r "$folder"' EXIT
cd "$folder"

start_node() {
    mkdir -p "$1/resource.d/test"
    install /dev/stdin "$1/resource.d/test/file" <<EOF
#!/bin/sh
state=$folder/$1/\$OCF_RESOURCE_INSTANCE
case \$1 in start) : > \$state ;; stop) rm -f \$state ;; monitor) [ -e \$state ] || exit 7 ;; esac
EOF
    cat > "$1/cluster.yaml" <<EOF
name: scraped
key-file: $folder/key
properties: {fencing-enabled: false}
timing: {token: 20s}
nodes:
$(for node in 1 2 3; do echo "  n$node: {address: 127.0.0.1, port: $((port + node))}"; done)
resources:
$(seq -f '  - {id: resource%g, agent: "ocf:test:file", monitor: 60m}' "$resources")
EOF
    "$ocf" node run --config "$1/cluster.yaml" --node "$1" --data "$1/data" --socket "$folder/$1.sock" \
        --agents "$folder/$1" > "$1.log" 2>&1 &
}

# As in a running cluster, each resource is started on one node and probed on the others.
write_cib() {
    local agent='class="ocf" provider="heartbeat" type="Dummy"' uuid=00000000-0000-0000-0000-000000000000
    echo '<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1"
        cib-last-written="Thu Jan  1 12:00:00 2026"><configuration><crm_config/><nodes>'
    for node in 1 2 3; do echo "<node id='$node' uname='n$node'/>"; done
    echo "</nodes><resources>$(seq -f "<primitive id='resource%g' $agent/>" "$resources")</resources>"
    echo '<constraints/></configuration><status>'
    for node in 1 2 3; do
        echo "<node_state id='$node' uname='n$node' in_ccm='true' crmd='online' join='member' expected='member'>"
        echo "<lrm id='$node'><lrm_resources>"
        for each in $(seq "$resources"); do
            if [ $((each % 3 + 1)) = $node ]; then action=start code=0; else action=monitor code=7; fi
            echo "<lrm_resource id='resource$each' $agent><lrm_rsc_op id='resource${each}_last_0' operation='$action'
                call-id='$each' rc-code='$code' op-status='0' interval='0' transition-key='1:1:$code:$uuid'/>
                </lrm_resource>"
        done
        echo '</lrm_resources></lrm></node_state>'
    done
    echo '</status></cib>'
}

# Prints the seconds of a scrape, and fails unless it shows every resource started.
scrape() {
    curl -sf --compressed -o metrics -w '%{time_total}\n' "127.0.0.1:$1/metrics" &&
        [ "$(grep -c 'role="started",status="active"} 1' metrics)" = "$resources" ]
}

# measure NAME PID PORT. The pause outlasts the monitor's cache, so each scrape asks the cluster.
measure() {
    local deadline=$((SECONDS + 600))
    until scrape "$3" > /dev/null; do
        [ $SECONDS -lt $deadline ] && kill -0 "$2" || { tail ./*.log >&2; exit 1; }
        sleep 2
    done
    sleep 10
    for _ in $(seq $scrapes); do
        sleep 1.5
        scrape "$3" || { echo "$1: a scrape was incomplete; use an idle machine" >&2; exit 1; }
    done > seconds
    sort -n seconds | awk -v name="$1" -v series="$(grep -vc '^#' metrics)" \
        -v kb="$(awk '/VmHWM/ { print $2 }' "/proc/$2/status")" '{ ms[NR] = $1 * 1000 } END {
        printf "| %s | %d | %d ms | %d ms | %d MB |\n", name, series, ms[(NR + 1) / 2], ms[NR], kb * 0.001024 }' >> rows
}

load=$(cut -d ' ' -f 1 /proc/loadavg)
"$ocf" node keygen key > /dev/null
for name in n1 n2 n3; do start_node $name; done
"$monitor" --socket "$folder/n2.sock" --listen "127.0.0.1:$port" --state-dir state > monitor.log 2>&1 &
measure ocf-monitor $! "$port"
if grep -q libclrjit "/proc/$!/maps"; then build="with the JIT"; else build="as a native program"; fi
stop

write_cib > cib.xml
CIB_file=cib.xml "$exporter" "--web.listen-address=127.0.0.1:$((port + 4))" --corosync-quorumtool-path=none \
    --sbd-path=none --drbdsetup-path=none > exporter.log 2>&1 &
measure "ha_cluster_exporter, $(crm_mon --version | head -n 1)" $! $((port + 4))

mkdir -p "$root/artifacts/reports"
tee "$root/artifacts/reports/monitor.md" <<EOF
# What a scrape costs

Made by \`tests/Monitor.Tests/Metrics/against-exporter.sh\` on $(nproc) processors, with a load average of $load before the run.
The cluster has $resources resources on three nodes. The aims for 1000 are 100 ms and 60 MB.

The monitor ran $build. Each scrape waits for new reports of three real nodes that share the machine.
The cluster is at rest, and a metric whose values are unchanged is not rendered again.
The exporter runs \`crm_mon\` and \`cibadmin\` on a CIB file, without Corosync; their memory is not counted.

| program | series | scrape, median of $scrapes | worst | peak resident memory |
|---|--:|--:|--:|--:|
$(cat rows)
EOF
