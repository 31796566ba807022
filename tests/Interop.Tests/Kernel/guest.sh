#!/bin/sh
# guest.sh PREFIX FOLDER MODULES NAME NUMBER: prepares an emulated machine, and runs the commands that reach port 23.
set -eu
export PATH="$1/bin:/usr/sbin:/usr/bin:/sbin:/bin"
folder=$2 modules=$3
while read -r module; do busybox insmod "$modules/$module" 2> /dev/null || :; done < "$modules/order"
busybox sh -ec "
    hostname $4
    ip addr add 10.0.2.15/24 dev eth0
    ip addr add 10.0.0.$5/24 dev eth1
    for link in eth0 eth1; do ip link set \$link up; done
    mkdir -p /run/etc /run/work /run/lock /run/lvm /run/ocf /run/resource-agents /var/lib/ocf
    mount -t overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work overlay /etc
    for each in /mnt /var/log; do mount -t tmpfs tmpfs \$each; done
    mount -t ext4 /dev/vda /var/lib/ocf
    mkdir -p /etc/dlm
    cp -n $folder/cluster.yaml $folder/cluster.key /var/lib/ocf/
    ln -s . /dev/misc
    syslogd -O /dev/console
    dmesg -n 7"
# No udev runs here, so /dev/misc is a link, and LVM makes its own devices.
cat > /etc/lvm/lvm.conf << END
global { use_lvmlockd = 1 }
devices { obtain_device_list_from_udev = 0 global_filter = ["a|/dev/vdb|", "r|.*|"] }
activation { udev_sync = 0 udev_rules = 0 monitoring = 0 }
END
echo post_join_delay=15 > /etc/dlm/dlm.conf
exec socat -d -d -lf /dev/console -t 86400 TCP-LISTEN:23,fork EXEC:/bin/sh,nofork
