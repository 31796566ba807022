# The agent that runs for each resource in a comparison of stacks. It is a part of the witness, which calls "serve".
# Its state files are those of Debian's Stateful. Unlike that, it has every action, and each node has its own promotion
# score, so that no stack has a tie to break.

case $action in
    validate-all) exit 0 ;;
    meta-data)
        echo '<?xml version="1.0"?><resource-agent name="Recorder"><version>1.1</version><parameters>'
        printf '<parameter name="%s" reloadable="%s"><content type="string"/></parameter>\n' \
            state 0 scores 0 reloadable 1
        echo '</parameters><actions>'
        printf '<action name="%s" timeout="5s"/>\n' \
            start stop monitor promote demote notify reload-agent migrate_to migrate_from meta-data
        echo '</actions></resource-agent>'
        exit 0
        ;;
    reload-agent) action=reload ;;
esac

call=$action state=$OCF_RESKEY_state
[ "$action.${OCF_RESKEY_CRM_meta_interval:-0}" != monitor.0 ] || call=probe
export -p > /run/call.$$
echo "$node $resource $call $$ begins" >> "$calls"
trap 'echo "$node $resource $call $$ $?" >> "$calls"' EXIT

set_score() {
    score=${OCF_RESKEY_scores#*,"$node":}
    [ -z "$score" ] || crm_attribute --promotion -v "${score%%,*}"
}

serve() {
    case $call in promote | demote | monitor | probe) [ -e "$state" ] || return 7 ;; esac
    # The score comes first, so that the coordinator has it when the action ends.
    case $call in
        start | migrate_from | probe) set_score ;;
        stop | migrate_to) [ -z "$OCF_RESKEY_scores" ] || crm_attribute --promotion -D ;;
    esac
    # Actions that a stack does not order must overlap, or they would seem ordered.
    case $action in monitor | notify) ;; *) sleep 0.25 ;; esac
    case $call in
        start | migrate_from) [ -e "$state" ] || echo slave > "$state" ;;
        stop | migrate_to) rm -f "$state" ;;
        promote) echo master > "$state" ;;
        demote) echo slave > "$state" ;;
        monitor | probe)
            read -r role < "$state" || return 7
            [ "$role" != master ] || return 8
            ;;
    esac
    return 0
}
