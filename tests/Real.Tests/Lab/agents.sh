#!/bin/bash
# Two machines run the resources of debian-agents.sh under Debian's unmodified agents. The machine that has them loses its
# power, the other takes them over with their data, and stops them at last.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       agents.sh OCF FOLDER fail-over
#
# Leaves in FOLDER: "passed", the agents that did all this; "nodes", the logs. With "measure" in the place of "fail-over"
# one machine runs "ocf agent measure" for each agent, and leaves "measured-agents.yaml".
set -eu
program=$1 folder=$2 task=$3

. "${0%/*}/machines.sh"

ids=()
declare -A agent parameters replication effects leading first lasting
resource() {
    id=$1
    ids+=("$id") agent[$id]=ocf:$2
    shift 2
    parameters[$id]=$(printf '%s\n' "$@")
}
replicated() { replication[$id]=$(printf '%s\n' "$@"); }
effect() { effects[$id]=$1; }
leads() { leading[$id]=$1; }
after() { first[$id]=$1; }
lasts() { lasting[$id]=1; }

. "${0%/*}/debian-agents.sh"

furnish() {
    mount -t sysfs sysfs /sys
    for private in /var/log /var/lib/heartbeat /var/lib/ocf; do [ ! -d $private ] || mount -t tmpfs tmpfs $private; done
    printf '%s\n' '127.0.0.1 localhost' '10.78.0.1 n1' '10.78.0.2 n2' > /run/hosts
    mount --bind /run/hosts /etc/hosts
    # Redis waits for the address of a host that does not exist, and no name server answers here.
    printf '%s: files\n' passwd group shadow hosts > /run/nsswitch.conf
    mount --bind /run/nsswitch.conf /etc/nsswitch.conf
    # The agent storage-mon calls this path, as docs/reference/tested-agents.md says.
    printf '%s\n' '#!/bin/sh' 'exec "$HA_SBIN_DIR/attrd_updater" "$@"' | install /dev/stdin /run/attrd_updater
    mount --bind /run/attrd_updater /usr/sbin/attrd_updater
    # The agent "anything" logs in as root. What the shell of the host's root does then is no part of the test.
    sed s,:/root:,:/run:, /etc/passwd > /run/passwd
    mount --bind /run/passwd /etc/passwd
    mkdir /run/shared /run/www
    echo '<html></html>' > /run/www/ok.html
    ln -s "$(cat "$folder/device")" /run/disk
    install -d -o postgres /run/postgresql /run/node/tmp
    install -d -o mysql /run/mysqld
    ip link add eth1 type veth peer name eth2
    for link in eth1 eth2; do ip link set $link up; done
    for own in 1 2; do ip address add 10.79.0.$own/24 dev eth1; done
    ip route add default via 10.79.0.250
    echo 1 > /proc/sys/net/ipv4/conf/eth2/arp_accept
    for link in all eth2; do echo 0 > /proc/sys/net/ipv4/conf/$link/rp_filter; done
}

boot() {
    furnish
    if [ -d "$folder/times" ]; then exec perl -e '$SIG{CHLD} = "IGNORE"; open F, ">/run/node/ready"; sleep while 1'; fi
    run_node "$1"
}

write_disks() {
    mkdir "$folder/pages"
    echo shared-page > "$folder/pages/page"
    mkfs.ext4 -q -d "$folder/pages" "$folder/disk" 8M > /dev/null
    truncate -s 1M "$folder/watched-disk"
    losetup --find --show "$folder/watched-disk" > "$folder/device"
    # The kernel takes the device away when its last user has ended, however this script ends.
    exec 9< "$(cat "$folder/device")"
    losetup --detach "$(cat "$folder/device")"
}

write_postgres() {
    install -d -o postgres -m 700 postgres
    runuser -u postgres -- "$bin/initdb" -A trust --no-sync -D postgres > /dev/null
    printf '%s\n' "listen_addresses = '*'" 'shared_buffers = 16MB' 'fsync = off' \
        'wal_retrieve_retry_interval = 500ms' 'wal_receiver_status_interval = 1s' >> postgres/postgresql.conf
    echo 'host replication all 10.78.0.0/24 trust' >> postgres/pg_hba.conf
}

