#!/bin/sh
# The first process of an emulated machine. It touches no disk, and runs the commands that reach port 23.
set -eu
export PATH=/usr/sbin:/usr/bin LVM_SUPPRESS_FD_WARNINGS=1
mount -t proc proc /proc
mount -t sysfs sys /sys
mount -t devtmpfs dev /dev
exec > /dev/ttyS1 2>&1
while read -r module; do insmod "/modules/$module"; done < /modules/order
ip addr add 10.0.2.15/24 dev eth0
for link in lo eth0; do ip link set $link up; done
# No udev runs here, so /dev/misc is a link, and LVM makes its own devices.
ln -s . /dev/misc
cat > /etc/lvm/lvm.conf << END
global { use_lvmlockd = 1 }
devices { obtain_device_list_from_udev = 0 global_filter = ["a|/dev/vdb|", "r|.*|"] }
activation { udev_sync = 0 udev_rules = 0 monitoring = 0 }
END
echo post_join_delay=15 > /etc/dlm/dlm.conf
syslogd -O /dev/ttyS1
dmesg -n 7
socat TCP-LISTEN:23,fork EXEC:/bin/sh,nofork &
until netstat -ltn | grep -q :23; do sleep 1; done
echo booted
wait
