#!/bin/sh
# systemd.sh OCF DOTNET: systemd runs in a virtual machine. The node runs by packaging/systemd/ocf.service.
# Its resources are another service, a service that does not exist, and a daemon that an OCF agent starts.
set -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin DOTNET_ROOT="$2" DOTNET_TieredPGO=0
program=$1 again="$0 $1 $2"

unit() {
    file=/run/units/$1
    shift
    printf '%s\n' '[Unit]' DefaultDependencies=no "$@" > "$file"
}

boot() {
    mkdir /run/units
    "$program" node keygen /run/key > /dev/null
    cat > /run/cluster.yaml << END
name: alone
key-file: key
nodes: {alice: {address: 127.0.0.1}}
timing: {token: 20s}
properties: {fencing-enabled: false}
resources:
  - id: web
    agent: "systemd:web"
    monitor: 1h
    start-timeout: 3m
    stop-timeout: 3m
    monitor-timeout: 3m
    watch: {cgroup: /system.slice/web.service}
  - {id: absent, agent: "systemd:absent", start-timeout: 3m, stop-timeout: 3m, monitor-timeout: 3m}
  - id: daemon
    agent: "ocf:heartbeat:rsyncd"
    params: {conffile: /run/rsync.conf}
    process: {cgroup: true}
    start-timeout: 3m
    stop-timeout: 3m
    monitor-timeout: 3m
END
    unit web.service '[Service]' 'ExecStart=/bin/sleep infinity' Restart=always \
        'ExecStop=-/bin/sh -c "systemctl is-active ocf dbus resource-agents-deps.target > /run/at-stop"'
    unit dbus.service '[Service]' 'ExecStart=/bin/sleep infinity'
    unit flapping.service '[Service]' ExecStart=/bin/false Restart=always RestartSec=1h
    # Stops all these in one transaction, as a shutdown does.
    all='ocf.service web.service dbus.service resource-agents-deps.target'
    unit down.target "Conflicts=$all" "After=$all"
    printf '%s\n' 'pid file=/run/rsync.pid' > /run/rsync.conf
    for target in sysinit basic network-online resource-agents-deps; do unit $target.target; done
    sed "s,/usr/local/bin/ocf,$program,; s,/etc/ocf/,/run/," "${0%/*}/../../../packaging/systemd/ocf.service" \
        > /run/units/ocf.service
    mkdir /run/units/ocf.service.d
    printf '%s\n' '[Service]' TimeoutStartSec=5min StandardError=append:/run/log "Environment=DOTNET_ROOT=$DOTNET_ROOT" \
        > /run/units/ocf.service.d/trial.conf
    unit trial.service SuccessAction=exit-force FailureAction=exit-force '[Service]' StandardOutput=tty \
        "ExecStart=$again trial"
    # The root is that of the host, whose own units must not run.
    container=ocf SYSTEMD_UNIT_PATH=/run/units:/run/systemd/system SYSTEMD_GENERATOR_PATH=/run/none \
        unshare --pid --fork --mount-proc /lib/systemd/systemd --system --unit=trial.service --show-status=no
}

wait_for() { timeout 300 sh -c 'until [ "$(grep -c "$1" /run/log)" -ge $0 ]; do sleep 3; done' "$@"; }

processes() { echo "$(show web MainPID)" "$(pgrep -xo rsync)"; }

show() { systemctl show --value -p "$2" "$1"; }

check_limits() {
    node=/proc/$(show ocf MainPID)
    echo "tasks: $(show ocf TasksMax), lockable memory: $(awk '/locked memory/ { print $4 }' "$node/limits")"
    grep -E 'VmLck|VmRSS' "$node/status"
}

check_auto_restart() {
    systemctl start flapping
    until [ "$(show flapping SubState)" = auto-restart ]; do sleep 0.5; done
    OCF_RESOURCE_PROVIDER=systemd OCF_RESOURCE_TYPE=flapping sh "${0%/*}/../../../src/Real/Agents/service-agent.sh" \
        monitor || echo "the monitor of a service in auto-restart ends with $?"
}

trial() {
    trap 'cat /run/log' EXIT
    systemctl start ocf
    for started in 'web: exit code 0' 'daemon: exit code 0' 'absent: exit code 5'; do wait_for 1 "start $started"; done
    echo "after the start the service is $(systemctl is-active web), with Restart=$(show web Restart)"
    check_limits
    check_auto_restart
    systemctl kill --signal KILL web
    wait_for 2 'start web: exit code 0'
    echo "after its crash the service is $(systemctl is-active web)"
    "$program" wait 'failcount(web) == 1' --timeout 300
    before=$(processes)
    systemctl kill --kill-whom main --signal KILL ocf
    wait_for 2 'has quorum'
    "$program" wait 'running(web) and running(daemon)' --timeout 300
    [ "$(processes)" != "$before" ] || echo 'a crash of the node leaves both resources running'
    "$program" node maintenance --timeout 300
    systemctl restart ocf
    "$program" node unmaintenance --timeout 300
    "$program" wait 'running(web) and running(daemon)' --timeout 300
    [ "$(processes)" != "$before" ] || echo 'a restart under maintenance leaves both resources running'
    systemctl start down.target
    echo "while the service stopped, the node and its dependencies were: $(xargs < /run/at-stop)"
    echo "after the stop the service has Restart=$(show web Restart)"
    echo "the node has left with $(show ocf Result), and these still run: [$(processes)]"
}

"${3:-boot}"
