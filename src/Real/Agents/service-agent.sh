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

# Sets 'now', in hundredths of a second.
tick() {
    read -r now _ < /proc/uptime
    now=$((${now%.*} * 100 + 1${now#*.} - 100))
}

# Waits before another try. Just before the node would kill this agent it fails instead, so that the reason is shown.
again() {
    tick
    [ $((now + 50)) -lt "$deadline" ] || fail "$1"
    sleep 0.2
}

# Sets 'state'; false if systemd does not answer, as while it executes itself again in a package update.
look() {
    state=$(systemctl is-active "$name" 2> /dev/null)
    [ -n "$state" ]
}

# Sets 'code' to the answer of systemd. A broken connection is none: taken for a failed stop it gets the node fenced.
ask() {
    while :; do
        said=$(systemctl "$@" 2>&1)
        code=$?
        [ $code = 0 ] && return
        echo "$said" >&2
        [ $code = 5 ] && return 1
        case $said in
        *[Cc]"onnection "* | *"to connect "* | *" not connected"* | *" disconnected"*) ;;
        *"Broken pipe"* | *"not receive a reply"* | *"Failed to activate service"*) ;;
        *) look && return 1 ;;
        esac
        [ -d /run/systemd/system ] || missing "$action" "systemd does not run"
        [ "$action" = monitor ] && return 1
        again "systemd does not answer"
    done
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
    ) && mv "$dropin.new" "$dropin" && ask daemon-reload && return 0
    rm -f "$dropin"
    return 1
}

release() {
    [ -e "$dropin" ] && rm "$dropin" || return 0
    rmdir "${dropin%/*}" 2> /dev/null
    ask daemon-reload
}

action=$1
tick
deadline=$((now + ${OCF_RESKEY_CRM_meta_timeout:-100000} / 10))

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
        ask "$1" "$name" && exit 0
        [ $code = 5 ] || fail "${said%%[.][[:space:]]*}"
        release
        missing "$1" "systemd knows no service $name"
        ;;
    monitor)
        while :; do
            look
            case $state in
            active)
                # The cluster may have adopted it. A missing drop-in is no reason for a recovery.
                override
                exit 0
                ;;
            inactive | failed | unknown) exit 7 ;;
            activating)
                case $(systemctl show "$name" --property=SubState) in
                *=auto-restart*) fail "$name has ended, and systemd is about to restart it" ;;
                esac
                ;;
            "") [ -d /run/systemd/system ] || missing "$1" "systemd does not run" ;;
            esac
            # It may run, and must not be started elsewhere. But one that stays in a passing state serves nobody.
            if [ -n "$state" ]; then again "$name stays $state"; else again "systemd does not answer"; fi
        done
        ;;
    validate-all)
        case $(systemctl show "$name" --property=LoadState) in
        *=not-found) missing "$1" "systemd knows no service $name" ;;
        esac
        exit 0
        ;;
    esac
    exit 3
fi

script=/etc/init.d/$name
[ -x "$script" ] || missing "$1" "$script is not installed"

# The distribution's functions hand the action to systemd, and pass its silence on as a failure or as "dead".
uses_systemd() { [ -d /run/systemd/system ] && grep -qE 'lsb/init-functions|init\.d/functions' "$script"; }

run_script() {
    tries=0
    while :; do
        # A start that meets the end of a silence would look like a true failure, so it waits for an answer first.
        if [ "$1" = start ] && uses_systemd; then
            until look; do again "systemd does not answer"; done
        fi
        "$script" "$1"
        code=$?
        case $1:$code in *:0 | status:3) return $code ;; esac
        uses_systemd || return $code
        if look; then
            # The silence may just have ended. A failed start is not repeated on a guess.
            [ "$1" != start ] && [ $((tries += 1)) = 1 ] || return $code
        else
            again "systemd does not answer"
        fi
    done
}

case $1 in
start | stop)
    run_script "$1" && exit 0
    exit 1
    ;;
monitor)
    run_script status
    # 1 and 2: it is dead, and has left a file behind. 3: it was stopped.
    case $? in
    0) exit 0 ;;
    1 | 2 | 3) exit 7 ;;
    *) exit 1 ;;
    esac
    ;;
validate-all) exit 0 ;;
esac
exit 3
