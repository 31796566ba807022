#!/bin/sh
# The commands with which resource agents talk to their resource manager. One file under several names: it acts by the
# name under which it was called. What all nodes know is in small files beside it, so that a question costs
# milliseconds, and an agent that asks in its monitor needs no node that answers.
#
#   ../node                the name of this node
#   ../members             the names of the configured nodes, one a line
#   ../online              those that are members now
#   ../said                the pipe at which the node listens
#   ../attributes/SCOPE/OWNER/NAME, where a scope is
#       reboot             an attribute that lasts until the node OWNER leaves
#       forever            an attribute that stays
#       utilization        how much of something the node has
#       resource-utilization   how much of something the resource OWNER takes
#       ban                no file: the cluster is to keep the resource NAME off the node OWNER
#       another type       an option of the cluster, in the set OWNER
set -u
command=${0##*/}
home=${0%/*}/..
missing=105

fail() {
    code=$1
    shift
    echo "$command: $*" >&2
    exit "$code"
}

usage() { fail 64 "$*"; }

# A name becomes a file, which must not lead elsewhere.
check_name() {
    case $2 in
        '') usage "$1 is missing" ;;
        .* | */*) usage "$1 '$2' is no plain name" ;;
    esac
}

# Sets "known"; false if there is none. A value of one line needs no further process.
read_value() {
    [ -f "$1" ] || return 1
    { IFS= read -r known && ! IFS= read -r more; } < "$1" || known=$(cat "$1")
}

# Has the node tell the cluster, and waits until all nodes know it. Where no node listens, as under "ocf agent test",
# the file is written here. Writers replace it, so a reader sees the old value or the new one.
change_value() {
    folder=$home/attributes/$scope/$owner
    if read_value "$folder/$name"; then
        if [ "$act" = update ] && [ "$known" = "$value" ]; then return; fi
    elif [ "$act" = delete ]; then
        return
    fi
    if [ ! -p "$home/said" ]; then
        [ "$act" = update ] || exec rm -f "$folder/$name"
        new=$folder/.$name.$$
        mkdir -p "$folder" && printf '%s\n' "$value" > "$new" && mv -f "$new" "$folder/$name" && return
        fail 1 "cannot keep $name in $folder"
    fi
    note=$home/notes/$$
    [ "$act" = delete ] || printf '%s\n' "$value" > "$note"
    mkfifo -m 600 "$note.answer" || fail 1 "cannot listen at $note.answer"
    exec 3<> "$note.answer"
    printf '%s\n' "$$/$delay/$scope/$owner/$name" 1<> "$home/said"
    read -r answer <&3
    rm -f "$note" "$note.answer"
    [ "$answer" = done ] || fail 1 "$name of $owner: $answer"
}

own_node() { read -r own < "$home/node" || fail 1 "this node has no name"; }

# Which node is meant: this one unless another is named. Agents that find no Pacemaker call it by its host name.
find_node() {
    own_node
    if [ -z "$node" ]; then node=$own; return; fi
    check_name 'the node' "$node"
    if [ "$node" != "$own" ] && [ "$node" = "$(uname -n)" ] && ! grep -qxF "$node" "$home/members"; then node=$own; fi
}

# The attribute that says how gladly an instance is promoted. Instances of an anonymous clone have no number.
promotion_of() {
    resource=${1:-${OCF_RESOURCE_INSTANCE:-}}
    [ -n "$resource" ] || usage 'no resource: it is called by an agent, or with --promotion=RESOURCE'
    case ${OCF_RESKEY_CRM_meta_globally_unique:-false} in
        true | 1 | yes | on) ;;
        *) resource=${resource%:*} ;;
    esac
    name=master-$resource kind=status
}

takes_value() {
    case $command$option in
        *-n | *--name | *-v | *--update | *-N | *--node | *-d | *-s | *-U) ;;
        attrd_updater-B | attrd_updater--update-both | attrd_updater--delay | attrd_updater-S) ;;
        crm_resource-[gp] | crm_resource--*-parameter | crm_resource--parameter-value) ;;
        crm_*--attr-value | crm_*--uname | crm_*-l | crm_*--lifetime | crm_*-t | crm_*--type) ;;
        crm_*--set-name | crm_*--default | crm_*-i | crm_*--id | crm_*-r | crm_*--resource) ;;
        *) return 1 ;;
    esac
}

