# Debian's agents as resources of one cluster, for agents.sh. "effect" is true on a machine where the resource really
# runs, and "leads" where it is promoted; neither asks the agent. A resource with "leads" is a promotable clone.
# The effect of a resource with "lasts" outlives its stop.

address=10.78.0.100
bin=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)

has_address() { ip -o address show dev eth0 | grep -qF " $1/"; }

serves() { exec 3<> "/dev/tcp/$1/$2" && printf 'GET /page HTTP/1.0\r\n\r\n' >&3 && grep -q shared-page <&3; }


# What the node knows of itself.
says() { tool "$HOSTNAME" crm_attribute -n "$1" "${3:---lifetime=reboot}" -Gq 2> /dev/null | grep -qxE "$2"; }

postgres() { timeout 20 psql -h /run/postgresql -U postgres -XqAtc "$1"; }

maria() { timeout 20 mariadb --no-defaults -S /run/mysqld/mysqld.sock -BNe "$1"; }

resource postgres heartbeat:pgsql "pgctl=$bin/pg_ctl" pgdata=/run/node/postgres tmpdir=/run/node/tmp
    replicated rep_mode=sync 'node_list=n1 n2' master_ip=10.78.0.1 repuser=postgres restore_command=false \
        xlog_check_count=1
    effect 'postgres "select 1"'
    leads '[ "$(postgres "select pg_is_in_recovery()")" = f ]'
resource maria heartbeat:mysql config=/run/node/my.cnf datadir=/run/node/maria log=/run/mysqld/log
    replicated replication_user=copier replication_passwd=copier
    effect 'maria "select 1"'
    leads '[ "$(maria "select @@read_only")" = 0 ]'
resource redis heartbeat:redis config=/run/node/redis.conf rundir=/run/redis
    effect 'redis-cli ping | grep -q PONG'
    leads 'redis-cli role | grep -qx master'
resource stateful heartbeat:Stateful state=/run/stateful
    effect '[ -e /run/stateful ]'
    leads 'grep -qx master /run/stateful'
resource stateful2 pacemaker:Stateful state=/run/stateful2
    effect '[ -e /run/stateful2 ]'
    leads 'grep -qx Promoted /run/stateful2'

resource address heartbeat:IPaddr2 ip=$address cidr_netmask=24 nic=eth0
    effect 'has_address $address'
resource address6 heartbeat:IPv6addr ipv6addr=fd78::100 cidr_netmask=64 nic=eth0
    effect 'has_address fd78::100'
resource old-address heartbeat:IPaddr ip=10.78.0.101 cidr_netmask=24 nic=eth0
    effect 'has_address 10.78.0.101'
resource source heartbeat:IPsrcaddr ipaddress=10.79.0.2 cidr_netmask=24
    effect 'ip route get 192.0.2.1 | grep -q "src 10.79.0.2 "'
resource route heartbeat:Route destination=198.51.100.0/24 device=eth0
    effect 'ip route get 198.51.100.1 | grep -q eth0'
resource arp heartbeat:SendArp ip=10.79.0.102 nic=eth1
    effect 'ip neighbour show dev eth2 | grep -q "^10.79.0.102 lladdr"'
    lasts
resource macvlan heartbeat:iface-macvlan device=eth0 name=service0
    effect 'ip link show service0'
resource block heartbeat:portblock protocol=tcp portno=7 action=block
    effect 'iptables -S INPUT | grep -q "dports 7 .*DROP"'
    # With the iptables of Debian 12 its stop succeeds and leaves the rule, also without a cluster.
    lasts

resource files heartbeat:Filesystem "device=$folder/disk" directory=/run/shared fstype=ext4 options=loop
    effect 'grep -q shared-page /run/shared/page'
resource nginx heartbeat:nginx configfile=/run/node/nginx.conf port=8081
    after files
    effect 'serves 127.0.0.1 8081'
resource apache heartbeat:apache configfile=/run/node/apache.conf httpd=/usr/sbin/apache2 \
    statusurl=http://127.0.0.1:8082/ok.html
    after files
    effect 'serves 127.0.0.1 8082'
resource rsync heartbeat:rsyncd conffile=/run/node/rsync.conf binpath=/usr/bin/rsync
    effect 'rsync rsync://127.0.0.1:8873/ | grep -q shared'
resource link heartbeat:symlink link=/run/link target=/etc/hosts
    effect '[ -L /run/link ]'
resource program heartbeat:anything binfile=/bin/sleep cmdline_options=86399
    effect 'pgrep -xf "/bin/sleep 86399"'

resource attribute pacemaker:attribute name=serves
    effect 'says serves 1'
resource ping pacemaker:ping host_list=10.78.0.250 attempts=1 dampen=0
    effect 'says pingd 1'
resource ethernet heartbeat:ethmonitor interface=eth0 link_status_only=true
    effect 'says ethmonitor-eth0 1'
resource speed pacemaker:ifspeed iface=eth0 dampen=0
    effect 'says ifspeed "[1-9][0-9]*"'
resource storage heartbeat:storage-mon drives=/run/disk
    effect 'says "#health-storage" green'
    lasts
resource system heartbeat:SysInfo
    effect 'says arch "$(uname -m)"'
    lasts
resource utilization heartbeat:NodeUtilization utilization_hv_memory=false
    effect 'says host_memory "[0-9]+" --utilization'
    lasts

resource dummy heartbeat:Dummy state=/run/dummy
    effect '[ -e /run/dummy ]'
resource dummy2 pacemaker:Dummy state=/run/dummy2
    effect '[ -e /run/dummy2 ]'
resource python heartbeat:dummypy state=/run/python
    effect '[ -e /run/python ]'
resource delay heartbeat:Delay startdelay=0 stopdelay=0 mondelay=0
    effect '[ -e /run/resource-agents/Delay_delay ]'
