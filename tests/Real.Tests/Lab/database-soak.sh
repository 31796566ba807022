#!/bin/sh
# The machines of the soak. Three nodes run PostgreSQL and the services of the seeded operator, with a monitor, a
# gateway and clients beside them. The script runs each line of its input, and answers with "== " and an exit code.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       database-soak.sh PREFIX/bin/ocf FOLDER BINDIR
set -eu
program=$1 prefix=${1%/bin/ocf} folder=$2
. "${0%/*}/database-machines.sh"
. "${0%/*}/database-site.sh"
. "${0%/*}/database-failures.sh"
tree=$here/../../.. operator=$here/../Operator

# Each node has a cluster file of its own, because it rewrites that file, and the environment of the packaged unit.
run_node() {
    until [ -e "$folder/ready" ]; do sleep 0.2; done
    mkdir -p /run/services/run
    exec env "$(sed -n 's/^Environment=//p' "$tree/packaging/systemd/ocf.service")" \
        "$prefix/bin/ocf" node run --config "$folder/$1/etc/ocf/cluster.yaml" --node "$1" --data "$folder/$1/data" \
        --socket "$folder/$1/socket" --fence-agents "$folder/fence" --agents "$folder/ocf"
}

if [ "$3" = machine ]; then machine "$4" "$5"; fi

numbers='1 2 3' bin=$3 initdb=--wal-segsize=1 gateway=$folder/gateway
export NO_COLOR=1 OCF_ROOT="$folder/ocf" VISUAL='sed -i s/first/edited/' OCF_LAB_TOKEN="${OCF_LAB_TOKEN:-10s}"
cd "$folder"

# The operator's services are files in /run, so they end with the power of their machine.
install_agents() {
    mkdir -p ocf/resource.d/test
    ln -s /usr/lib/ocf/lib ocf/
    ln -s /usr/lib/ocf/resource.d/heartbeat "$prefix/lib/ocf/resource.d/ocf" ocf/resource.d/
    sed 's|^machine=.*|machine=/run/services|' "$operator/service-agent.sh" > ocf/resource.d/test/service
    chmod 755 ocf/resource.d/test/service
    ln -s fence_lab fence/fence_test
}

# The operator's commands name db, vip and pdu. So the database becomes pg, and the power switch becomes pdu.
merge_cluster_files() {
    sed -Ei 's/\bdb\b/pg/g; s/\bvip\b/pg-ip/g; s/id: power, agent: fence_lab/id: pdu, agent: fence_test/' cluster.yaml
    sed '/^resources:/,$d' cluster.yaml
    for key in resources constraints; do
        echo "$key:"
        sed -sn "/^$key:/,/^[a-z]/ { s/prefer: {a:/prefer: {n1:/; /^ /p }" cluster.yaml "$operator/cluster.yaml"
    done
}

# Writes kept.yaml and each node's copy of it. No node runs yet.
prepare() {
    make_machines
    install_agents
    write_cluster 'slot_size: 64MB, '
    merge_cluster_files > kept.yaml
    cp kept.yaml shown.yaml
    for each in $numbers; do
        add_settings "$each" 'min_wal_size = 4MB' 'max_wal_size = 32MB'
        mkdir "n$each/etc/ocf"
        cp -p key "n$each/etc/ocf/"
        cp kept.yaml "n$each/etc/ocf/cluster.yaml"
    done
}

# launch NUMBER LOG COMMAND...: nothing starts the command again when it ends.
launch() {
    host=$1 log=$folder/nodes/$2
    shift 2
    # shellcheck disable=SC2016
    on "$host" sh -c 'exec "$@" > "$0" 2>&1' "$log" "$@" &
}

issue_certificate() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" \
        -addext subjectAltName=IP:10.78.0.1 -keyout "$gateway/$1.key" -out "$gateway/$1.crt" 2> /dev/null
}

start_gateway() {
    mkdir -p "$gateway/clients/use"
    issue_certificate gateway
    issue_certificate client
    cp "$gateway/client.crt" "$gateway/clients/use/"
    launch 1 gateway "$prefix/bin/ocf-grpc" --socket "$folder/n1/socket" --listen 10.78.0.1:5417 \
        --clients "$gateway/clients" --tls-cert "$gateway/gateway.crt" --tls-key "$gateway/gateway.key"
    until_done 600 grep -sq listening nodes/gateway
}

fetch() { on 1 curl --silent --fail --noproxy '*' --output /dev/null --max-time "$1" "http://127.0.0.1:9664/$2"; }

# The stream of events has no end, so the reader always goes away in the middle of it.
scrape() {
    while :; do
        if fetch 30 metrics && fetch 30 status && fetch 30 health && fetch 30 ''; then echo >> served-monitor; fi
        fetch 3 events || sleep 1
    done
}

# start WHEEL DOTNET ASSEMBLY
start() {
    touch ready served-monitor served-python served-dotnet-n2 served-dotnet-n3
    until_done 600 all_stream
    start_clients
    ocf 1 event create soak
    launch 1 monitor "$prefix/bin/ocf" monitor --socket "$folder/n1/socket" --state-dir "$folder/n1/monitor"
    scrape &
    start_gateway
    launch 2 python env "PYTHONPATH=$1" /usr/bin/python3 "$here/../Soak/client.py" "$folder"
    # By default the youngest generation follows the processor's cache, and could take the whole run to fill once.
    launch 2 dotnet env DOTNET_GCgen0size=400000 "$2" "$3" Soak.RunAsync "$folder"
    await_service
}

has_grown() { [ "$(wc -l < "$1")" -gt "$2" ]; }

# The second new line of a client is from a round that has begun after this call.
await_service() {
    await_health
    for file in served-*; do until_done 900 has_grown "$file" $(($(wc -l < "$file") + 1)); done
}

# type_at NUMBER WORD...
type_at() {
    say "n$*" >> nodes/operator
    ocf "$@" >> nodes/operator 2>&1 || code=$?
}

switchover() {
    until_done 50 ocf "$primary" resource switchover pg "n$standby"
    answers "$standby" 'select pg_is_in_recovery()' f || fail "n$standby is not the primary"
}

move_primary() {
    standby=$1
    [ "$primary" = "$standby" ] || switchover
    await_health
    # The primary has yet to commit that its standbys have caught up.
    sleep 1
}

node_leaves() { ocf 1 node leave n3; }

node_is_fenced() { ocf 1 fence n3; }

# The daemons of n1 and n2 must last, so each fault that ends a daemon hits n3. The cluster refuses a switchover to a
# node that was fenced repeatedly, until its daemon is restarted.
on_primary() {
    node_leaves
    await_health
    move_primary 3
    "$1"
}

on_standby() {
    [ "$primary" != 3 ] || move_primary 1
    standby=3
    "$1"
}

# run_fault WORD...: the new segments of WAL would pile up behind a replication slot that a fault has left behind.
run_fault() {
    choose_standby
    switch_wal 8 > /dev/null
    ocf 1 config show > shown.yaml
    say "$* (primary n$primary)"
    "$@"
    await_service
}

while read -r line; do
    code=0
    eval "$line" < /dev/null
    echo "== $code"
done
