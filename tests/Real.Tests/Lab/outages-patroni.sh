# Patroni for outages.sh, with a member of etcd on each machine. Needs Debian's patroni, python3-etcd, etcd-server and curl.

period=10
if [[ $SETTINGS =~ loop_wait:\ ([0-9]+) ]]; then period=${BASH_REMATCH[1]}; fi

# Without pg_rewind a former primary might not return. A watchdog would be that of the host.
configure() {
    for each in 1 2 3; do
        cat > "$folder/n$each/patroni.yaml" << END
scope: outages
name: n$each
restapi: {listen: "10.78.0.$each:8008", connect_address: "10.78.0.$each:8008"}
etcd: {hosts: "10.78.0.$each:2379", use_proxies: true}
watchdog: {mode: "off"}
bootstrap:
  dcs: {postgresql: {use_pg_rewind: true}, $SETTINGS}
  initdb: [{locale: C.UTF-8}]
postgresql:
  listen: "*:5432"
  connect_address: 10.78.0.$each:5432
  bin_dir: /usr/lib/postgresql/15/bin
  data_dir: /var/lib/postgresql/data
  pg_hba: [local all all trust, host all all all trust, host replication all all trust]
  authentication: {superuser: {username: postgres}, replication: {username: replicator, password: secret}}
END
    done
}

start_stack() {
    local own=http://10.78.0.${1#n}
    etcd --name "$1" --data-dir /run/node/etcd --listen-peer-urls "$own:2380" --initial-advertise-peer-urls "$own:2380" \
        --listen-client-urls "$own:2379" --advertise-client-urls "$own:2379" --enable-v2 \
        --initial-cluster n1=http://10.78.0.1:2380,n2=http://10.78.0.2:2380,n3=http://10.78.0.3:2380 \
        2>> "$folder/nodes/$1.etcd" &
    cd /
    while :; do runuser -u postgres -- patroni /run/node/patroni.yaml || sleep 1; done &
}

ask() { curl --silent --show-error --fail-with-body --noproxy '*' "http://10.78.0.$1:8008/$2" "${@:3}"; }

count() { ask "$primary" cluster | grep -Eo "$1" | wc -l; }

# In synchronous mode only a synchronous standby can take over.
is_ready() {
    [ "$(count '"state": "(running|streaming)"')" = 3 ] && [[ $SETTINGS != *synchronous* || $(count sync_standby) != 0 ]]
}

switch_over() {
    local candidate=$(sql "$1" "select min(application_name) from pg_stat_replication where sync_state = 'sync'")
    ask "$1" switchover --data "{\"leader\": \"n$1\", \"candidate\": \"${candidate:-n$2}\"}"
}
