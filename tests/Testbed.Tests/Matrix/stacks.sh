# For the scripts that run Ocf and Pacemaker in turn on the machines of network.sh, with one resource on the last node.
# They set $token for Ocf, and $totem to Corosync's settings, each ended by a semicolon.
run=$folder/run last=${nodes##* } limit_seconds=60

milliseconds() { date +%s%3N; }
tell() { echo "$2" 1<> "$run/n$1/switch"; }
runs_on() { for node; do [ ! -e "$run/n$node/state/Dummy-app.state" ] || return 0; done; return 1; }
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
timing: {token: $token}
nodes:
$(for node in $nodes; do echo "  n$node: {address: 10.79.0.$node}"; done)
fencing: [{id: pdu, agent: fence_dummy, targets: all, params: {run: $run}}]
resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n$last: 2000, n$((last - 1)): 1000}}]
EOF
    "$ocf" real aged-backup "$run/cluster.yaml" "$run/aged.backup"
    tr ';' '\n' > "$run/corosync/corosync.conf" <<EOF
totem {;version: 2;cluster_name: gray;${totem}crypto_cipher: aes256;crypto_hash: sha256;}
logging {;to_stderr: yes;to_syslog: no;}
resources {;watchdog_device: off;}
quorum {;provider: corosync_votequorum;}
nodelist {;$(for node in $nodes; do echo "node {;name: n$node;nodeid: $node;ring0_addr: 10.79.0.$node;}"; done);}
EOF
    cat > "$run/cib.xml" <<EOF
<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="options"><nvpair id="action" name="stonith-action" value="off"/>
</cluster_property_set></crm_config><nodes/>
<resources><primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/>
<primitive id="pdu" class="stonith" type="fence_dummy"><instance_attributes id="params">
<nvpair id="run" name="run" value="$run"/><nvpair id="hosts" name="pcmk_host_list" value="$(printf 'n%s ' $nodes)"/>
</instance_attributes></primitive></resources>
<constraints><rsc_location id="first" rsc="app" node="n$last" score="2000"/>
<rsc_location id="second" rsc="app" node="n$((last - 1))" score="1000"/></constraints></configuration><status/></cib>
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
        # The oldest node coordinates in both stacks, and is to be neither the degraded nor the dead one.
        if [ "$node" = 1 ]; then sleep 3; fi
    done
    await runs_on "$last" || { tail "$run"/n*/log; echo "$1 does not start the resource"; exit 1; } >&2
    sleep "${settle_seconds:-5}"
}

shut_down() {
    for node in $nodes; do tell "$node" off; done
    wait
    started=
    rm -r "$run"
}
