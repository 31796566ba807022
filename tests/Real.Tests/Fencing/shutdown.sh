#!/bin/sh
# shutdown.sh OCF CLUSTER DOTNET: three nodes are stopped at once. alice has the machine's watchdog, and a service whose
# stop takes longer than that watchdog would wait without quorum.
export PATH=/usr/sbin:/usr/bin:/sbin:/bin DOTNET_ROOT="$3" DOTNET_TieredPGO=0
mkdir -p /run/agents/resource.d/test
cat > /run/agents/resource.d/test/slow << 'END'
#!/bin/sh
case $1 in
    start) touch /run/service ;;
    stop) sleep 60; rm /run/service ;;
    monitor) [ -e /run/service ] || exit 7 ;;
esac
END
chmod +x /run/agents/resource.d/test/slow
nodes=
# Three nodes at realtime priority would leave the agent almost nothing of one emulated processor.
for name in alice bob carol; do
    "$1" node run --config "$2" --node $name --data /run/$name --socket /run/$name.sock --agents /run/agents \
        --stop-timeout 400 --no-realtime &
    nodes="$nodes $!"
done
until [ -e /run/service ]; do sleep 1; done
# shellcheck disable=SC2086
kill -TERM $nodes
wait
[ -e /run/service ] || echo "the service has stopped, and all nodes have left"
