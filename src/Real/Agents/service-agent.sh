#!/bin/sh
# A service of systemd, or an init script (LSB), under the contract of an OCF resource agent (paper 4.4.4).
name=$OCF_RESOURCE_TYPE
class=$OCF_RESOURCE_PROVIDER
if [ "$class" = service ]; then
    if [ -d /run/systemd/system ]; then class=systemd; else class=lsb; fi
fi

if [ "$1" = meta-data ]; then
    cat << END
<resource-agent name="$class">
  <version>1.1</version>
  <longdesc lang="en">A service of the system. Its own files have its settings.</longdesc>
  <shortdesc lang="en">A service of the system ($class)</shortdesc>
  <parameters/>
  <actions>
    <action name="start" timeout="100s"/>
    <action name="stop" timeout="100s"/>
    <action name="monitor" timeout="100s" interval="60s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
END
    exit
fi

missing() {
    # What is not there cannot run, so there is nothing to stop.
    [ "$1" = stop ] && exit 0
    echo "ocf-exit-reason:$2" >&2
    exit 5
}

fail() {
    echo "ocf-exit-reason:$1" >&2
    exit 1
}

# systemd must not restart the unit behind the cluster's back, nor stop it at shutdown before the node has. The drop-in
# is in /run, so a boot removes it.
override() {
    [ -w /run/systemd/system ] && [ ! -e "$dropin" ] || return 0
    (
        umask 022
        mkdir -p "${dropin%/*}" && {
            printf '# Written by Ocf, and removed when it stops this unit.\n[Unit]\nBefore=ocf.service\n'
            case $unit in *.service) printf '[Service]\nRestart=no\n' ;; esac
        } > "$dropin.new"
    ) && mv "$dropin.new" "$dropin" && systemctl daemon-reload && return 0
    rm -f "$dropin"
    return 1
}

release() {
    [ -e "$dropin" ] && rm "$dropin" || return 0
    rmdir "${dropin%/*}" 2> /dev/null
    systemctl daemon-reload
}

if [ "$class" = systemd ]; then
    command -v systemctl > /dev/null || missing "$1" "systemctl is not installed"
    case $name in
    *.service | *.socket | *.mount | *.automount | *.swap | *.timer | *.path | *.target) unit=$name ;;
    *) unit=$name.service ;;
    esac
    dropin=/run/systemd/system/$unit.d/50-ocf.conf
    case $1 in
    start | stop)
        # With the drop-in a stop would wait for the stop job of ocf.service, which waits for this agent.
        if [ "$1" = stop ]; then release; else override || fail "cannot install $dropin"; fi
        systemctl "$1" "$name"
        code=$?
        [ $code = 5 ] && release
        [ $code = 5 ] && missing "$1" "systemd knows no service $name"
        [ $code = 0 ] && exit 0
        exit 1
        ;;
    monitor)
        # A service that starts or stops still runs.
        case $(systemctl is-active "$name") in
        active)
            # The cluster may have adopted it. A missing drop-in is no reason for a recovery.
            override
            exit 0
            ;;
        activating)
            case $(systemctl show "$name" --property=SubState) in
            *=auto-restart*) fail "$name has ended, and systemd is about to restart it" ;;
            esac
            exit 0
            ;;
        reloading | refreshing | deactivating) exit 0 ;;
        inactive | failed | unknown) exit 7 ;;
        esac
        [ -d /run/systemd/system ] || missing "$1" "systemd does not run"
        # The service may run, and must not be started elsewhere.
        fail "systemd does not tell how $name is"
        ;;
    esac
    exit 3
fi

script=/etc/init.d/$name
[ -x "$script" ] || missing "$1" "$script is not installed"
case $1 in
start | stop)
    "$script" "$1" && exit 0
    exit 1
    ;;
monitor)
    "$script" status
    # 1 and 2: it is dead, and has left a file behind. 3: it was stopped.
    case $? in
    0) exit 0 ;;
    1 | 2 | 3) exit 7 ;;
    *) exit 1 ;;
    esac
    ;;
esac
exit 3
