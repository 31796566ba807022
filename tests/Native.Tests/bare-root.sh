#!/bin/sh
# bare-root.sh ROOT [PACKAGE,...]: makes a minimal Debian without .NET and Ocf, unless ROOT exists. Its machines have no
# network beyond each other, so it includes the agents and services that the tests manage. MIRROR overrides Debian's.
set -eu
[ ! -e "$1" ] || exit 0
mkdir -p "$(dirname -- "$1")"
new=$(mktemp -d "$1.XXXXXX")
trap 'rm -rf --one-file-system "$new"' EXIT
chmod 755 "$new"
# The namespaces end with debootstrap, and with them its mounts and whatever a package has started.
unshare --mount --pid --fork --kill-child --mount-proc debootstrap --variant=minbase \
    "--include=systemd,systemd-sysv,dbus,iproute2,procps,resource-agents,nginx,curl,man-db,bash-completion${2:+,$2}" \
    bookworm "$new" ${MIRROR:+"$MIRROR"}
# The cluster decides where nginx runs, and no timer may start a job during a test.
rm -f "$new"/etc/systemd/system/*.wants/* "$new"/var/cache/apt/archives/*.deb "$new/var/lib/man-db/auto-update"
: > "$new/etc/resolv.conf"
: > "$new/etc/apt/sources.list"
mv "$new" "$1"
