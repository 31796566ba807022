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

# Runs the program $ocf on each node, without resources, and waits until all are members.
start_ocf() {
    "$ocf" node keygen "$folder/key" > /dev/null
    cat > "$folder/cluster.yaml" <<EOF
name: bench
key-file: key
properties: {fencing-enabled: false}
nodes:
$(for node in $nodes; do echo "  n$node: {address: 10.79.0.$node}"; done)
EOF
    for node in $nodes; do
        ip netns exec "$lab-$node" "$ocf" node run --config "$folder/cluster.yaml" --node "n$node" \
            --data "$folder/n$node" --socket "$folder/n$node.sock" 2> "$folder/n$node.log" &
        started="$started $!"
    done
    "$ocf" wait 'members == all' --timeout 60 --socket "$folder/n1.sock" > /dev/null
}
