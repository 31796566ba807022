#!/bin/sh
# The fence agent of 'ocf cluster dev'. A machine takes the file 'on' or 'off' as a request, and deletes it when done.
while IFS='=' read -r name value; do
    case $name in
        action) action=$value ;;
        plug) plug=$value ;;
    esac
done

case $action in
    monitor) exit 0 ;;
    metadata)
        echo '<resource-agent name="fence_dev"><parameters><parameter name="plug"/></parameters><actions>'
        printf '<action name="%s"/>\n' on off status monitor metadata
        echo '</actions></resource-agent>'
        exit 0 ;;
esac

machine=${0%/*}/$plug
[ -f "$machine/cluster.yaml" ] || { echo "there is no machine '$plug'" >&2; exit 1; }
case $action in
    status) [ -d "$machine/run" ] || exit 2 ;;
    on | off)
        : > "$machine/$action"
        while [ -e "$machine/$action" ]; do sleep 0.1; done ;;
    *) echo "there is no action '$action'" >&2; exit 1 ;;
esac
