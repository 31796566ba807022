# An aged Ocf with its own agent for outages.sh. The power switch acts within a tenth of a second.

period=1

configure() {
    write_fence_agent
    switch &
    trap 'for each in 1 2 3; do cp "$folder/n$each"/var/lib/postgresql/15/*/server.log "$folder/nodes/n$each.db"; done' EXIT
    "$program" node keygen "$folder/key" > /dev/null
    cat > "$folder/cluster.yaml" << END
name: outages
key-file: $folder/key
nodes: {n1: {address: 10.78.0.1}, n2: {address: 10.78.0.2}, n3: {address: 10.78.0.3}}
timing: {$SETTINGS}
fencing: [{id: power, agent: fence_lab}]
resources: [{id: db, agent: "ocf:ocf:postgresql"}]
END
    "$program" real aged-backup "$folder/cluster.yaml" "$folder/aged.backup"
}

# Each machine has a database as Debian's package leaves it, but without TLS, as under Patroni.
start_stack() {
    if [ ! -e /etc/postgresql/15 ]; then
        pg_createcluster --locale C.UTF-8 -o ssl=off 15 main
        echo 'host all postgres 10.78.0.250/32 trust' >> /etc/postgresql/15/main/pg_hba.conf
        "$program" cluster restore "$folder/aged.backup" --config /run/node/cluster.yaml --node "$1" --data /run/node/data
    fi
    rm -f /run/node/data/agents/boot # All machines have the boot id of the host.
    # Under chrt the agents are to inherit the priority, as the children of Patroni do.
    "$program" node run --config /run/node/cluster.yaml --node "$1" --data /run/node/data --socket "$folder/$1/socket" \
        --fence-agents "$folder/fence" $(chrt -p $$ | grep -q SCHED_OTHER || echo --no-realtime) &
}

is_ready() { ! "$program" status --socket "$folder/n$primary/socket" | grep -q 'not streaming\|no failover'; }

switch_over() { "$program" resource switchover db "n$2" --socket "$folder/n$1/socket"; }
