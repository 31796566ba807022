#!/bin/sh
# A systemd unit or an init script (LSB), under the contract of an OCF resource agent (paper 4.4.4).
#
# The exit code of systemctl is never the result. It is 0 for a program that exits at once, for an unmet condition, for
# a failed ExecStop, and for a stop that gives up and leaves processes behind. So each action ends by reading the state
# of the unit.
set -f
action=$1
name=$OCF_RESOURCE_TYPE
class=$OCF_RESOURCE_PROVIDER
script=/etc/init.d/$name

# How long a service must stay up before its start counts, in hundredths of a second like all times here.
SETTLE_TIME=200
# How long an init script may take after its start to report that the service runs.
SCRIPT_SETTLE_TIME=1000
# The timeout in seconds that is advised for a service without a known limit, and the margin above a known one.
USUAL_TIMEOUT=100
TIMEOUT_MARGIN=10

fail() {
    echo "ocf-exit-reason:$1" >&2
    exit 1
}

not_installed() {
    # A service that does not exist cannot run, so its stop succeeds.
    [ "$action" = stop ] && exit 0
    echo "ocf-exit-reason:$1" >&2
    exit 5
}

# Sets 'now'.
read_clock() {
    read -r now _ < /proc/uptime
    now=$((${now%.*} * 100 + 1${now#*.} - 100))
}

has_time_left() {
    read_clock
    [ $((now + 50)) -lt "$deadline" ]
}

# Pauses before another attempt. Just before the node would kill this agent it fails instead, so the reason is shown.
pause_or_fail() {
    has_time_left || fail "$1"
    sleep 0.2
}

# Reads the properties of the unit. Returns 1 if systemd does not answer, as while it re-executes after an update.
read_unit() {
    state='' job='' start_limit='' stop_limit='' stop_commands=0
    properties=$(systemctl show --property=LoadState,ActiveState,SubState,Result,Job,InvocationID,ControlGroup \
        --property=Type,RemainAfterExit,SendSIGKILL,ExecMainStatus,TimeoutStartUSec,TimeoutStopUSec,TimeoutUSec \
        --property=ExecStop,ExecStopPost,CollectMode,ConditionResult \
        --property=ConsistsOf,PartOf,Wants,Requires,Triggers,TriggeredBy \
        -- "$unit" 2> /dev/null) || return 1
    IFS='
'
    for property in $properties; do
        value=${property#*=}
        # In a list of units, systemctl quotes each name that has a backslash.
        case $value in *'"'*) value=$(printf '%s' "$value" | sed 's/"//g; s/\\\\/\\/g') ;; esac
        case $property in
        LoadState=*) load_state=$value ;;
        ActiveState=*) state=$value ;;
        SubState=*) substate=$value ;;
        Result=*) result=$value ;;
        Job=*) job=$value ;;
        InvocationID=*) invocation=$value ;;
        ControlGroup=?*) cgroup=$value ;;
        Type=*) type=$value ;;
        RemainAfterExit=*) remains=$value ;;
        SendSIGKILL=*) allows_sigkill=$value ;;
        ExecMainStatus=*) main_status=$value ;;
        TimeoutStartUSec=*) start_limit=$value ;;
        TimeoutStopUSec=*) stop_limit=$value ;;
        TimeoutUSec=*) start_limit=$value stop_limit=$value ;;
        ExecStop=?* | ExecStopPost=?*) stop_commands=$((stop_commands + 1)) ;;
        CollectMode=*) collect_mode=$value ;;
        ConditionResult=*) condition_met=$value ;;
        ConsistsOf=*) consists_of=$value ;;
        PartOf=*) part_of=$value ;;
        Wants=*) wants=$value ;;
        Requires=*) requires=$value ;;
        Triggers=*) triggers=$value ;;
        TriggeredBy=*) triggered_by=$value ;;
        esac
    done
    unset IFS
    [ -n "$state" ]
}

await_unit() {
    until read_unit; do
        [ -d /run/systemd/system ] || not_installed "systemd does not run"
        pause_or_fail "systemd does not answer"
    done
}

# A unit with a queued job is about to change, even if it is inactive now.
is_down() { [ -z "$job" ] && { [ "$state" = inactive ] || [ "$state" = failed ]; }; }

