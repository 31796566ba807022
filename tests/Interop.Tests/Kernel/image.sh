#!/bin/sh
# image.sh PREFIX FOLDER WRITER: makes FOLDER/initrd, the root of the emulated machines. It has Ocf from PREFIX, the
# programs and agents of this machine, and FOLDER's cluster files.
set -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
mkdir "$2/root" && cd "$2/root"
mkdir -p dev proc sys tmp root mnt/data etc/lvm etc/dlm etc/ocf run/lock run/lvm run/ocf run/resource-agents \
    var/log var/lib/ocf
for each in bin sbin lib lib64; do mkdir -p usr/$each && ln -s usr/$each .; done
ln -s /run var/run
ln -s /proc/mounts etc/mtab
echo root:x:0:0::/root:/bin/sh > etc/passwd
echo root:x:0: > etc/group
cp "$here/init.sh" init
cp -R "$here/../../../artifacts/guest/cluster" modules
cp "$2"/*.yaml "$2/cluster.key" etc/ocf/
cp "$here/fence_emulated" usr/sbin/
cp "$3" usr/bin/writer
(cd "$1" && cp -a --parents bin/ocf libexec/ocf/ocf lib/libocf.so.1 lib/ocf "$2/root/usr/")
(cd /usr/lib/ocf && cp -RL --parents lib/heartbeat resource.d/heartbeat/.ocf-* resource.d/pacemaker/controld \
    resource.d/heartbeat/lvmlockd resource.d/heartbeat/LVM-activate resource.d/heartbeat/Filesystem \
    "$2/root/usr/lib/ocf/")
for each in dlm_controld dlm_tool dlm_stonith lvm lvmlockd lvmlockctl dmsetup mkfs.gfs2 fsck.gfs2 fsck blockdev; do
    cp "$(command -v $each)" usr/sbin/
done
for each in lvmconfig lvs lvchange lvcreate vgs vgchange vgcreate pvscan; do ln -s lvm usr/sbin/$each; done
for each in busybox sh bash socat mount umount killall fuser pgrep ps setsid nice flock; do
    cp "$(command -v $each)" usr/bin/
done
# The programs load OpenSSL and libgcc by name, which ldd does not show.
ldd usr/sbin/* usr/bin/* usr/lib/ocf/*.so 2> /dev/null | grep -o '[[:space:]]/[^ ]*' | sort -u |
    while read -r library; do install -D "$library" ".$library"; done
for each in libssl.so.3 libcrypto.so.3 libgcc_s.so.1; do cp /lib/x86_64-linux-gnu/$each lib/x86_64-linux-gnu/; done
for each in $(busybox --list); do [ -e "usr/bin/$each" ] || ln -s busybox "usr/bin/$each"; done
find . | cpio -o -H newc --quiet > ../initrd
