#!/bin/sh
# boot.sh ROOT FOLDER CGROUP NAME: process 1 of a machine of machines.sh. Sets up its file systems as
# systemd's container interface asks, and becomes systemd.
set -eu
[ $$ = 1 ] || { echo 'boot.sh: only machines.sh runs this, in new namespaces' >&2; exit 64; }
root=$1 folder=$2 cgroup=$3 name=$4
cd "$folder/$name"
mount -t overlay -o "lowerdir=$root,upperdir=disk,workdir=work" overlay root
cd root
echo "$name" > etc/hostname
hostname "$name"
mkdir -p shared power
mount --bind "$folder/shared" shared
mount --bind "$cgroup" power
# The kernel is the host's, so its settings are read-only and its devices are absent.
mount -t proc proc proc
for settings in proc/sys proc/sysrq-trigger; do [ ! -e $settings ] || mount --bind -o ro $settings $settings; done
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs dev
cp -a /dev/null /dev/zero /dev/full /dev/random /dev/urandom /dev/tty dev/
mkdir dev/pts
mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
ln -s pts/ptmx dev/ptmx
# By this a node tells a reboot from a restart.
cat /proc/sys/kernel/random/uuid > dev/boot_id
mount --bind dev/boot_id proc/sys/kernel/random/boot_id
# machines.sh plugs the cable in once this process exists.
until ip link set eth0 up 2> /dev/null; do sleep 0.05; done
ip address add "10.78.0.${name#n}/24" dev eth0
pivot_root . mnt
umount --lazy /mnt
exec setpriv --bounding-set=-sys_module,-sys_time,-sys_rawio,-syslog,-audit_control,-audit_read \
    env -i container=ocf /lib/systemd/systemd --unit=multi-user.target