# Runs systemctl, and sets 'complaint' to the first sentence of its error. A call whose connection broke is repeated.
run_systemctl() {
    until output=$(systemctl "$@" 2>&1); do
        echo "$output" >&2
        complaint=${output%%[.][[:space:]]*}
        case $output in
        *[Cc]"onnection "* | *"to connect "* | *" not connected"* | *" disconnected"*) ;;
        *"Broken pipe"* | *"not receive a reply"* | *"Failed to activate service"*) ;;
        *) read_unit && return 1 ;;
        esac
        [ "$action" = monitor ] && return 1
        pause_or_fail "systemd does not answer"
    done
    complaint=
}

# write_dropin FILE LINE...: the drop-ins are in /run, so a boot removes them.
write_dropin() {
    file=$1
    shift
    [ -w /run/systemd/system ] && [ ! -e "$file" ] || return 0
    (
        umask 022
        mkdir -p "$folder" &&
            printf '%s\n' '# Written by Ocf, and removed when it stops this unit.' "$@" > "$file.new"
    ) && mv "$file.new" "$file" && run_systemctl daemon-reload && return 0
    rm -f "$file"
    return 1
}

# remove_dropins FILE...
remove_dropins() {
    removed=
    for file; do
        [ -e "$file" ] && rm "$file" && removed=$file
    done
    [ -z "$removed" ] || run_systemctl daemon-reload
}

# systemd must not restart the unit without the cluster's knowledge, nor stop it at shutdown before the node has.
install_dropin() {
    case $unit in
    *.service) write_dropin "$dropin" '[Unit]' Before=ocf.service '[Service]' Restart=no ;;
    *) write_dropin "$dropin" '[Unit]' Before=ocf.service ;;
    esac
}

# Whether that unit is a resource of the cluster, which then has its own state and its own agent.
is_resource() {
    case " $OCF_SERVICE_RESOURCES " in *" $1 "* | *" ${1%.service} "*) return 0 ;; esac
    return 1
}

# Prints the units that end with this one: those with PartOf, which systemd stops, and what this one has triggered.
list_parts() {
    printf '%s\n' "$consists_of"
    case $unit in *.socket | *.timer | *.path) ;; *) return 0 ;; esac
    for part in $triggers; do
        is_resource "$part" || printf '%s\n' "$part"
    done
}

# A target or a oneshot service, such as Debian's postgresql.service, may only stand for others, which do the work.
# Prints the parts that it starts.
list_workers() {
    [ "${unit##*.}" = target ] || [ "$type" = oneshot ] || return 0
    for part in $consists_of; do
        case " $wants $requires " in *" $part "*) is_resource "$part" || printf '%s\n' "$part" ;; esac
    done
}

switch_to_unit() {
    visited="$visited $unit"
    unit=$1 name=$1 cgroup='' type=''
    await_unit
}

# for_each_unit UNITS FUNCTION: runs the function on each unit, in a subshell that has the properties of that unit.
# Units that are being visited already are skipped, because units can be parts of each other.
for_each_unit() {
    for other in $1; do
        case " $visited $unit " in *" $other "*) continue ;; esac
        (switch_to_unit "$other" && "$2") || exit
    done
    return 0
}

# Whether the control group of a service has a process. The root differs between cgroup v2, hybrid and v1 systems.
has_processes() {
    [ -n "$cgroup" ] && [ "${unit##*.}" = service ] || return 1
    for root in /sys/fs/cgroup /sys/fs/cgroup/unified /sys/fs/cgroup/systemd; do
        [ -z "$(find "$root$cgroup" -name cgroup.procs -exec cat {} + 2> /dev/null)" ] || return 0
    done
    return 1
}

# Converts a time span of systemd, such as "1min 30s", to whole seconds. Prints nothing for "infinity".
seconds_of() {
    total=
    for part in $1; do
        number=${part%%[!0-9]*}
        case $part in
        *[0-9]y) factor=31557600 ;;
        *[0-9]month) factor=2629800 ;;
        *[0-9]w) factor=604800 ;;
        *[0-9]d) factor=86400 ;;
        *[0-9]h) factor=3600 ;;
        *[0-9]min) factor=60 ;;
        *[0-9]s) factor=1 ;;
        *[0-9][mu]s) factor=0 ;;
        *) return ;;
        esac
        total=$((${total:-0} + number * factor))
    done
    echo "$total"
}