write_maria() {
    printf '%s\n' '[mysqld]' log-bin=log skip-name-resolve innodb-buffer-pool-size=16M innodb-log-file-size=4M \
        innodb-flush-method=nosync tmpdir=/run/mysqld > my.cnf
    printf '%s\n' 'flush privileges;' "grant all on *.* to copier@'%' identified by 'copier';" \
        "grant all on *.* to copier@localhost identified by 'copier';" > users.sql
    install -d -o mysql maria
    mariadb-install-db --defaults-file="$PWD/my.cnf" --tmpdir="$PWD/maria" --skip-log-bin --user=mysql \
        --datadir="$PWD/maria" --skip-test-db --extra-file="$PWD/users.sql" > install.log 2>&1 ||
        fail "$(cat install.log)"
}

write_servers() {
    printf '%s\n' 'dir /run/redis' 'protected-mode no' 'repl-diskless-sync-delay 0' > redis.conf
    printf '%s\n' 'pid /run/nginx.pid;' 'error_log /run/nginx.log;' 'events {}' 'http {' 'access_log off;' \
        'server {' 'listen 8081;' 'root /run/shared;' '}' '}' > nginx.conf
    printf '%s\n' 'ServerRoot /run' 'PidFile /run/apache.pid' 'Listen 8082' 'ServerName lab' 'ErrorLog /run/apache.log' \
        'DocumentRoot /run/shared' > apache.conf
    for module in mpm_event authz_core alias; do
        echo "LoadModule ${module}_module /usr/lib/apache2/modules/mod_$module.so"
    done >> apache.conf
    echo 'Alias /ok.html /run/www/ok.html' >> apache.conf
    printf '%s\n' 'pid file=/run/rsync.pid' port=8873 '[shared]' path=/run/shared > rsync.conf
}

write_machines() (
    mkdir "$folder/n1"
    cd "$folder/n1"
    write_postgres &
    write_maria
    write_servers
    wait $!
    cp -a . ../n2
    for number in 1 2; do echo "server-id=$number" >> "../n$number/my.cnf"; done
)

write_cluster() {
    "$program" node keygen "$folder/key" > /dev/null
    cat << END
name: agents
key-file: key
nodes: {n1: {address: 10.78.0.1}, n2: {address: 10.78.0.2}}
quorum: {two-node: true}
timing: {token: 5s}
fencing: [{id: power, agent: fence_lab}]
resources:
END
    for id in "${ids[@]}"; do
        echo "  - id: $id"
        printf '    %s\n' "agent: \"${agent[$id]}\"" {start,stop,monitor}'-timeout: 2m' 'prefer: {n1: 10000}'
        if [ -n "${leading[$id]:-}" ]; then
            printf '    %s\n' 'clone: {promotable: true, notify: true}' 'monitor: 2s'
        else
            echo '    monitor: 4s'
        fi
        printf '%s\n' "${parameters[$id]}" "${replication[$id]:-}" |
            sed -n '1s/^./    params:\n      &/; 2,$s/^./      &/; s/=\(.*\)/: "\1"/p'
    done
    echo constraints:
    for id in "${!first[@]}"; do echo "  - {order: ${first[$id]} then $id}"; done
    # Otherwise the instance that starts first would be promoted.
    for id in "${!leading[@]}"; do echo "  - {location: promoted $id if not_defined may-lead, score: -INFINITY}"; done
} > "$folder/cluster.yaml"

# Runs a function of this script on a machine.
on() {
    read -r _ inside < "$folder/$1/power"
    nsenter --all --target "$inside" "$0" "$program" "$folder" call "${@:2}"
}

holds() { (eval "$1") > /dev/null 2>&1; }

whether() { if holds "$1"; then echo yes; else echo no; fi; }

# Names the first thing that is not as it should be on a machine that is "active", a "standby", or "stopped".
difference() {
    for id in "${ids[@]}"; do
        runs=no leads=no
        case $1:${leading[$id]:+clone} in active:*) runs=yes leads=yes ;; standby:clone) runs=yes ;; esac
        if [ "$1" = stopped ] && [ -n "${lasting[$id]:-}" ]; then continue; fi
        [ "$(whether "${effects[$id]}")" = $runs ] || exec echo "$id: expected runs = $runs"
        [ "$(whether "${leading[$id]:-[ $leads = yes ]}")" = $leads ] || exec echo "$id: expected leads = $leads"
    done
}

