# For the scripts that measure real nodes: one bridge, and a network namespace for each of $nodes, named $lab-NODE. The
# processes in $started, the namespaces and $folder go when the script ends.
lab=ocf$$
folder=$(mktemp -d)
started=

finish() {
    for process in $started; do kill -9 "$process" 2> /dev/null || true; done
    for node in $nodes bridge; do ip netns del "$lab-$node" 2> /dev/null || true; done
    rm -rf "$folder"
}
trap finish EXIT
trap 'exit 1' INT TERM

ip netns add "$lab-bridge"
ip -n "$lab-bridge" link add lan type bridge
ip -n "$lab-bridge" link set lan up
for node in $nodes; do
    ip netns add "$lab-$node"
    ip -n "$lab-$node" link set lo up
    ip link add name lan netns "$lab-$node" type veth peer name "port$node" netns "$lab-bridge"
    ip -n "$lab-bridge" link set "port$node" master lan up
    ip -n "$lab-$node" addr add "10.79.0.$node/24" dev lan
    ip -n "$lab-$node" link set lan up
done

# Runs the program $ocf on each node, without resources and with $token, and waits until all are members.
start_ocf() {
    "$ocf" node keygen "$folder/key" > /dev/null
    cat > "$folder/cluster.yaml" <<EOF
name: bench
key-file: key
properties: {fencing-enabled: false}
timing: {token: ${token:-1s}}
nodes:
$(for node in $nodes; do echo "  n$node: {address: 10.79.0.$node}"; done)
EOF
    "$ocf" real aged-backup "$folder/cluster.yaml" "$folder/aged.backup"
    for node in $nodes; do
        rm -rf "$folder/n$node" "$folder/n$node.yaml"
        "$ocf" cluster restore "$folder/aged.backup" --config "$folder/n$node.yaml" --node "n$node" \
            --data "$folder/n$node" > /dev/null
        ip netns exec "$lab-$node" "$ocf" node run --config "$folder/n$node.yaml" --node "n$node" \
            --data "$folder/n$node" --socket "$folder/n$node.sock" 2> "$folder/n$node.log" &
        started="$started $!"
    done
    "$ocf" wait 'members == all' --timeout 60 --socket "$folder/n1.sock" > /dev/null
}

# start_corosync knet|udpu: the same for Corosync. Each daemon sees a configuration and sockets of its own.
start_corosync() {
    transport=$1
    {
        echo "totem { version: 2; cluster_name: bench; transport: $transport" | tr ';' '\n' | sed 's/{ /{\n/'
        [ "$transport" = udpu ] || printf 'crypto_cipher: aes256\ncrypto_hash: sha256\n'
        printf '}\nresources {\nwatchdog_device: off\n'
        printf '}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n'
        for node in $nodes; do
            printf 'node {\nname: n%s\nnodeid: %s\nring0_addr: 10.79.0.%s\n}\n' "$node" "$node" "$node"
        done
        printf '}\n'
    } > "$folder/corosync.conf"
    head -c 256 /dev/urandom > "$folder/authkey"
    for node in $nodes; do
        ip netns exec "$lab-$node" unshare --mount --ipc sh -eu -c '
            for place in /run /dev/shm /var/lib/corosync /var/log /etc/corosync; do
                mkdir -p $place && mount -t tmpfs tmpfs $place
            done
            mkdir -p /var/log/corosync /etc/corosync/uidgid.d
            cp "$1/corosync.conf" "$1/authkey" /etc/corosync/
            echo $$ > "$1/corosync-$2.pid"
            exec corosync -f' sh "$folder" "$node" > "$folder/corosync-$node.log" 2>&1 &
        started="$started $!"
    done
    tries=0
    for node in $nodes; do
        until [ -s "$folder/corosync-$node.pid" ] &&
            beside_corosync "$node" corosync-quorumtool 2>&1 | grep -q "Total votes: *${nodes##* }"; do
            [ $((tries += 1)) -lt 300 ] || { cat "$folder/corosync-$node.log" >&2 && exit 69; }
            sleep 0.2
        done
    done
}

# beside_corosync NODE COMMAND...
beside_corosync() (
    read -r daemon < "$folder/corosync-$1.pid"
    shift
    exec nsenter --target "$daemon" --mount --ipc --net "$@"
)

# Ends the daemons, so that either stack can start afresh.
stop_stack() {
    for process in $started; do kill -9 "$process" && wait "$process" 2> /dev/null || true; done
    started=
    rm -rf "${folder:?}"/key "$folder"/n? "$folder"/corosync-*.pid
}
