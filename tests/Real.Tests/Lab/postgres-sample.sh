#!/bin/sh
# A sample of samples/clusters as it is, prepared by the commands of docs/operate/pgsql.md, under writing clients. The
# machines n1.. have the host names db1.., two power supplies and a management board each.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       postgres-sample.sh OCF FOLDER NODES SAMPLE
set -eu
program=$1 folder=$2 here=${0%/*}
root=$here/../../..
PATH=$folder/bin:$PATH

. "$here/machines.sh"

mount_disk() {
    for place in /etc/postgresql /var/lib/postgresql /var/log/postgresql; do mount --bind "$1$place" $place; done
    mount -t tmpfs tmpfs /dev/shm
    install -d -o postgres /run/postgresql
}

boot() {
    hostname "db${1#n}"
    mount_disk /run/node
    ip addr flush dev eth0
    ip addr add "10.0.0.${1#n}/24" dev eth0
    until ip link set eth1 up 2> /dev/null; do sleep 0.05; done
    ip addr add "10.0.1.10${1#n}/24" dev eth1
    touch /run/booted
    until [ -e "$folder/cluster.yaml" ]; do sleep 0.2; done
    ocf node run --config "$folder/cluster.yaml" --data /run/node/data &
    wait
}

# Creates the server as the package does, on the disk of each machine.
install_package() {
    for place in etc var/lib var/log; do install -d -o postgres "$folder/image/$place/postgresql"; done
    mount -t tmpfs tmpfs /run
    mount_disk "$folder/image"
    pg_createcluster --locale C.UTF-8 15 main -- --no-sync > /dev/null
    for each in $numbers; do cp -a "$folder/image" "$folder/n$each"; done
    mkdir "$folder/bin"
    ln -s "$program" "$folder/bin/ocf"
}

start_devices() {
    ip link add devices address 02:00:00:00:00:01 up type bridge
    for each in 8 9 $numbers; do ip addr add "10.0.1.$each/24" dev devices; done
    printf '#!/bin/sh\nexec "%s" "%s" "%s" feed "$1"\n' "$0" "$program" "$folder" > "$folder/feed"
    chmod +x "$folder/feed"
    for each in 8 9; do
        mkdir "$folder/pdu$each"
        printf '%s\n' 'rwcommunity private' 'sysobjectid .1.3.6.1.4.1.318.1.3.4.5' \
            "pass .1.3.6.1.4.1.318.1.1.12.3 $here/pdu.sh $folder/pdu$each" > "$folder/pdu$each.conf"
        MIBS='' SNMP_PERSISTENT_DIR=$folder/snmp$each snmpd -f -Lf /dev/null -C -c "$folder/pdu$each.conf" -I -smux \
            "udp:10.0.1.$each:161" &
        last_pdu=$!
    done
    for each in $numbers; do
        "$here/../Fencing/board.sh" "$folder/board$each" 623 "$0 $program $folder board $each" "10.0.1.$each" \
            > /dev/null &
    done
}

# A machine runs while one of its supplies has power.
feed() { grep -qx 1 "$folder/pdu8/$1" "$folder/pdu9/$1" || power_off "n$1"; }

board() {
    case "$2 $3 ${4-}" in
        get*) if has_no_power "n$1"; then echo power:0; else echo power:1; fi ;;
        'set power 0') power_off "n$1" ;;
    esac
}

on() {
    read -r _ first < "$folder/n$1/power"
    shift
    nsenter --target "$first" --net --pid --mount --uts --ipc "$@"
}

switch_on() {
    # Not by the files: snmpd would go on to answer "off" from its cache.
    for pdu in 8 9; do
        until_done 10 snmpset -m '' -v 1 -c private 10.0.1.$pdu ".1.3.6.1.4.1.318.1.1.12.3.3.1.1.4.$1" i 1 > /dev/null
    done
    power_on "n$1"
    bridge link set dev "port$1" isolated "$isolated"
    read -r _ first < "$folder/n$1/power"
    ip link add "device$first" master devices up type veth peer name eth1 netns "$first"
    until_done 600 on "$1" test -e /run/booted
    ip neigh flush all
}

# Runs on a machine the block of the page that begins with this comment.
follow_page() {
    commands=$(sed -n "/^# $2\$/,/^\`\`\`/p" "$root/docs/operate/pgsql.md" | sed '$d')
    on "$1" bash -ec "${commands:?the page has no block: $2}"
}

prepare() {
    for each in $numbers; do
        switch_on "$each"
        on "$each" pg_ctlcluster 15 main start
        follow_page "$each" 'On every node'
        echo 'host all postgres 10.0.0.250/32 trust' >> "$folder/n$each/etc/postgresql/15/main/pg_hba.conf"
    done
    follow_page 1 'On db1'
    for each in ${numbers#1}; do follow_page "$each" 'On the other nodes'; done
    follow_page 1 'On db1 again'
    ocf node keygen "$folder/cluster.key" > /dev/null
    install "$root/samples/clusters/$1" "$folder/new.yaml"
    mv "$folder/new.yaml" "$folder/cluster.yaml"
}

# Asks the server at the address that ends so.
sql() { PGCONNECT_TIMEOUT=2 timeout 10 /usr/lib/postgresql/15/bin/psql -h "10.0.0.$1" -U postgres -XqAt -c "$2"; }

answers() { [ "$(sql "$1" "$2" 2> /dev/null)" = "$3" ]; }

client() {
    row=$1
    while [ ! -e "$folder/enough" ]; do
        row=$((row + 2))
        if sql 100 "insert into numbers values ($row)" 2> /dev/null; then echo $row >> "$folder/acknowledged"; fi
        sleep 0.2
    done
}

has_rows() { [ "$(wc -l < "$folder/acknowledged")" -ge "$1" ]; }

await_writes() { until_done 600 has_rows $(($(wc -l < "$folder/acknowledged") + 6)); }

# The cluster knows a synchronous replica, which is left in "replica".
can_fail_over() {
    replica=$(on "$primary" /run/node/data/agents/sbin/attrd_updater -n master-db -QA |
        sed -n 's/.*host="db\(.\)" value="100"/\1/p')
    [ -n "$replica" ] || return 1
    answers "$primary" "select application_name from pg_stat_replication where sync_state = 'sync'" "db$replica"
}

# The device must find the machine off after the cut, so it stays off until clients are served again.
await_promotion() {
    until_done 600 answers "$replica" 'select pg_is_in_recovery()' f
    has_no_power "n$primary" || fail "db$replica is promoted while db$primary has power"
    lost=$primary primary=$replica
    await_writes
    say "db$primary is the primary"
}

# Changes when the primary is restarted or replaced.
identity() { sql 100 'select pg_postmaster_start_time()'; }

await_return() {
    until_done 600 answers "$primary" "select state from pg_stat_replication where application_name = 'db$1'" streaming
    until_done 600 can_fail_over
    await_writes
    [ "$(identity)" = "$before" ] || fail "the primary has not stayed"
    say "db$1 is a replica again"
}

bring_back() {
    before=$(identity)
    let_return "$lost"
    until_done 600 grep -q 'My data may be inconsistent' "$folder/nodes/n$lost"
    follow_page "$lost" 'On the old primary'
    await_return "$lost"
}

# A server that has diverged may connect for a moment, but never gets a row of the new timeline.
switch_over() {
    say "db$primary hands its role over"
    follow_page "$primary" 'On the primary'
    former=$primary primary=$replica
    answers "$primary" 'select pg_is_in_recovery()' f || fail "db$primary is not promoted"
    await_writes
    before=$(identity) newest=$(tail -n 1 "$folder/acknowledged")
    until_done 300 answers "$former" "select count(*) from numbers where number = $newest" 1
    await_return "$former"
}

three_nodes() {
    say "db$primary loses its link"
    ip link set "port$primary" down
    await_promotion
    bring_back
    say "a PDU fails, and db$primary loses its link"
    kill "$last_pdu"
    ip link set "port$primary" down
    await_promotion
}

# Clients still reach both nodes.
isolate() {
    isolated=$1
    for each in $numbers; do bridge link set dev "port$each" isolated "$1"; done
}

is_alone() { on "$1" ocf status 2> /dev/null | grep -q "Current DC: db$1"; }

# The fenced node returns before the link does. With a view of its own it may coordinate next, and has old scores.
let_return() {
    switch_on "$1"
    [ "$isolated" = on ] || return 0
    until_done 300 is_alone "$1"
    isolate off
}

cut_link() {
    say "the link between the nodes is cut"
    before=$(identity)
    isolate on
    until_done 600 has_no_power "n$replica"
    await_writes
    let_return "$replica"
    await_return "$replica"
}

pair() {
    cut_link
    say "db$primary loses its link and its power"
    isolate on
    power_off "n$primary"
    await_promotion
    bring_back
    cut_link
}

case $3 in
    machine | feed | board)
        shift 2
        "$@"
        exit
        ;;
esac

numbers=$(seq "$3") primary=1 isolated=off
make_network
ip addr add 10.0.0.250/24 dev lab
install_package
start_devices
prepare "$4"
say "the machines are prepared"
until_done 600 can_fail_over
on 1 ocf node attribute db-data-status --node "db$replica" | grep -x 'STREAMING|SYNC'
sql 100 'create table numbers (number int primary key)'
touch "$folder/acknowledged"
client 1 &
odd=$!
client 2 &
even=$!
await_writes
switch_over
if [ "$3" = 2 ]; then pair; else three_nodes; fi
touch "$folder/enough"
wait $odd $even
on "$primary" ocf fence history
sql 100 'select number from numbers' > "$folder/stored"
for each in $numbers; do
    [ "$each" = "$primary" ] || has_no_power "n$each" || on "$each" ocf node standby "db$each"
done
on "$primary" ocf node standby "db$primary"
[ ! -e "$folder/n$primary/var/lib/postgresql/tmp/PGSQL.lock" ] || fail "a planned stop has left the lock file"
