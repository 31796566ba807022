#!/bin/bash
# Three machines share a disk. A group of a file system, a witness, a database (Redis) and an address runs on one of
# them, under Debian's own agents but for the witness. That machine has TIMES faults, of five kinds in turn.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       failovers.sh OCF FOLDER TIMES
#
# Leaves in FOLDER: "witness", the node and token of each write of the witness; "counts", the milliseconds and value of
# each increment that the database has acknowledged; "faults", the milliseconds and kind of each fault; "nodes", the logs.
set -eu
program=$1 folder=$2 times=$3
agents=$folder/ocf
address=10.78.0.100
kinds=(power-off link-cut killed-process failed-resource stopped-process)

. "${0%/*}/machines.sh"

# The node is a child of process 1 here, so the resources of a killed node run on until the machine is fenced.
boot() {
    mkdir /run/shared
    run_node "$1" &
    exec perl -e '$SIG{CHLD} = "IGNORE"; sleep while 1'
}

write_witness() {
    mkdir -p "$agents/resource.d/lab"
    ln -s /usr/lib/ocf/lib "$agents/lib"
    ln -s /usr/lib/ocf/resource.d/heartbeat "$agents/resource.d/heartbeat"
    install /dev/stdin "$agents/resource.d/lab/witness" << 'END'
#!/bin/sh
case $1 in
    start)
        perl -e '$| = 1; select undef, undef, undef, 0.02 while print "@ARGV\n"' \
            "$OCF_RESKEY_CRM_meta_on_node" "$OCF_TOKEN" >> "$OCF_RESKEY_log" 2>&1 &
        echo $! > /run/witness.pid
        ;;
    stop)
        while kill -9 "$(cat /run/witness.pid)"; do sleep 0.01; done
        rm -f /run/witness.pid
        ;;
    monitor) kill -0 "$(cat /run/witness.pid)" || exit 7 ;;
    *) exit 3 ;;
esac
END
}

write_cluster() {
    mkdir "$folder"/n{1,2,3}
    truncate -s 64M "$folder/disk"
    mkfs.ext4 -q -E "root_owner=$(id -u redis):$(id -g redis)" "$folder/disk"
    printf '%s\n' 'dir /run/shared' 'appendonly yes' 'appendfsync always' 'protected-mode no' 'save ""' \
        > "$folder/redis.conf"
    "$program" node keygen "$folder/key" > /dev/null
    cat > "$folder/cluster.yaml" << END
name: failovers
key-file: key
nodes: {n1: {address: 10.78.0.1}, n2: {address: 10.78.0.2}, n3: {address: 10.78.0.3}}
properties: {resource-stickiness: 100}
fencing: [{id: power, agent: fence_lab}]
resources:
  - id: service
    group:
      - id: files
        agent: "ocf:heartbeat:Filesystem"
        params: {device: $folder/disk, directory: /run/shared, fstype: ext4, options: loop}
      - {id: witness, agent: "ocf:lab:witness", params: {log: $folder/witness}}
      - id: db
        agent: "ocf:heartbeat:redis"
        params: {config: $folder/redis.conf, rundir: /run/redis}
        watch: {pid-file: /run/redis/redis-server.pid}
      - {id: address, agent: "ocf:heartbeat:IPaddr2", params: {ip: $address, cidr_netmask: 24, nic: eth0}}
END
}

# Increments a counter fifty times a second.
client() {
    exec perl -MIO::Socket::INET -MSocket -MTime::HiRes=time,sleep -e '
        ($|, $SIG{PIPE}) = (1, "IGNORE");
        while (sleep 0.02) {
            $db = IO::Socket::INET->new(PeerAddr => "@ARGV:6379", Timeout => 0.1) or next;
            $db->sockopt(SO_RCVTIMEO, pack "l!l!", 0, 300_000);
            while (print $db "INCR counter\r\n" and <$db> =~ /^:(\d+)\r/) {
                printf "%d %d\n", 1000 * time, $1;
                sleep 0.02;
            }
        }' $address >> "$folder/counts"
}

# Sends a signal to the process of that name on a machine.
signal() {
    read -r _ first < "$folder/$1/power" || return 0
    for process in $(cat "/proc/$first/task/$first/children"); do
        if grep -qsx "$2" "/proc/$process/comm"; then kill "-$3" "$process"; fi
    done
}

is_served_since() { read -r at _ < <(tail -n 1 "$folder/counts") && [ "$at" -gt "$1" ]; }

# A busy host may cost a further machine its power.
is_whole() {
    for name in n1 n2 n3; do if has_no_power $name; then power_on $name; fi; done
    "$program" wait 'members == all and running(service) and stable' --timeout 10 --socket "$folder/$1/socket" \
        > /dev/null 2>&1
}

has_other_owner() { read -r owner _ < <(tail -n 1 "$folder/witness") && [ "$owner" != "$1" ]; }

if [ "$times" = machine ]; then machine "$4" "$5"; fi

make_network
write_witness
write_fence_agent
write_cluster
touch "$folder/witness" "$folder/counts"
switch &
client &
for name in n1 n2 n3; do power_on $name; done
until_done 600 is_served_since 0
for ((turn = 0; turn < times; turn++)); do
    has_other_owner none
    until_done 20 is_whole "$owner"
    has_other_owner none
    lost=$owner kind=${kinds[turn % ${#kinds[@]}]}
    say "$lost: $kind"
    echo "$(date +%s%3N) $kind" >> "$folder/faults"
    case $kind in
        power-off) power_off "$lost" ;;
        link-cut) ip link set "port${lost#n}" down || has_no_power "$lost" ;;
        killed-process) signal "$lost" ocf KILL ;;
        failed-resource) signal "$lost" redis-server KILL ;;
        stopped-process) signal "$lost" ocf STOP ;;
    esac
    [ "$kind" = failed-resource ] || until_done 600 has_other_owner "$lost"
    until_done 600 is_served_since $(($(date +%s%3N) + 200))
done