# Prints the timeout that lets systemd take that many seconds, and act afterwards.
advise_timeout() {
    if [ -n "$1" ]; then echo $(($1 + TIMEOUT_MARGIN)); else echo $USUAL_TIMEOUT; fi
}

# Prints the sum of the numbers in its input, or nothing if there are none.
add_up() {
    sum=
    while read -r number; do
        [ -z "$number" ] || sum=$((${sum:-0} + number))
    done
    echo "$sum"
}

# Prints how long systemd lets the start of the unit take; nothing if it has no limit. Its workers may be ordered, and
# then start one after the other.
print_start_seconds() {
    {
        seconds_of "$start_limit"
        for_each_unit "$(list_workers)" print_start_seconds
    } | add_up
}

# The same for the stop. Its limit applies to each stop command, and once more between SIGTERM and SIGKILL.
print_stop_seconds() {
    seconds=$(seconds_of "$stop_limit")
    {
        [ -z "$seconds" ] || echo $((seconds * (stop_commands + 1)))
        for_each_unit "$(list_parts)" print_stop_seconds
    } | add_up
}

print_meta_data() {
    start_seconds='' stop_seconds=''
    if [ "$class" = systemd ] && read_unit && [ "$load_state" = loaded ]; then
        start_seconds=$(print_start_seconds)
        stop_seconds=$(print_stop_seconds)
    fi

    cat << END
<resource-agent name="$class">
  <version>1.1</version>
  <longdesc lang="en">A service of the system. Its own files have its settings.</longdesc>
  <shortdesc lang="en">A service of the system ($class)</shortdesc>
  <parameters/>
  <actions>
    <action name="start" timeout="$(advise_timeout "$start_seconds")s"/>
    <action name="stop" timeout="$(advise_timeout "$stop_seconds")s"/>
    <action name="monitor" timeout="${USUAL_TIMEOUT}s" interval="60s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
END
}

# A node that stopped its own unit would do so again after each start, and no command could reach it.
refuse_own_unit() {
    if [ "$unit" = ocf.service ] || { [ -n "$cgroup" ] && sed 's,$,/,' /proc/self/cgroup | grep -qF ":$cgroup/"; }; then
        not_installed "$name runs the cluster node itself"
    fi
}

require_unit() {
    await_unit
    refuse_own_unit
    case $load_state in
    not-found) not_installed "systemd knows no service $name" ;;
    masked) not_installed "$name is masked" ;;
    esac
}

# Prints why the unit is not active. systemd forgets an inactive unit, and with it whether a condition was unmet.
explain_end() {
    case $state:$result in
    *:exit-code) echo "$name has ended with exit code ${main_status:-1}" ;;
    *:signal | *:core-dump) echo "$name was ended by signal $main_status" ;;
    failed:*) echo "$name has failed ($result)" ;;
    *) echo "$name has ended, or a condition of it is unmet" ;;
    esac
}

# A worker that is inactive without having failed may be a oneshot service, or have an unmet condition.
check_worker_runs() {
    case $substate in auto-restart*) fail "$name has ended, and systemd is about to restart it" ;; esac
    if ! is_down; then
        for_each_unit "$(list_workers)" check_worker_runs
    elif [ "$state" = failed ]; then
        fail "$(explain_end)"
    elif [ "${unit##*.}" = service ] && [ "$type" != oneshot ] && [ "$condition_met" = yes ]; then
        fail "$name has ended"
    fi
}

# A worker may also be a part of another unit, and run for that one.
check_worker_is_down() {
    if is_down; then
        for_each_unit "$(list_workers)" check_worker_is_down
        return 0
    fi

    for owner in $part_of; do
        systemctl --quiet is-active -- "$owner" && return 0
    done
    fail "its part $name is $state"
}

await_job() {
    while [ -n "$job" ]; do
        pause_or_fail "$name stays $state"
        await_unit
    done
    for_each_unit "$(list_workers)" await_job
}

reset_failures() {
    [ "$state" != failed ] || run_systemctl reset-failed -- "$unit"
    for_each_unit "$(list_workers)" reset_failures
    return 0
}

# A socket, timer or path would start the service again after its stop. The next start on this node restores them.
stop_trigger() {
    is_down && return 0
    if [ -w /run/systemd/system ]; then
        [ -d "$folder" ] || mkdir -m 755 "$folder"
        printf '%s\n' "$unit" >> "$stopped_triggers"
    fi

    stop_and_await
}

