# Pacemaker over Corosync in the place of Ocf, for failovers.sh: the same machines, agents, power switch and token.

daemon=corosync

start_stack() {
    # A daemon that panics must not reach the kernel of the host.
    if [ -e /proc/sysrq-trigger ]; then mount --bind /dev/null /proc/sysrq-trigger; fi
    for place in /dev/shm /var/log /var/lib/corosync /var/lib/pacemaker; do mount -t tmpfs tmpfs $place; done
    mount --bind "$folder/corosync" /etc/corosync
    mount --bind "$folder/fence/fence_lab" /usr/sbin/fence_dummy
    mount --bind "$agents/resource.d/lab" /usr/lib/ocf/resource.d/pacemaker
    touch /run/without-tokens
    install -d -o hacluster -g haclient /var/log/pacemaker /var/lib/pacemaker/cib /var/lib/pacemaker/pengine
    install -o hacluster -g haclient -m 600 "$folder/cib.xml" /var/lib/pacemaker/cib
    corosync -f &
    until corosync-cmapctl > /dev/null 2>&1; do sleep 0.1; done
    pacemakerd &
}

is_settled() {
    sleep 0.5
    read -r _ first < "$folder/$1/power" && timeout 30 nsenter --all --target "$first" sh -c \
        '[ "$(crm_mon --output-as xml | grep -c "<node .* online=.true")" = 3 ] && crm_resource --wait --timeout 10'
}

# pairs SET ID NAME=VALUE...
pairs() {
    echo "<$1 id='$2-pairs'>"
    for pair in "${@:3}"; do echo "<nvpair id='$2-${pair%%=*}' name='${pair%%=*}' value='${pair#*=}'/>"; done
    echo "</$1>"
}

# primitive ID PROVIDER AGENT MONITOR NAME=VALUE...
primitive() {
    echo "<primitive id='$1' class='ocf' provider='$2' type='$3'>$(pairs instance_attributes "$1" "${@:5}")"
    echo "<operations><op id='$1-monitor' name='monitor' interval='$4'/></operations></primitive>"
}

write_pacemaker() {
    mkdir "$folder/corosync"
    head -c 256 /dev/urandom > "$folder/corosync/authkey"
    tr ';' '\n' > "$folder/corosync/corosync.conf" << END
totem {;version: 2;cluster_name: failovers;token: 1000;token_coefficient: 0;crypto_cipher: aes256;crypto_hash: sha256;}
logging {;to_stderr: yes;to_syslog: no;}
quorum {;provider: corosync_votequorum;}
nodelist {;$(for node in 1 2 3; do echo "node {;name: n$node;nodeid: $node;ring0_addr: 10.78.0.$node;}"; done);}
END
    # Pacemaker cannot watch a process, so the database has a monitor each second. The load of the host is not that of
    # a machine, and must not slow Pacemaker down.
    cat > "$folder/cib.xml" << END
<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config>$(pairs cluster_property_set options stonith-action=off load-threshold=10000%)</crm_config><nodes/>
<resources><primitive id="power" class="stonith" type="fence_dummy">
$(pairs instance_attributes power 'pcmk_host_list=n1 n2 n3' pcmk_host_argument=plug)</primitive>
<group id="service">
$(primitive files heartbeat Filesystem 10s "device=$folder/disk" directory=/run/shared fstype=ext4 options=loop)
$(primitive witness pacemaker witness 10s "log=$folder/witness")
$(primitive db heartbeat redis 1s "config=$folder/redis.conf" rundir=/run/redis)
$(primitive address heartbeat IPaddr2 10s "ip=$address" cidr_netmask=24 nic=eth0)
</group></resources><constraints/>
<rsc_defaults>$(pairs meta_attributes defaults resource-stickiness=100 failure-timeout=10s)</rsc_defaults></configuration><status/></cib>
END
}
