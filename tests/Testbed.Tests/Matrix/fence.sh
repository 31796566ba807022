#!/bin/sh
# The fence agent of stacks.sh, for both stacks. A node that is switched off stays off.
while IFS='=' read -r key value; do
    case $key in action) action=$value ;; plug | port) node=$value ;; run) run=$value ;; esac
done
case $action in
    metadata)
        echo '<resource-agent name="fence_dummy"><parameters><parameter name="plug"/><parameter name="run"/>'
        echo '</parameters><actions><action name="off"/><action name="status"/></actions></resource-agent>'
        ;;
    off)
        touch "$run/$node/fenced"
        echo off 1<> "$run/$node/switch"
        until [ -e "$run/$node/off" ]; do sleep 0.02; done
        ;;
    status) [ ! -e "$run/$node/off" ] || exit 2 ;;
esac