restore_triggers() {
    [ -e "$stopped_triggers" ] || return 0
    while read -r trigger; do
        run_systemctl start -- "$trigger"
    done < "$stopped_triggers"
    rm -f "$stopped_triggers"
}

# A trigger that is a resource itself has not failed while it waits for the next start of its service.
is_waiting_for_service() {
    [ "$state" = inactive ] && [ -e "$dropin" ] || return 1
    for service in $triggers; do
        is_resource "$service" || continue
        grep -qsxF -- "$unit" "/run/systemd/system/$service.d/${stopped_triggers##*/}" && return 0
    done
    return 1
}

start_unit() {
    require_unit
    # The cluster counts the failures. The unit's own start limit would refuse the start after a cleanup.
    reset_failures
    workers=$(list_workers)
    rm -f "$stop_marker"
    remove_dropins "$keep_failure_dropin"
    install_dropin || fail "cannot install $dropin"
    restore_triggers
    if ! run_systemctl start -- "$unit"; then
        [ "$state" = failed ] && [ "${main_status:-0}" != 0 ] || fail "$complaint"
        fail "$(explain_end)"
    fi

    await_unit
    [ "$state:$type:$remains" != inactive:oneshot:no ] || fail "$name ends at once; give it RemainAfterExit=yes"
    started=$invocation
    for_each_unit "$workers" await_job
    read_clock
    settled=$((now + SETTLE_TIME))
    while :; do
        case $state in active | reloading | refreshing) ;; *) fail "$(explain_end)" ;; esac
        [ "$invocation" = "$started" ] || fail "$name has ended, and systemd has restarted it"
        for_each_unit "$workers" check_worker_runs
        # Only a service with a running process can die.
        [ -n "$workers" ] || { [ "${unit##*.}" = service ] && [ "$substate" != exited ]; } || return 0
        has_time_left && [ "$now" -lt "$settled" ] || return 0
        sleep 0.25
        await_unit
    done
}

# A service without a process has only its ExecStop to undo what it has set up. If that has failed, a second stop would
# succeed without doing anything, so the marker keeps the failure for as long as the unit is in the state "failed".
check_stop_command() {
    [ "$state" = failed ] && { [ "$1" = exited ] || [ -e "$stop_marker" ]; } || return 0
    fail "ExecStop failed; undo it, then: systemctl reset-failed $name"
}

# Ends the processes that systemd has left, as with KillMode=process, because they would work beside the next instance.
# SIGKILL follows after the unit's stop timeout or half of the remaining time, unless the unit forbids it.
end_processes() {
    has_processes || return 0
    run_systemctl kill --signal=TERM -- "$unit"
    read_clock
    grace=$(((deadline - now) / 2))
    seconds=$(seconds_of "$stop_limit")
    [ -z "$seconds" ] || [ $((seconds * 100)) -ge $grace ] || grace=$((seconds * 100))
    kill_at=$((now + grace))
    while has_processes; do
        pause_or_fail "processes of $name outlive its stop"
        if [ "$allows_sigkill" = yes ] && [ "$now" -ge $kill_at ]; then run_systemctl kill --signal=KILL -- "$unit"; fi
    done
}

# Stops the unit and its parts. systemctl does not wait for the parts.
stop_and_await() {
    parts=$(list_parts)
    run_systemctl stop -- "$unit"
    await_unit
    until is_down; do
        [ "$state" != active ] || [ -n "$job" ] || fail "$name is still active${complaint:+: $complaint}"
        pause_or_fail "$name stays $state"
        await_unit
    done
    end_processes
    for_each_unit "$parts" stop_and_await
    return 0
}

stop_unit() {
    await_unit
    refuse_own_unit
    substate_before=$substate
    if [ "$substate" = exited ] && [ -w "$folder" ]; then touch "$stop_marker"; fi
    # systemd would forget this unit at once, and with it that its ExecStop has failed.
    if [ "$substate:$collect_mode" = exited:inactive-or-failed ]; then
        write_dropin "$keep_failure_dropin" '[Unit]' CollectMode=inactive
    fi

    # With the drop-in a stop would wait for the stop job of ocf.service, which waits for this agent.
    remove_dropins "$dropin" "$former_dropin"
    for_each_unit "$triggered_by" stop_trigger
    stop_and_await
    await_unit
    is_down || fail "$name was started again during its stop"
    check_stop_command "$substate_before"
    rm -f "$stop_marker"
    remove_dropins "$keep_failure_dropin"
    rmdir "$folder" 2> /dev/null
    return 0
}

