#!/bin/sh
# A power switch. The journal gets "fence" if it ends a daemon, and "off" otherwise.
while IFS='=' read -r key value; do
    case $key in action) action=$value ;; plug | port) node=$value ;; esac
done
cd "${0%/*}/.." && . ./site.sh || exit 1
case $action in
    metadata) exit 1 ;;
    off | reboot) if runs "$node"; then power_off "$node" fence; else power_off "$node"; fi ;;
    status) [ ! -e "$node/off" ] || exit 2 ;;
esac
