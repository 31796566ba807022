# shellcheck shell=sh
# Debian machines n1 to n9, each with its own systemd, disk and namespaces, at 10.78.0.1 to 10.78.0.9 of a private
# network. A script beside this file begins by reading it, and takes the arguments ROOT PACKAGES FOLDER:
#
#   ROOT      made by bare-root.sh, and never changed: the disk of a machine is an overlay on it
#   PACKAGES  made by ./package; the machines have a copy in /shared
#   FOLDER    an empty folder for the disks; FOLDER/shared is /shared of every machine
set -eu
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
# When the script ends, the kernel ends all machines and removes their mounts and links.
[ $$ = 1 ] || exec unshare --net --pid --mount --fork --kill-child --mount-proc "$0" "$@"
here=$(dirname -- "$(realpath -- "$0")") root=$(realpath -- "$1") folder=$(realpath -- "$3")

fail() {
    echo "FAILED: $*"
    exit 1
}

# expect WHAT WANTED FOUND
expect() {
    [ "$3" = "$2" ] || fail "$1: expected '$2', found '$3'"
    echo "ok: $1"
}

# eventually COMMAND...: waits for a condition, for at least three minutes.
eventually() {
    for _ in $(seq 360); do
        if "$@" > /dev/null 2>&1; then return; fi
        sleep 0.5
    done
    "$@" || fail "timed out: $*"
}

# on MACHINE COMMAND...: as root there, with the standard streams of the caller.
on() (
    read -r init < "$folder/$1/init"
    shift
    exec nsenter --target "$init" --all env -i "PATH=$PATH" HOME=/root DEBIAN_FRONTEND=noninteractive "$@"
)

is_off() { ! grep -qs 'populated 1' "$cgroup/$1/cgroup.events"; }

# The disk is the one from before, unless `erase` was called.
power_on() {
    power_off "$1"
    mkdir -p "$cgroup/$1" "$folder/$1/disk" "$folder/$1/work" "$folder/$1/root"
    install -D "$here/fence_lab" "$folder/$1/disk/usr/sbin/fence_lab"
    # shellcheck disable=SC2016
    setsid sh -c 'echo $$ > "$0/cgroup.procs" && exec "$@"' "$cgroup/$1" \
        unshare --net --pid --mount --uts --ipc --cgroup --fork --kill-child \
        "$here/boot.sh" "$root" "$folder" "$cgroup" "$1" < /dev/null &
    eventually pgrep -P $!
    pgrep -P $! > "$folder/$1/init"
    # systemd can enable controllers only in a group without processes of its own.
    echo $! > "$cgroup/../cgroup.procs"
    ip link add "$1" type veth peer name eth0 address "02:00:00:00:00:0${1#n}" netns "$(cat "$folder/$1/init")"
    ip link set "$1" master lab up
    eventually pgrep -x -P $! systemd
    eventually on "$1" systemctl is-active multi-user.target
}

power_off() {
    [ -d "$cgroup/$1" ] || return 0
    echo 1 > "$cgroup/$1/cgroup.kill"
    eventually is_off "$1"
    find "$cgroup/$1" -depth -type d -exec rmdir {} +
    ip link delete "$1" 2> /dev/null || :
}

erase() {
    power_off "$1"
    rm -rf "${folder:?}/$1"
}

finish() {
    code=$?
    for each in "$folder"/n?; do
        each=${each##*/}
        [ $code = 0 ] || is_off "$each" || on "$each" journalctl --no-pager --lines 60 --unit ocf || :
        power_off "$each"
    done
    rmdir "$cgroup"
}

cgroup=$(mktemp -d "$(findmnt -nfo TARGET -t cgroup2)$(sed -n 's/^0:://p' /proc/self/cgroup)/ocf-machines-XXXXXX")
trap finish EXIT
trap 'exit 130' INT TERM
cp -R "$2/." "$folder/shared"
chmod 755 "$folder/shared"
ip link set lo up
ip link add lab address 02:00:00:00:00:fa type bridge
ip link set lab up
ip address add 10.78.0.250/24 dev lab
