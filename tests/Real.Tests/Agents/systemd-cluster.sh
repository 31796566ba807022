#!/bin/bash
# systemd-cluster.sh OCF TRIAL: a pair whose nodes run from the packaged unit, each under a real systemd in namespaces
# of its own. Fencing kills the control group of a machine. Prints "passed" if the trial holds.
# Variables in single quotes are for the shells of units.
# shellcheck disable=SC2016
set -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin NO_COLOR=1
me=$(readlink -f "$0")

fail() {
    echo "FAILED: $1"
    ocf b status || ocf a status || :
    tail -n 40 fenced ./?/log
    exit 1
}

# eventually COMMAND...
eventually() {
    local end=$((SECONDS + 180))
    until "$@" > /dev/null 2>&1; do
        [ $SECONDS -lt $end ] || fail "never: $*"
        sleep 0.3
    done
}

# ocf NODE ARGUMENT...
ocf() { OCF_SOCKET=$PWD/$1/socket "$program" "${@:2}"; }

# shows NODE PATTERN: the status on that node has such a line.
shows() { ocf "$1" status | grep -E -- "$2"; }

holds() { ocf b wait "$1" --timeout 180 > /dev/null || fail "never: $1"; }

# inside NODE COMMAND...
inside() { nsenter --target "$(pgrep -P "$(cat "$1/pid")")" --mount --pid --net --uts "${@:2}"; }

is_active() { inside "$1" systemctl --quiet is-active "$2"; }

# has_process NODE UNIT
has_process() { [ -n "$(find "$cgroup/$1" -path "*/$2/cgroup.procs" -exec cat {} + 2> /dev/null)" ]; }

# unit NODES FILE LINE...: HOME stands for the folder of each node.
unit() {
    local node
    for node in $1; do
        mkdir -p "$(dirname "$node/units/$2")"
        printf '%s\n' '[Unit]' DefaultDependencies=no "${@:3}" | sed "s,HOME,$PWD/$node,g" > "$node/units/$2"
    done
}

service() { unit "$1" "$2.service" '[Service]' "${@:3}"; }

# resource ID UNIT [OPTIONS]
resource() { echo "  - {id: $1, agent: 'systemd:$2', monitor: 1s, prefer: {a: 10}${3:+, $3}}" >> cluster.yaml; }

# Process 1 of a machine. The kernel and the root are the host's: its settings are read-only, and its units absent.
boot() {
    [ $$ = 1 ]
    mount -t tmpfs tmpfs /run
    mkdir /run/dev
    cp -a /dev/null /dev/zero /dev/random /dev/urandom /run/dev
    mount --bind /run/dev /dev
    for path in /proc/sys /proc/sysrq-trigger; do [ ! -e $path ] || mount --bind -o ro $path $path; done
    mount -t sysfs -o ro sysfs /sys
    mount -t cgroup2 cgroup2 /sys/fs/cgroup
    mount --bind -o ro /etc /etc
    mount -t tmpfs tmpfs /etc/systemd
    exec env -i container=ocf "SYSTEMD_UNIT_PATH=$1/units:/run/systemd/system" SYSTEMD_GENERATOR_PATH=/run/none \
        /lib/systemd/systemd --system --unit=ocf.service --show-status=no
}

power_on() {
    local node
    for node; do
        cp cluster.yaml "$node"
        cp "${me%/*}/../../../packaging/systemd/ocf.service" "$node/units"
        sh -c 'echo $$ > "$0/cgroup.procs" && exec "$@"' "$cgroup/$node" nsenter "--net=/run/netns/$node" \
            unshare --pid --mount --uts --ipc --cgroup --fork --kill-child --mount-proc \
            "$me" --boot "$PWD/$node" >> "$node/log" 2>&1 &
        echo $! > "$node/pid"
        disown
    done
}

start_cluster() {
    power_on a b
    eventually shows b 'Online: \[ a b \]'
}

prepare_machine() {
    local node=$1
    mkdir -p "$node/units" "$cgroup/$node"
    ip -n "$node" address add "192.0.2.$2/24" dev eth0
    ip -n "$node" link set eth0 up
    ip -n "$node" link set lo up
    for target in sysinit basic shutdown; do unit "$node" $target.target; done
    unit "$node" ocf.service.d/test.conf '[Service]' ExecStart= StandardOutput=append:HOME/log \
        "ExecStart=$program node run --config HOME/cluster.yaml --node $node --data HOME/data --socket HOME/socket \
--fence-agents $PWD --no-realtime" "Environment=DOTNET_ROOT=${DOTNET_ROOT:-}" LimitMEMLOCK=64K LimitNOFILE=1024
}