monitor_unit() {
    await_unit
    refuse_own_unit
    until [ "$state" = active ] || is_down; do
        case $substate in auto-restart*) fail "$name has ended, and systemd is about to restart it" ;; esac
        # It may run, and must not be started elsewhere. But a unit that stays in a passing state serves nobody.
        pause_or_fail "$name stays $state"
        await_unit
    done
    if [ "$state" = active ]; then
        # The cluster may have adopted it. A missing drop-in is no reason for a recovery.
        install_dropin
        for_each_unit "$(list_workers)" check_worker_runs
        return 0
    fi

    ! is_waiting_for_service || return 0
    ! has_processes || fail "$name is $state, but processes of it are left"
    for_each_unit "$(list_workers)" check_worker_is_down
    check_stop_command
    [ "$state" != failed ] || echo "ocf-exit-reason:$(explain_end)" >&2
    return 7
}

run_unit_action() {
    command -v systemctl > /dev/null || not_installed "systemctl is not installed"
    case $unit in @* | *@."${unit##*.}") not_installed "$name is a template; name an instance, such as web@one" ;; esac
    folder=/run/systemd/system/$unit.d
    # The last drop-in by name wins, and 'systemctl edit' writes override.conf. Releases up to 0.4.0 wrote the former.
    dropin=$folder/zz-ocf.conf
    former_dropin=$folder/50-ocf.conf
    keep_failure_dropin=$folder/zz-ocf-stopping.conf
    stopped_triggers=$folder/ocf-stopped-triggers
    stop_marker=$folder/ocf-stopping
    case $action in
    start) start_unit ;;
    stop) stop_unit ;;
    monitor) monitor_unit ;;
    validate-all) ! read_unit || require_unit ;;
    *) return 3 ;;
    esac
}

start_script() {
    "$script" start || return 1
    # A script without a status action cannot be checked.
    grep -q status "$script" || return 0
    read_clock
    settled=$((now + SCRIPT_SETTLE_TIME))
    until "$script" status; do
        [ "$now" -lt $settled ] || fail "$name does not run after its start"
        pause_or_fail "$name does not run after its start"
    done
}

stop_script() {
    "$script" stop || return 1
    grep -q status "$script" || return 0
    while "$script" status; do pause_or_fail "$name still runs after its stop"; done
}

monitor_script() {
    "$script" status
    # 1 and 2: it is dead, and has left a file behind. 3: it was stopped.
    case $? in
    0) return 0 ;;
    1 | 2 | 3) return 7 ;;
    *) return 1 ;;
    esac
}

run_script_action() {
    [ -x "$script" ] || not_installed "$script is not installed"
    case $action in
    start) start_script ;;
    stop) stop_script ;;
    monitor) monitor_script ;;
    validate-all) return 0 ;;
    *) return 3 ;;
    esac
}

# The distribution's functions pass the actions of such a script to systemctl, so it is treated as that unit.
is_redirected_to_systemd() {
    [ -d /run/systemd/system ] && grep -qsE 'lsb/init-functions|init\.d/functions' "$script" &&
        ! grep -q SYSTEMCTL_SKIP_REDIRECT "$script" || return 1
    if [ "$action" = meta-data ]; then read_unit || return 1; else await_unit; fi
    [ "$load_state" != not-found ]
}

cgroup='' type='' remains='' main_status='' result='' collect_mode='' condition_met='' visited=''
consists_of='' part_of='' wants='' requires='' triggers='' triggered_by=''
read_clock
deadline=$((now + ${OCF_RESKEY_CRM_meta_timeout:-100000} / 10))
if [ "$class" = service ]; then
    if [ -d /run/systemd/system ]; then class=systemd; else class=lsb; fi
fi

case $class:$name in
lsb:*) unit=${name%.sh}.service ;;
*.service | *.socket | *.mount | *.automount | *.swap | *.timer | *.path | *.target) unit=$name ;;
*.slice | *.scope | *.device) unit=$name ;;
*) unit=$name.service ;;
esac
if [ "$class" = lsb ] && is_redirected_to_systemd; then class=systemd; fi

if [ "$action" = meta-data ]; then
    print_meta_data
elif [ "$class" = systemd ]; then
    run_unit_action
else
    run_script_action
fi
