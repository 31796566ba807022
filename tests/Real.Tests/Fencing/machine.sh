#!/bin/sh
# machine.sh FOLDER SCRIPT [ARGUMENT...]: runs a script in a virtual machine with a kernel and a watchdog of its own.
# Its root is that of this machine, read-only. FOLDER gets its console, and in 'events' what became of it. NICS has
# the options of its network cards, and LIFE_SECONDS the most that it runs. With OWN_CLOCK=1 its clock counts
# instructions while it works, so a busy host does not make its timeouts expire.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
kernel=$here/../../../artifacts/guest
folder=$1
shift
echo "$*" > "$folder/command"

# Copies modules with all that they need to a folder, whose file 'order' says in which order they are loaded.
take_modules() {
    to=$1
    shift
    for module; do modprobe -d "$new" -S "$version" --show-depends "$module"; done |
        awk '/^insmod/ && !seen[$2]++ { print $2 }' | while read -r file; do
        cp "$file" "$to/"
        basename "$file"
    done > "$to/order"
}

if [ ! -e "$kernel/vmlinuz" ] || [ ! -e "$kernel/cluster" ] || [ "$0" -nt "$kernel/initrd" ]; then
    new=$(mktemp -d)
    cd "$new"
    # The package itself is empty, and names that of the newest kernel.
    apt-cache depends linux-image-amd64 | awk '/Depends: linux-image/ { print $2; exit }' > package
    apt-get download -qq -o APT::Sandbox::User=root "$(cat package)" > /dev/null
    dpkg -x ./*.deb .
    version=$(ls lib/modules)
    depmod -b . "$version"
    mkdir -p root/bin root/modules root/host root/proc root/sys root/dev storage cluster
    cp /bin/busybox root/bin/
    take_modules root/modules virtio_pci 9pnet_virtio 9p virtio_net i6300esb brd
    take_modules storage crc32c_generic target_core_file iscsi_target_mod iscsi_tcp sd_mod
    take_modules cluster crc32c_generic virtio_pci virtio_net virtio_blk ext4 dm_mod gfs2
    cp "$here/init.sh" root/init
    (cd root && find . | cpio -o -H newc --quiet | gzip -1) > initrd
    mkdir -p "$kernel"
    rm -rf "$kernel/storage" "$kernel/cluster"
    mv initrd storage cluster "$kernel/"
    mv "boot/vmlinuz-$version" "$kernel/vmlinuz"
    cd / && rm -rf "$new"
fi
[ $# -gt 0 ] || exit 0

echo '{"execute": "qmp_capabilities"}' | timeout "${LIFE_SECONDS:-3000}" \
    qemu-system-x86_64 -accel tcg -cpu max -m 768 -no-reboot -pidfile "$folder/pid" ${NICS:--nic none} \
    ${OWN_CLOCK:+-icount shift=1} \
    -display none -serial "file:$folder/console" -qmp stdio -device i6300esb -action watchdog=reset \
    -virtfs "local,path=/,mount_tag=host,security_model=none,readonly=on,multidevs=remap" \
    -kernel "$kernel/vmlinuz" -initrd "$kernel/initrd" -append "console=ttyS0 quiet panic=1 ocf=$folder/command" \
    > "$folder/events"
