# RabbitMQ under rabbitmq-cluster, with a mirrored queue. See replicas.sh.
prepare() {
    local idle='+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none'
    for name in n1 n2 n3; do
        install -d -o rabbitmq -g rabbitmq "$folder/$name"/{lib,log,etc}
        echo -n cookie | install -o rabbitmq -m 400 /dev/stdin "$folder/$name/lib/.erlang.cookie"
        printf '%s\n' "SERVER_ADDITIONAL_ERL_ARGS='$idle -kernel net_ticktime 20'" "CTL_ERL_ARGS='$idle'" \
            > "$folder/$name/etc/rabbitmq-env.conf"
    done
}

furnish() {
    mkdir /var/log/rabbitmq
    for place in /var/lib /var/log /etc; do mount --bind "/run/node/${place##*/}" $place/rabbitmq; done
}

resource() {
    cat << END
    agent: "ocf:heartbeat:rabbitmq-cluster"
    params: {set_policy: 'all ^ {"ha-mode":"all","ha-sync-mode":"automatic"}'}
    clone: {ordered: true, notify: true}
    monitor: 20m
END
}

# The messages of the queue, and its synchronised mirrors.
queue() { on "$1" rabbitmqctl -s list_queues messages synchronised_slave_pids | awk '{ print $1, gsub("@", "") }'; }

exercise() {
    await is 'n1 n2 n3' running n3
    # Only a monitor publishes the name by which the others forget a lost node.
    for name in n1 n2 n3; do await tool n3 crm_attribute -N $name -n rmq-node-attr-last-known-db; done
    on n1 amqp-declare-queue --durable --queue jobs
    seq 1 50 | on n1 amqp-publish --persistent --line-buffered --routing-key jobs
    await is '50 2' queue n3
    lose n3 n1
    await is '50 1' queue n3
    seq 51 100 | on n2 amqp-publish --persistent --line-buffered --routing-key jobs
    power_on n1
    await is 'n1 n2 n3' running n3
    await is '100 2' queue n1
    expect "$(seq 100)" on n1 timeout 120 amqp-consume --queue jobs --count 100 cat
    say 'n1 has rejoined, and delivers all 100 messages in order'
}
