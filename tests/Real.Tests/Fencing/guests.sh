#!/bin/sh
# Two virtual machines, each with a node and a management board that has its power. The machine with the resource
# freezes. The other one has it switched off by fence_ipmilan, and takes the resource over.
#
#   unshare --net --pid --fork --kill-child --mount-proc guests.sh OCF DOTNET FOLDER
set -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin DOTNET_ROOT="$2" DOTNET_TieredPGO=0
program=$1 folder=$3 part=${4:-host} number=${5:-}
here=${0%/*} again="$0 $1 $2 $3"

guest() {
    ip addr add 10.0.2.15/24 dev eth0
    ip addr add "10.79.0.$number/24" dev eth1
    for link in eth0 eth1; do ip link set $link up; done
    mkdir /run/resource-agents
    exec "$program" node run --config "$folder/cluster.yaml" --node "n$number" --data /var/lib/node
}

signal() { [ -e "$folder/$1/pid" ] && kill "-$2" "$(cat "$folder/$1/pid")" 2> /dev/null; }

# The first card of a machine reaches the boards at 10.0.2.2, and the second one is a cable to the other machine.
chassis() {
    cable=udp=127.0.0.1:700$((3 - number)),localaddr=127.0.0.1:700$number,mac=52:54:00:00:01:0$number
    export NICS="-nic user,model=virtio-net-pci -nic socket,model=virtio-net-pci,$cable"
    case $* in
        *'get power') if signal "$number" 0; then echo power:1; else echo power:0; fi ;;
        *'set power 0') signal "$number" KILL ;;
        # A session has its own share of the processors of a busy host.
        *'set power 1') setsid "$here/machine.sh" "$folder/$number" "$again" guest "$number" >&2 & ;;
    esac
}

board() { ipmitool -I lanplus -C 3 -H 127.0.0.1 -p "900$1" -U ocf -P secret chassis power "$2"; }

wait_for() { timeout 1400 sh -c 'until grep -qs "$1" "$0"; do sleep 1; done' "$folder/$1/console" "$2"; }

host() {
    trap 'tail -n 40 "$folder"/*/console' EXIT
    ip link set lo up
    "$program" node keygen "$folder/key" > /dev/null
    login='ip: 10.0.2.2, username: ocf, password: secret, lanplus: 1, cipher: 3'
    cat > "$folder/cluster.yaml" << END
name: guests
key-file: key
nodes: {n1: {address: 10.79.0.1}, n2: {address: 10.79.0.2}}
quorum: {two-node: true}
timing: {token: 20s}
properties: {fencing-timeout: 3m}
fencing:
  - {id: board1, agent: fence_ipmilan, targets: [n1], params: {ipport: 9001, $login}}
  - {id: board2, agent: fence_ipmilan, targets: [n2], params: {ipport: 9002, $login}}
resources:
  - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 0s, monitor-timeout: 3m, start-timeout: 3m, prefer: {n1: 100}}
END
    for each in 1 2; do
        "$here/board.sh" "$folder/$each" "900$each" "$again chassis $each" &
        sleep 1
        board $each on
    done
    wait_for 1 'start app: exit code 0'
    signal 1 STOP
    wait_for 2 'start app: exit code 0'
    echo "n1: $(board 1 status); n2: $(board 2 status)"
}

"$part" "$@"
