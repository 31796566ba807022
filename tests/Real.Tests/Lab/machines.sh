# Machines made of namespaces, their network and their power switch. A script that reads this file sets "program" and
# "folder", has a function "boot" that ends in "run_node" on a machine, and calls "machine" when "power_on" asks it to.

say() { echo "$(date +%T.%3N) $*"; }

fail() {
    say "$*"
    exit 1
}

# One machine: process 1 of its namespaces; /run/node is its disk.
machine() {
    hostname "$1"
    mount -t tmpfs tmpfs /run
    mkdir -m 1755 /run/resource-agents
    mkdir /run/node
    mount --bind "$folder/$1" /run/node
    ip link set lo up
    until ip link set eth0 up 2> /dev/null; do sleep 0.01; done
    ip addr add "10.78.0.$2/24" dev eth0
    boot "$1"
}

run_node() {
    exec "$program" node run --config "$folder/cluster.yaml" --node "$1" --data "$folder/$1/data" \
        --socket "$folder/$1/socket" --fence-agents "$folder/fence" --agents "${agents:-/usr/lib/ocf}"
}

power_on() {
    name=$1 number=${1#n}
    # This process is the power of the machine: the kernel ends with it all that runs there. A session has its
    # own share of the processors.
    setsid unshare --net --pid --mount --uts --ipc --fork --kill-child=SIGKILL --mount-proc --propagation private \
        "$0" "$program" "$folder" machine "$name" "$number" >> "$folder/nodes/$name" 2>&1 &
    power=$!
    until first=$(cat "/proc/$power/task/$power/children") && [ -n "$first" ]; do sleep 0.01; done
    ip link add "port$number" type veth peer name eth0 netns "${first%% *}"
    ip link set "port$number" master lab up
    echo "$power ${first%% *}" > "$folder/$name/power"
}

is_alive() {
    case $(cat "/proc/$1/stat" 2> /dev/null) in
        '' | *') Z '*) return 1 ;;
    esac
}

power_off() {
    [ -e "$folder/$1/power" ] && read -r power first < "$folder/$1/power" || return 0
    kill -9 "$power" 2> /dev/null || :
    # Process 1 of the machine ends after all others there.
    while is_alive "$first"; do sleep 0.01; done
    ip link del "port${1#n}" 2> /dev/null || :
    rm -f "$folder/$1/power"
}

# lose_power NUMBER: the port goes down first. Otherwise the kernel would close the machine's connections and refuse its
# packets, and so tell the peers what no machine without power can.
lose_power() {
    ip link set "port$1" down 2> /dev/null || :
    power_off "n$1"
}

# Carries out what the fence agents of the machines ask for.
switch() {
    while :; do
        for order in "$folder/orders/"*; do
            [ -e "$order" ] || continue
            read -r target < "$order" || continue
            power_off "$target"
            rm -f "$order"
        done
        sleep 0.05
    done
}

write_fence_agent() {
    mkdir -p "$folder/fence" "$folder/orders"
    cat > "$folder/fence/fence_lab" << END
#!/bin/sh
while IFS='=' read -r key value; do
    case \$key in action) action=\$value ;; plug) plug=\$value ;; esac
done
case \$action in
    off)
        echo "\$plug" > "$folder/orders/.\$plug" && mv "$folder/orders/.\$plug" "$folder/orders/\$plug"
        while [ -e "$folder/orders/\$plug" ]; do sleep 0.05; done
        ;;
    metadata) echo '<resource-agent name="fence_lab"><parameters><parameter name="plug"/></parameters></resource-agent>' ;;
    status) if [ -e "$folder/\$plug/power" ]; then exit 0; else exit 2; fi ;;
esac
END
    chmod +x "$folder/fence/fence_lab"
}

# Repeats a command until it succeeds.
until_done() {
    patience=$1
    shift
    until "$@"; do
        patience=$((patience - 1))
        [ "$patience" -gt 0 ] || fail "in vain: $*"
        sleep 0.2
    done
}

# Runs the stand-in for one of Pacemaker's tools against a node.
tool() (
    export OCF_SOCKET="$folder/$1/socket"
    command=$folder/$1/data/agents/sbin/$2
    shift 2
    exec "$command" "$@"
)

has_no_power() { [ ! -e "$folder/$1/power" ]; }

make_network() {
    mkdir -p "$folder/nodes"
    chmod 755 "$folder"
    ip link set lo up
    ip link add lab address 02:00:00:00:00:00 type bridge
    ip link set lab up
    ip addr add 10.78.0.250/24 dev lab
}