# Options come as "-n x", "-nx", "--name x", "--name=x" and "-Gq".
parse() {
    while [ $# -gt 0 ]; do
        option=$1 given=''
        shift
        case $option in
            --*=*) given=${option#*=} option=${option%%=*} ;;
            -[!-]?*)
                given=${option#-?} option=${option%"$given"}
                if ! takes_value && [ "$option" != -p ]; then
                    set -- "-$given" "$@"
                    given=''
                fi
                ;;
            *)
                if takes_value; then
                    [ $# -gt 0 ] || usage "$option needs a value"
                    given=$1
                    shift
                fi
                ;;
        esac
        obey
    done
}

act=query name='' value='' default='' has_default='' node='' lifetime='' kind='' set='' quiet='' everywhere='' delay=0
resource=''
obey() {
    case $command$option in
        crm_resource-r | crm_resource--resource) resource=${given%:*} ;;
        crm_resource-B | crm_resource--ban) act=ban ;;
        crm_resource-g | crm_resource--get-parameter) act=query name=$given ;;
        crm_resource-p | crm_resource--set-parameter) act=update name=$given ;;
        crm_resource-v | crm_resource--parameter-value) value=$given ;;
        crm_resource-d | crm_resource--delete-parameter) act=delete name=$given ;;
        crm_resource-[NQzV] | crm_resource--node | crm_resource--quiet | crm_resource--utilization) obey_any ;;
        crm_resource*) fail 3 "$option is not known to this cluster; there are --ban and --utilization" ;;
        *) obey_any ;;
    esac
}

obey_any() {
    case $command$option in
        *-n | *--name) name=$given ;;
        *-N | *--node | crm_*-U | crm_*--uname) node=$given ;;
        *-v | *--update | crm_*--attr-value | attrd_updater-U | attrd_updater-B | attrd_updater--update-both)
            act=update value=$given ;;
        *-D | *--delete) act=delete ;;
        crm_*-G | attrd_updater-Q | *--query) act=query ;;
        *-q | crm_*-Q | *--quiet) quiet=1 ;;
        crm_*-l | crm_*--lifetime) lifetime=$given ;;
        crm_*-t | crm_*--type) kind=${kind:-$given} ;;
        crm_*-s | crm_*--set-name) set=$given ;;
        crm_*-d | crm_*--default) default=$given has_default=1 ;;
        crm_*-z | crm_*--utilization) kind=utilization ;;
        crm_*-p | crm_*--promotion | crm_*-r | crm_*--resource) promotion_of "$given" ;;
        attrd_updater-A | attrd_updater--all) everywhere=1 ;;
        attrd_updater-R | attrd_updater--refresh) act=none ;;
        attrd_updater-d | attrd_updater--delay) delay=$given ;;
        # Whether it is written down, and how much is said: nothing here depends on it.
        attrd_updater-[sSp] | attrd_updater--private) ;;
        crm_*-i | crm_*--id | *-V | *--verbose) ;;
        *) usage "there is no option $option" ;;
    esac
}

find_owner() {
    check_name 'the attribute' "$name"
    case $kind in
        '' | nodes | status)
            if [ "$kind" = status ]; then lifetime=reboot; fi
            if [ -n "$kind$lifetime$node" ]; then
                find_node
                case $lifetime in
                    reboot | transient | status) scope=reboot section=status ;;
                    *) scope=forever section=nodes ;;
                esac
                owner=$node
                return
            fi
            kind=crm_config
            ;;
        utilization)
            find_node
            scope=utilization section=nodes owner=$node
            return
            ;;
        crm_config | rsc_defaults | op_defaults | tickets) ;;
        *) usage "there is no type '$kind'" ;;
    esac
    check_name 'the set' "${set:-default}"
    scope=$kind section=$kind owner=${set:-default}
}