# The agent runs inside a machine, so it leaves a request for the loop that has the control groups.
prepare_fencing() {
    cat > fence_test << END
#!/bin/sh
while IFS='=' read -r key value; do case \$key in action) action=\$value ;; plug) node=\$value ;; esac; done
case \$action in
metadata) exit 1 ;;
off) touch $PWD/\$node/cut; until [ -e $PWD/\$node/off ]; do sleep 0.1; done ;;
status) [ ! -e $PWD/\$node/off ] || { echo 'Status: OFF'; exit 2; } ;;
esac
END
    chmod +x fence_test
    touch fenced
    while sleep 0.1; do
        for node in a b; do
            [ -e $node/cut ] && [ ! -e $node/off ] || continue
            echo 1 > "$cgroup/$node/cgroup.kill"
            until grep -q 'populated 0' "$cgroup/$node/cgroup.events"; do sleep 0.1; done
            echo $node >> fenced
            touch $node/off
        done
    done &
}

prepare() {
    mount -t tmpfs tmpfs /run
    ip netns add a
    ip netns add b
    ip link add eth0 netns a type veth peer name eth0 netns b
    prepare_machine a 1
    prepare_machine b 2
    prepare_fencing
    "$program" node keygen key > /dev/null
    printf '%s\n' 'name: units' 'key-file: ../key' 'timing: {token: 10s}' 'quorum: {two-node: true}' \
        'nodes: {a: {address: 192.0.2.1}, b: {address: 192.0.2.2}}' \
        'fencing: [{id: switch, agent: fence_test}]' 'resources:' > cluster.yaml
}

KINDS='simple exec forking oneshot notify template mount'

# unit_of KIND
unit_of() {
    case $1 in
    template) echo web@one.service ;;
    mount) printf '%s\n' 'run-shared\x2ddata.mount' ;;
    *) echo "$1.service" ;;
    esac
}

# Each kind fails to start while HOME/broken exists, and to stop while HOME/stubborn exists.
define_kinds() {
    printf '%s\n' '#!/bin/sh' '[ ! -e "$1/broken" ] || exit 3' 'trap "[ -e $1/stubborn ] || exit 0" TERM' \
        'while :; do sleep 0.2; done' > daemon
    chmod +x daemon
    local slow=(SendSIGKILL=no TimeoutStopSec=1) kind
    service 'a b' simple "${slow[@]}" "ExecStart=$PWD/daemon HOME"
    service 'a b' exec "${slow[@]}" Type=exec "ExecStart=$PWD/daemon HOME"
    service 'a b' forking "${slow[@]}" Type=forking "ExecStart=/bin/sh -c '$PWD/daemon HOME &'"
    service 'a b' notify "${slow[@]}" Type=notify NotifyAccess=all \
        "ExecStart=/bin/sh -c 'systemd-notify --ready; exec $PWD/daemon HOME'"
    service 'a b' web@ "${slow[@]}" "ExecStart=$PWD/daemon HOME"
    service 'a b' oneshot Type=oneshot RemainAfterExit=yes 'ExecStart=/usr/bin/test ! -e HOME/broken' \
        'ExecStop=/usr/bin/test ! -e HOME/stubborn'
    unit 'a b' "$(unit_of mount)" 'AssertPathExists=!HOME/broken' '[Mount]' What=tmpfs Type=tmpfs Where=/run/shared-data
    for kind in $KINDS; do resource "$kind" "$(unit_of "$kind")" "$1"; done
}

# all_run_on NODE OTHER-NODE: by the cluster's status and by each systemd.
all_run_on() {
    local kind
    for kind in $KINDS; do
        holds "owner($kind) == $1"
        is_active "$1" "$(unit_of "$kind")" || fail "$kind is not active on $1"
        if is_active "$2" "$(unit_of "$kind")" || has_process "$2" "$(unit_of "$kind")"; then
            fail "$kind is left on $2"
        fi
    done
}

nothing_is_fenced() { [ ! -s fenced ] || fail "fenced: $(cat fenced)"; }

