#!/bin/sh
# Tries the wrapper of services under a real systemd, which is process 1 of new namespaces. Prints one line per case.
set -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
me=$(readlink -f "$0")

outside() {
    hierarchy=$(findmnt -nft cgroup2 -o TARGET)
    cgroup=$hierarchy/ocf-systemd-$$
    mkdir "$cgroup"
    folder=$(mktemp -d)
    touch "$folder/out"
    trap 'rm -r "$folder"; until find "$cgroup" -depth -type d -delete 2> /dev/null; do sleep 0.2; done' EXIT
    sh -c 'echo $$ > "$0/cgroup.procs" && exec "$@"' "$cgroup" \
        unshare --net --pid --mount --uts --ipc --cgroup --fork --kill-child --mount-proc "$me" boot "$folder" &
    until grep -q '^done' "$folder/out" || ! kill -0 $!; do sleep 0.2; done
    kill -s KILL $!
    cat "$folder/out"
}

unit() {
    file=/run/units/$1
    shift
    printf '%s\n' '[Unit]' DefaultDependencies=no "$@" > "$file"
}

# The kernel and the root are the host's: its settings are read-only, and its devices and units absent.
boot() {
    [ $$ = 1 ]
    mount -t tmpfs tmpfs /run
    mkdir /run/units /run/dev
    cp -a /dev/null /dev/zero /dev/random /dev/urandom /run/dev
    mount --bind /run/dev /dev
    for path in /proc/sys /proc/sysrq-trigger; do [ ! -e $path ] || mount --bind -o ro $path $path; done
    mount -t sysfs -o ro sysfs /sys
    mount -t cgroup2 cgroup2 /sys/fs/cgroup
    mount --bind -o ro /etc /etc
    mount -t tmpfs tmpfs /etc/systemd
    mount -t tmpfs tmpfs /etc/init.d
    # A failed start ends slowly, so that a silence of systemd is over by then.
    printf '%s\n' '#!/bin/sh' "trap '[ \$1:\$? != start:1 ] || sleep 3' EXIT" \
        '. /lib/lsb/init-functions' 'exit 3' > /etc/init.d/web
    chmod +x /etc/init.d/web
    unit web.service '[Service]' 'ExecStart=/bin/sleep infinity'
    unit slow.service '[Service]' 'ExecStartPre=/bin/sleep 2' 'ExecStart=/bin/sleep infinity' 'ExecStop=/bin/sleep 2'
    unit stuck.service '[Service]' 'ExecStart=/bin/sleep infinity' 'ExecStopPost=/bin/sleep infinity' \
        TimeoutSec=infinity
    unit connect.service '[Service]' Type=oneshot 'ExecStart=/bin/sh -c "echo >> /run/starts; false"'
    unit trial.service '[Service]' "ExecStart=$me trial" StandardOutput=append:/run/out
    touch /run/out
    mount --bind "$2/out" /run/out
    exec env -i container=ocf SYSTEMD_UNIT_PATH=/run/units:/run/systemd/system SYSTEMD_GENERATOR_PATH=/run/none \
        /lib/systemd/systemd --system --unit=trial.service --show-status=no
}

# agent ACTION UNIT [MILLISECONDS]
agent() {
    code=0
    said=$(OCF_RESOURCE_PROVIDER=${class:-systemd} OCF_RESOURCE_TYPE=$2 OCF_RESKEY_CRM_meta_timeout=${3:-120000} \
        sh "${me%/*}/../../../src/Real/Agents/service-agent.sh" "$1" 2>&1) || code=$?
    echo "$code$(echo "$said" | sed -n 's/^ocf-exit-reason:/: /p')"
}

# Without its socket systemd is as silent as while it executes itself again, for as long as the case needs.
silent() {
    mv /run/systemd/private /run/systemd/hidden
    { sleep 2; mv /run/systemd/hidden /run/systemd/private; } &
    agent "$@"
    wait
}

reexec() {
    { sleep 0.5; for _ in 1 2 3 4 5; do kill -s TERM 1; sleep 0.3; done; } &
    agent "$@"
    wait
    # A systemd that is still starting would make its socket again after the next case has hidden it.
    until systemctl show --property=Version > /dev/null 2>&1; do sleep 0.2; done
}

trial() {
    [ -e /run/units/trial.service ] # Never the systemd of the host.
    trap 'echo done' EXIT
    for action in monitor start monitor stop; do echo "silent $action: $(silent $action web)"; done
    for action in start monitor stop; do echo "silent $action by a script: $(class=lsb; silent $action web)"; done
    for action in start monitor stop monitor; do echo "reexec $action: $(reexec $action slow)"; done
    mv /run/systemd/private /run/systemd/hidden
    echo "silent until the timeout: $(agent stop web 2000)"
    mv /run/systemd/hidden /run/systemd/private
    echo "failed start: $(agent start connect | cut -c1), tried $(wc -l < /run/starts) time"
    agent start stuck > /dev/null
    systemctl kill --kill-whom main stuck
    until [ "$(systemctl is-active stuck)" = deactivating ]; do sleep 0.1; done
    echo "stuck: $(agent monitor stuck 2000)"
}

"${1:-outside}" "$@"
