#!/bin/sh
# Three machines with PostgreSQL under Debian's own agent, a virtual address that follows the primary, and clients. The
# primary's machine loses its power or its link, TIMES times, and comes back with a fresh copy of the new primary.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       postgres.sh OCF FOLDER TIMES
#
# Leaves in FOLDER: "history", what the clients saw, for "ocf sim check"; "outages", the milliseconds without an
# acknowledged write, one line for each failover; "nodes", the logs.
set -eu
program=$1 folder=$2 times=$3
bin=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)
address=10.78.0.100
keys=3

. "${0%/*}/machines.sh"

boot() {
    install -d -o postgres /run/postgresql /run/node/tmp
    if [ -e "$folder/is-formed" ]; then
        # The last writes of a former primary may be on no other node, so its copy is of no use.
        rm -rf /run/node/database /run/node/tmp/*
        install -d -o postgres -m 700 /run/node/database
        cd /
        until runuser -u postgres -- "$bin/pg_basebackup" -h $address -D /run/node/database -c fast --no-sync; do
            rm -rf /run/node/database/*
            sleep 0.5
        done
    fi
    echo "cluster_name = '$1'" > /run/node/node.conf
    run_node "$1"
}

write_cluster() {
    "$program" node keygen "$folder/key" > /dev/null
    cat > "$folder/cluster.yaml" << END
name: databases
key-file: key
nodes:
  n1: {address: 10.78.0.1}
  n2: {address: 10.78.0.2}
  n3: {address: 10.78.0.3}
fencing:
  - {id: power, agent: fence_lab, targets: [n1, n2, n3]}
resources:
  - id: db
    agent: "ocf:heartbeat:pgsql"
    clone: {promotable: true}
    params:
      pgctl: $bin/pg_ctl
      pgdata: /run/node/database
      rep_mode: sync
      node_list: n1 n2 n3
      master_ip: $address
      repuser: postgres
      restore_command: "false"
      tmpdir: /run/node/tmp
      primary_conninfo_opt: "connect_timeout=2 keepalives_idle=1 keepalives_interval=1 keepalives_count=2"
      xlog_check_count: 1
    monitor: 1s
    start-timeout: 2m
    stop-timeout: 1m
    monitor-timeout: 1m
  - id: address
    agent: "ocf:heartbeat:IPaddr2"
    params: {ip: $address, cidr_netmask: 24, nic: eth0}
constraints:
  - colocation: address with promoted db
  - order: promote db then start address
END
}

write_database() {
    mkdir -p "$folder/n1" "$folder/n2" "$folder/n3"
    install -d -o postgres -m 700 "$folder/n1/database"
    (cd / && runuser -u postgres -- "$bin/initdb" -A trust --no-sync -D "$folder/n1/database" > /dev/null)
    cat >> "$folder/n1/database/postgresql.conf" << END
include '/run/node/node.conf'
listen_addresses = '*'
wal_level = replica
hot_standby = on
# The checkpoint of a fresh copy would remove the log that a late standby still needs.
wal_keep_size = 256MB
shared_buffers = 16MB
wal_sender_timeout = 2s
wal_receiver_timeout = 2s
wal_receiver_status_interval = 1s
wal_retrieve_retry_interval = 500ms
END
    echo 'host all,replication all 10.78.0.0/24 trust' >> "$folder/n1/database/pg_hba.conf"
    for name in n2 n3; do cp -a "$folder/n1/database" "$folder/$name/"; done
}

sql() { PGCONNECT_TIMEOUT=2 timeout 10 psql -h $address -U postgres -X -q -A -t -c "$1" 2> /dev/null; }

note() {
    printf '{"process": %s, "type": "%s", "f": "%s", "value": ["%s", %s], "time": %s}\n' \
        "$process" "$1" "$2" "$key" "$3" "$(date +%s%N)" >> "$folder/history"
}

# Reads and writes registers, one operation at a time. An operation without an answer may have been done, or may yet be:
# a client that does not know goes on under another number.
client() {
    process=$1 count=0
    while [ -e "$folder/is-formed" ]; do
        count=$((count + 1)) key=$((count % keys))
        if [ $((count % 3)) = 0 ]; then
            function=read value=null question="select coalesce(value::text, 'null') from registers where key = $key"
        else
            function=write value=$((process * 10000 + count))
            question="update registers set value = $value where key = $key returning value"
        fi
        note invoke $function $value
        if ! timeout 0.3 bash -c "exec 3<> /dev/tcp/$address/5432" 2> /dev/null; then
            note fail $function $value
            sleep 0.05
        elif answer=$(sql "$question") && [ -n "$answer" ]; then
            note ok $function "$answer"
        else
            note info $function $value
            process=$((process + 100))
        fi
    done
}

# The longest time between two acknowledged writes, from a second before that moment on.
outage_since() {
    sed -n 's/.*"type": "ok", "f": "write".*"time": \([0-9]*\)[0-9]\{6\}}/\1/p' "$folder/history" | awk -v since="$1" '
        $1 >= since - 1000 { if (last && $1 - last > longest) longest = $1 - last; last = $1 }
        END { print longest }'
}

primary() { sql "select setting from pg_settings where name = 'cluster_name'"; }

follows() { [ "$(sql "select state from pg_stat_replication where application_name = '$1'")" = streaming ]; }

is_forgotten() { ! follows "$1"; }

# A standby that had more than the new primary cannot follow it, and needs a fresh copy too. Its agent has banned it.
renew_others() {
    for name in n1 n2 n3; do
        if [ "$name" = "$1" ] || [ "$name" = "$2" ] || follows "$name"; then continue; fi
        sleep 10
        if follows "$name"; then continue; fi
        say "$name cannot follow"
        power_off "$name"
        until_done 150 is_forgotten "$name"
        "$program" resource unmove db --no-wait --socket "$folder/$1/socket"
        power_on "$name"
    done
}

# The primary has two standbys, and the cluster knows that one of them has all data. A machine that was renewed may have
# started before the cluster had fenced it, and was cut off again then. A machine that fetches its copy streams too.
is_whole() {
    for name in n1 n2 n3; do [ -e "$folder/$name/power" ] || power_on "$name"; done
    for name in n1 n2 n3; do [ "$name" = "$1" ] || follows "$name" || return 1; done
    tool "$1" attrd_updater -n master-db -QA | grep -q 'value="100"'
}

has_other_primary() { now=$(primary) && [ -n "$now" ] && [ "$now" != "$1" ]; }

if [ "$times" = machine ]; then machine "$4" "$5"; fi

make_network
write_database
write_fence_agent
write_cluster
switch &
for name in n1 n2 n3; do power_on $name; done
until_done 600 has_other_primary none
say "$now is the first primary"
sql 'create table registers (key int primary key, value bigint)'
sql "insert into registers select key, null from generate_series(0, $((keys - 1))) key"
touch "$folder/is-formed"
clients=
for number in 1 2 3; do
    client $number &
    clients="$clients $!"
done
until_done 600 is_whole "$now"
for number in $(seq "$times"); do
    lost=$now since=$(date +%s%3N)
    if [ $((number % 2)) = 1 ]; then
        say "$lost loses its power"
        power_off "$lost"
    else
        say "$lost loses its link"
        ip link set "port${lost#n}" down
    fi
    until_done 600 has_other_primary "$lost"
    until_done 600 has_no_power "$lost"
    power_on "$lost"
    until_done 150 follows "$lost"
    renew_others "$now" "$lost"
    until_done 600 is_whole "$now"
    outage_since "$since" >> "$folder/outages"
    say "$now is the primary, after $(tail -n 1 "$folder/outages") ms without a write"
done
rm "$folder/is-formed"
# shellcheck disable=SC2086
wait $clients
say "$(wc -l < "$folder/history") lines of history"