trial_kinds() {
    local kind
    define_kinds 'stop-timeout: 15s, on-fail: {stop: block}'
    touch a/broken
    start_cluster
    all_run_on b a
    for kind in $KINDS; do
        shows b "$kind on a: start exited with 1: " > /dev/null || fail "no failed start of $kind"
    done

    rm a/broken
    ocf b resource cleanup
    all_run_on a b

    touch a/stubborn
    inside a systemd-run --quiet --no-block -p DefaultDependencies=no --working-directory=/run/shared-data sleep 1d
    eventually has_process a 'run-*.service'
    ocf b node standby a --no-wait
    for kind in $KINDS; do eventually shows b "$kind on a: stop (exited with 1|timed out)"; done
    holds 'stable and active_on(b) == 0'
    for kind in $KINDS; do
        if is_active b "$(unit_of "$kind")"; then fail "$kind runs on b after its failed stop on a"; fi
    done
    nothing_is_fenced
}

trial_fencing() {
    define_kinds 'stop-timeout: 5s'
    start_cluster
    all_run_on a b
    touch a/stubborn
    ocf b resource move simple b --no-wait
    eventually is_active b simple
    [ "$(cat fenced)" = a ] || fail 'the unit has started on b before a was fenced'
    holds 'active_on(b) == 7'
}

trial_dying() {
    service a dying 'ExecStart=/bin/sleep 4' Restart=always
    service b dying 'ExecStart=/bin/sleep infinity'
    resource dying dying
    service 'a b' workers KillMode=process "ExecStart=/bin/sh -c 'sleep infinity & exec sleep infinity'"
    resource workers workers
    service 'a b' java "ExecStart=/bin/sh -c 'trap \"exit 143\" TERM; while :; do sleep 0.2; done'"
    resource java java
    unit 'a b' conditional.service ConditionPathExists=HOME/allowed '[Service]' 'ExecStart=/bin/sleep infinity'
    resource conditional conditional
    service b masked 'ExecStart=/bin/sleep infinity'
    ln -s /dev/null a/units/masked.service
    resource masked masked
    touch b/allowed
    start_cluster
    holds 'owner(conditional) == b and owner(masked) == b and owner(dying) == b and failcount(dying) == 3'
    shows b 'conditional on a: .*condition' > /dev/null || fail 'the status does not name the condition'
    shows b 'masked on a: .*is masked' > /dev/null || fail 'the status does not name the mask'
    ocf b why dying | grep 'keeps failing there' || fail "why: $(ocf b why dying)"

    ocf b node standby a
    holds 'owner(workers) == b and owner(java) == b'
    if has_process a workers.service; then fail 'a worker is left on a'; fi
    nothing_is_fenced
}

trial_timeouts() {
    service 'a b' old 'ExecStart=/bin/sleep infinity' 'TimeoutStopSec=2min 30s'
    resource old old
    service 'a b' slow 'ExecStart=/bin/sleep infinity' 'ExecStop=/bin/sleep 22' TimeoutStopSec=5min
    start_cluster
    holds 'running(old)'
    eventually shows b 'old may take 20 s to stop, and systemd:old asks for 160 s'
    inside a "$program" doctor "$PWD/a/cluster.yaml" | grep "write 'stop-timeout: 160s'" || fail 'the doctor is silent'
    eventually ocf b status -o oneline

    inside a "$program" resource create slow systemd:slow --socket "$PWD/a/socket"
    ocf b config show | grep 'stop-timeout: 610s' || fail "$(ocf b config show)"
    ocf b resource move slow --timeout 180
    holds 'running(slow) and failcount(slow) == 0'
    nothing_is_fenced
}