# Repeats a command until it prints nothing.
until_silent() {
    until=$((SECONDS + 240))
    until left=$("$@" 2>&1) && [ -z "$left" ]; do
        [ $SECONDS -lt $until ] || fail "in vain: $*"$'\n'"$left"
        sleep 0.5
    done
    say "$*: none"
}

write_data() {
    postgres "create table kept as select 'postgres'"
    maria "create database kept; create table kept.kept as select 'maria'"
    redis-cli set kept redis > /dev/null
    echo files > /run/shared/kept
    sync /run/shared/kept
}

missing_rows() {
    [ "$(postgres 'table kept')" = postgres ] || echo postgres
    [ "$(maria 'select * from kept.kept')" = maria ] || echo maria
    [ "$(redis-cli get kept)" = redis ] || echo redis
}

may_lead() { "$program" node attribute may-lead yes --node "$1" --socket "$folder/$1/socket" > /dev/null 2>&1; }

follow_traces() {
    mkdir "$folder/traces"
    for id in "${ids[@]}"; do
        "$program" resource trace "$id" --follow --socket "$folder/n1/socket" > "$folder/traces/$id" 2>&1 &
    done
}

unmonitored() { grep -L -E 'monitor (succeeded|exited with 8)' "$folder/traces/"* || :; }

# A failure that the cluster has recovered from would go unnoticed otherwise.
failures() {
    grep -hE 'resource: (start|stop|promote|demote|monitor) ' "$folder/nodes/"* | grep -v 'exit code [07]\b' || :
    for id in "${ids[@]}"; do
        grep -q "resource: stop $id: exit code 0" "$folder/nodes/n2" || echo "$id was not stopped"
    done
}

fail_over() {
    write_fence_agent
    write_cluster
    switch &
    for name in n1 n2; do power_on $name; done
    until_done 600 test -S "$folder/n1/socket"
    follow_traces
    until_done 600 may_lead n1
    until_silent on n1 difference active
    until_silent on n2 difference standby
    on n1 write_data
    until_silent on n2 missing_rows
    until_silent unmonitored
    until_done 900 on n2 says master-postgres 100
    until_done 20 holds "serves $address 8081"
    may_lead n2
    power_off n1
    until_silent on n2 difference active
    until_done 300 holds "serves $address 8081"
    until_silent on n2 missing_rows
    on n2 grep -qx files /run/shared/kept || fail 'the file is lost'
    "$program" node standby n2 --timeout 180 --socket "$folder/n2/socket"
    until_silent on n2 difference stopped
    until_silent failures
    printf '%s\n' "${agent[@]}" > "$folder/passed"
}

# Some agents end what has their parameters on its command line. A lone pgsql cannot start again after a demotion.
measure_one() {
    echo -n "${parameters[$1]}" > "/run/$1.parameters"
    roles=${leading[$1]:+--promote}
    if [ "$1" = postgres ]; then roles=; fi
    "$program" agent measure "${agent[$1]}" "@/run/$1.parameters" --times 5 $roles --to "$folder/times/${agent[$1]}" |
        sed "s/^/$1: /"
}

# Three at a time, because most of the time is waiting.
measure() {
    mkdir "$folder/times"
    power_on n1
    until_done 600 test -e "$folder/n1/ready"
    for id in "${ids[@]}"; do
        while [ "$(jobs -rp | wc -l)" -gt 3 ]; do wait -n; done
        on n1 measure_one "$id" &
    done
    while [ "$(jobs -rp | wc -l)" -gt 1 ]; do wait -n; done
    # Ocf's own agent comes first, and is not measured here.
    sed '/agent: "ocf:heartbeat:/,$d' "${0%/*}/../../../src/Config/Agents/measured-agents.yaml" \
        > "$folder/measured-agents.yaml"
    for name in $(printf '%s\n' "${agent[@]}" | LC_ALL=C sort); do
        tail -n +2 "$folder/times/$name" >> "$folder/measured-agents.yaml"
    done
}

case $task in
    machine) machine "$4" "$5" ;;
    call) "${@:4}" ;;
    *)
        make_network
        write_disks
        write_machines
        say ready
        "${task/-/_}"
        ;;
esac