tell_attribute() {
    if ! read_value "$home/attributes/$scope/$owner/$name"; then
        [ -n "$has_default" ] || fail "$missing" "there is no $name"
        known=$default
    fi
    if [ -n "$quiet" ]; then printf '%s\n' "$known"; else printf '%s\n' "scope=$section  name=$name value=$known"; fi
}

tell_updater() {
    found=''
    for folder in "$home/attributes/reboot/"*; do
        host=${folder##*/}
        if [ -z "$everywhere" ] && [ "$host" != "$node" ]; then continue; fi
        read_value "$folder/$name" || continue
        found=1
        printf '%s\n' "name=\"$name\" host=\"$host\" value=\"$known\""
    done
    [ -n "$found" ] || fail "$missing" "there is no $name"
}

tell_node() {
    own_node
    case ${1:-} in
        -n | --name) echo "$own" ;;
        -l | --list)
            number=0
            while read -r member; do
                number=$((number + 1))
                echo "$number $member member"
            done < "$home/members"
            ;;
        -i | --cluster-id) grep -nxF "$own" "$home/members" | cut -d : -f 1 ;;
        -p | --partition) tr '\n' ' ' < "$home/online" && echo ;;
        *) fail 3 "'$*' is not known to this cluster; there are --name, --list, --partition and --cluster-id" ;;
    esac
}

# The nodes and the promoted instances, as crm_mon shows them: agents ask which node is there, and where the primary is.
tell_cluster() {
    case " $* " in
        *' --output-as=xml '* | *' -X '*) ;;
        *) fail 3 'this cluster knows the form --output-as=xml only' ;;
    esac
    echo "<pacemaker-result api-version=\"2.25\" request=\"crm_mon\">"
    echo '  <nodes>'
    number=0
    while read -r member; do
        number=$((number + 1)) online=false
        if grep -qxF "$member" "$home/online" 2> /dev/null; then online=true; fi
        echo "    <node name=\"$member\" id=\"$number\" online=\"$online\" type=\"member\"/>"
    done < "$home/members"
    echo '  </nodes>'
    echo '  <resources>'
    for promoted in "$home/attributes/reboot/"*/promoted-*; do
        read_value "$promoted" || continue
        member=${promoted%/*} resource=${promoted##*/promoted-}
        # The agent of Redis follows a primary only if its line has all these.
        echo "    <resource id=\"$resource\" resource_agent=\"$known\" role=\"Promoted\" active=\"true\"" \
            'orphaned="false" blocked="false" managed="true" failed="false">'
        echo "      <node name=\"${member##*/}\"/>"
        echo '    </resource>'
    done
    echo '  </resources>'
    echo '  <status code="0" message="OK"/>'
    echo '</pacemaker-result>'
}

change_or() {
    case $act in
        update | delete) change_value ;;
        query) "$1" ;;
    esac
}

# A replica whose data is newer than the primary's bans itself, and a virtual machine says what it takes.
act_on_resource() {
    check_name 'the resource' "$resource"
    if [ "$act" = ban ]; then
        find_node
        act=update scope=ban owner=$node name=$resource
    else
        [ "$kind" = utilization ] || fail 3 'the parameters of a resource are in the cluster file; there is --utilization'
        check_name 'the attribute' "$name"
        scope=resource-utilization owner=$resource quiet=1
    fi
    change_or tell_attribute
}

case $command in
    crm_resource)
        parse "$@"
        act_on_resource
        ;;
    crm_master | crm_attribute)
        if [ "$command" = crm_master ]; then promotion_of ''; fi
        parse "$@"
        find_owner
        change_or tell_attribute
        ;;
    attrd_updater)
        lifetime=reboot
        parse "$@"
        find_owner
        change_or tell_updater
        ;;
    crm_node) tell_node "$@" ;;
    crm_mon) tell_cluster "$@" ;;
    # Agents ask for the version, and take the host name for that of the node where there is none.
    pacemakerd) echo 'Pacemaker 2.1.5' ;;
    ha_logger)
        if [ "${1:-}" = -t ]; then shift 2; fi
        if command -v logger > /dev/null; then exec logger -t "${HA_LOGTAG:-ocf-agent}" -- "$*"; fi
        ;;
    *) fail 3 'this cluster does not know the command' ;;
esac
