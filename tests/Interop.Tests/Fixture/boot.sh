#!/bin/sh
# boot.sh FOLDER NUMBER: process 1 of a machine. When it ends, the kernel kills the machine's other processes.
set -eu
[ $$ = 1 ]
folder=$1 number=$2 name=n$2
disk=$folder/disks/$name switch=$folder/power/$name

for path in /run /dev/shm; do mount -t tmpfs tmpfs $path; done
chmod 755 /run
mkdir -m 1777 /run/lock
mkdir /run/resource-agents
for path in /etc /usr/sbin /var/lib /var/log; do
    mkdir -p "$disk/upper$path" "$disk/work$path"
    mount -t overlay -o "lowerdir=$path,upperdir=$disk/upper$path,workdir=$disk/work$path,index=off" overlay $path
done
# The host may have a cluster of its own. Of that a machine gets only the empty directories.
for path in /etc/ocf /etc/corosync /var/lib/ocf /var/lib/corosync /var/lib/pacemaker; do
    mkdir -p $path "$disk$path"
    (cd $path && find . -type d | tar -c --no-recursion -T -) | tar -x -C "$disk$path"
    mount --bind "$disk$path" $path
done
# A daemon that panics must not reset the host.
for path in /proc/sysrq-trigger /dev/watchdog*; do [ ! -e "$path" ] || mount --bind /dev/null "$path"; done
install "${0%/*}/fence_machine" /usr/sbin/
ln -s "$folder/power" /run/power
cp --remove-destination "$folder/hosts" /etc/hosts
hostname "$name"

# Descriptor 4 is the network namespace of the bridge.
ip link add eth0 address "02:00:00:00:00:0$number" type veth peer name "$name" netns /proc/1/fd/4
nsenter --net=/proc/1/fd/4 ip link set "$name" master whole up
ip address add "10.78.0.$number/24" dev eth0
ip link set eth0 up
ip link set lo up

# A line in the switch cuts the power, as does the end of the input, which comes at the latest with that of the tests.
[ -p "$switch" ] || mkfifo "$switch"
exec 5<> "$switch" 6<&0
{ cat <&6; echo; } >&5 &
echo up
head -n 1 <&5
# First, so that the others hear nothing of the dying processes.
ip link delete eth0