# What systemd starts and stops along with a unit belongs to the resource.
trial_parts() {
    local slow=('ExecStart=/bin/sleep infinity' 'ExecStop=/bin/sleep 5')
    unit 'a b' app.target 'Wants=worker@a\x2db.service'
    unit 'a b' worker@.service PartOf=app.target '[Service]' "${slow[@]}"
    resource app app.target
    unit 'a b' db.service Wants=servers.target '[Service]' Type=oneshot RemainAfterExit=yes ExecStart=/bin/true
    unit 'a b' servers.target PartOf=db.service Wants=server.service
    unit 'a b' server.service PartOf=servers.target '[Service]' "${slow[@]}"
    resource db db
    unit 'a b' job.timer '[Timer]' OnActiveSec=1 AccuracySec=100ms
    service 'a b' job Type=oneshot 'ExecStart=/bin/sleep infinity'
    resource timer job.timer
    unit 'a b' idle.target 'Wants=alone.service worker@a\x2db.service'
    unit 'a b' worker@.service.d/idle.conf PartOf=idle.target
    unit 'a b' alone.service PartOf=idle.target '[Service]' 'ExecStart=/bin/sleep infinity'
    resource alone alone
    unit 'a b' echo.socket '[Socket]' ListenStream=127.0.0.1:7777
    service 'a b' echo 'ExecStop=/bin/sleep 3' "ExecStart=/usr/bin/python3 -c 'import socket; s = socket.socket(fileno=3); \
[s.accept()[0].close() for _ in iter(int, 1)]'"
    echo "  - {id: served, prefer: {a: 10}, group: [{id: socket, agent: 'systemd:echo.socket', monitor: 1s}," \
        "{id: echo, agent: 'systemd:echo', monitor: 1s}]}" >> cluster.yaml
    service 'a b' edited 'ExecStart=/bin/sleep infinity'
    unit 'a b' edited.service.d/override.conf '[Service]' Restart=always
    resource edited edited
    unit 'a b' forgotten.service CollectMode=inactive-or-failed '[Service]' Type=oneshot RemainAfterExit=yes \
        ExecStart=/bin/true ExecStop=/bin/false
    resource forgotten forgotten 'on-fail: {stop: block}'
    resource itself ocf
    start_cluster
    holds 'owner(app) == a and owner(db) == a and owner(served) == a and owner(edited) == a and owner(forgotten) == a'
    eventually shows b 'ocf runs the cluster node itself'

    # The parts of this target run for other resources, and its probe must leave them alone.
    holds 'running(alone) and stable'
    inside a "$program" resource create idle systemd:idle.target --disabled --socket "$PWD/a/socket"
    holds 'stable and failcount(idle) == 0 and failcount(alone) == 0 and failcount(app) == 0'
    ocf b config show | grep 'stop-timeout: 280s' || fail "the parts are not added up: $(ocf b config show)"

    eventually has_process a job.service
    ocf b resource move timer b
    if has_process a job.service; then fail 'the job of the timer is left on a'; fi

    ocf b resource move app b
    if has_process a 'worker@*.service'; then fail 'the part of the target is left on a'; fi
    has_process b 'worker@*.service' || fail 'the part of the target does not run on b'
    ocf b resource move db b
    if has_process a server.service; then fail 'the part of the oneshot service is left on a'; fi
    inside b kill -9 "$(main_pid b server)"
    holds 'failcount(db) == 1 and running(db) and stable'
    has_process b server.service || fail 'the part that died was not started again'

    inside a bash -c 'while :; do (: < /dev/tcp/127.0.0.1/7777); sleep 0.05; done' 2> /dev/null &
    ocf b resource restart echo
    is_active a echo.socket || fail 'the socket was not restored'
    ocf b resource move served b
    if has_process a echo.service; then fail 'a client has started the service again on a'; fi
    holds 'failcount(served) == 0'
    ocf b resource disable echo
    inside b "$program" resource delete echo --socket "$PWD/b/socket"
    eventually is_active b echo.socket

    inside a kill -9 "$(main_pid a edited)"
    holds 'failcount(edited) == 1'

    if ocf b resource move forgotten b > moved 2>&1; then fail 'a failed ExecStop counts as a stop'; fi
    grep 'the stop of forgotten on a has failed' moved || fail "$(cat moved)"
    if is_active b forgotten; then fail 'it was started beside its failed stop'; fi
    nothing_is_fenced
}

trial_full_disk() {
    service a web 'ExecStart=/bin/sleep infinity'
    resource web web
    mkdir a/data
    mount -t tmpfs -o size=200m,mode=700 tmpfs a/data
    cat /dev/zero > a/data/filler 2> /dev/null || :
    power_on a b
    # By default systemd gives up after five starts.
    # shellcheck disable=SC2329
    has_restarted_often() { [ "$(inside a systemctl show ocf --value --property=NRestarts)" -gt 6 ]; }
    eventually has_restarted_often
    rm a/data/filler
    eventually is_active a web
}

# main_pid NODE UNIT
main_pid() { inside "$1" systemctl show --value --property=MainPID "$2"; }

# Each step replays a public report about Pacemaker, pcs, systemd or the fence agents.
trial_reports() {
    local forever='ExecStart=/bin/sleep infinity' before
    service 'a b' reloading "$forever" 'ExecReload=/bin/sleep 5'
    resource reloading reloading
    service 'a b' first "$forever" 'ExecStop=/bin/sh -c "ls HOME/second-stopped > HOME/order"'
    service 'a b' second "$forever" 'ExecStop=/bin/sh -c "sleep 4; touch HOME/second-stopped"'
    echo "  - {id: ordered, prefer: {a: 10}, group: [{id: first, agent: 'systemd:first'}," \
        "{id: second, agent: 'systemd:second'}]}" >> cluster.yaml
    service 'a b' stuck TimeoutStopSec=infinity \
        "ExecStart=/bin/sh -c '(trap \"\" TERM; exec sleep infinity) & exec sleep infinity'"
    resource stuck stuck 'monitor-timeout: 4s, stop-timeout: 4s, on-fail: {stop: block}'
    unit 'a b' limited.service StartLimitBurst=1 StartLimitIntervalSec=1h '[Service]' "$forever" \
        'ExecStartPre=/usr/bin/test -e HOME/repaired'
    resource limited limited
    unit 'a b' nightly.timer '[Timer]' OnActiveSec=1h
    service 'a b' nightly Type=oneshot ExecStart=/bin/true
    resource timer nightly.timer
    service a late 'ExecStartPre=/bin/sleep 60' "$forever"
    service b late "$forever"
    resource late late 'start-timeout: 5s'
    service 'a b' once Type=oneshot ExecStart=/bin/true
    resource once once
    start_cluster
    holds 'owner(reloading) == a and owner(ordered) == a and owner(stuck) == a and owner(timer) == a'

    echo 'ClusterLabs/pacemaker#1191: a unit that reloads has not failed'
    before=$(main_pid a reloading)
    inside a systemctl reload reloading
    echo 'ClusterLabs/pacemaker#3927: nor has one whose systemd re-executes'
    for _ in $(seq 10); do inside a systemctl daemon-reexec; sleep 0.3; done
    holds 'stable and failcount(reloading) == 0 and failcount(ordered) == 0'
    [ "$(main_pid a reloading)" = "$before" ] || fail 'a healthy unit was restarted'

    echo 'ClusterLabs/pacemaker#3818: a start that has timed out is stopped before the next one'
    holds 'owner(late) == b'
    if has_process a late.service; then fail 'the start goes on on a'; fi

    echo 'systemd/systemd#2309: a unit that ends at once has not started'
    shows b 'once on a: .*RemainAfterExit=yes' > /dev/null || fail 'the status does not explain the oneshot unit'

    echo 'systemd/systemd#10529: the start limit does not outlast a cleanup'
    holds 'failcount(limited) == 2'
    touch a/repaired
    ocf b resource cleanup limited
    holds 'owner(limited) == a'

    echo 'ClusterLabs/pacemaker#887: a stop ends only when the unit is down'
    ocf b resource move ordered b
    [ -s a/order ] || fail 'the first member was stopped before the second one was down'

    echo 'ClusterLabs/pcs#193: a timer is a resource'
    ocf b resource move timer b
    if ! is_active b nightly.timer || is_active a nightly.timer; then fail 'the timer has not moved'; fi

    echo 'systemd/systemd#4708: a unit that was masked while it ran is really stopped'
    ln -sf /dev/null a/units/reloading.service
    inside a systemctl daemon-reload
    ocf b resource move reloading b
    if has_process a reloading.service; then fail 'the masked unit is left on a'; fi

    echo 'ClusterLabs/pacemaker#3720: a unit that stays deactivating fails, and does not start elsewhere'
    inside a kill -9 "$(main_pid a stuck)"
    eventually shows b 'stuck on a: stop (exited with 1|timed out)'
    holds stable
    if is_active b stuck; then fail 'it runs on b beside its process on a'; fi
    nothing_is_fenced
}

case $1 in
--boot) boot "$2" ;;
--inside)
    program=$2 cgroup=$4
    cd "$5"
    prepare
    "trial_$3"
    echo passed
    ;;
*)
    cgroup=$(findmnt -nft cgroup2 -o TARGET)/ocf-systemd-cluster-$$
    folder=$(mktemp -d)
    mkdir "$cgroup"
    trap 'until find "$cgroup" -depth -type d -delete 2> /dev/null; do sleep 0.2; done; rm -r "$folder"' EXIT
    unshare --net --mount --pid --fork --kill-child --mount-proc \
        "$me" --inside "$(readlink -f "$1")" "$2" "$cgroup" "$folder"
    ;;
esac
