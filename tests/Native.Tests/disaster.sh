#!/bin/sh
# disaster.sh ROOT PACKAGES FOLDER: the life of a cluster, with the commands of docs/start/first-cluster.md,
# docs/operate/upgrade.md, and docs/operate/backup-and-recovery.md with the procedures that it lists. PACKAGES has the
# node in the revisions 1 and 2.
# shellcheck source=machines.sh disable=SC2016
. "${0%/*}/machines.sh"

fetch() { curl --silent --noproxy '*' --max-time 10 http://10.78.0.100/; }
serves() { [ "$(fetch)" = "$1" ]; }
await() { eventually on "$1" ocf query "$2"; }
main_pid() { on "$1" systemctl show --value -p MainPID "$2"; }

# new_machine MACHINE REVISION
new_machine() {
    erase "$1"
    power_on "$1"
    on "$1" sh -ec "apt-get install -y -qq /shared/ocf_*-$2_*.deb > /dev/null; hostname > /var/www/html/index.html"
}

lock_token=0 election_token=0
tokens_grow() {
    lock=$(on "$1" ocf lock run report --wait 180 -- printenv OCF_TOKEN)
    election=$(on "$1" timeout 180 ocf election run backup -- printenv OCF_TOKEN)
    [ "$lock" -gt "$lock_token" ] || fail "the lock's token $lock follows $lock_token"
    [ "$election" -gt "$election_token" ] || fail "the election's token $election follows $election_token"
    lock_token=$lock election_token=$election
}

keeps_state() {
    expect "$1: the application's entry" blue "$(on "$1" ocf state get app/colour)"
    expect "$1: the attribute" 7 "$(on "$1" ocf node attribute rack --node n2)"
    on "$1" ocf why spare | grep disabled
    tokens_grow "$1"
}

echo '== install on three'
for machine in n1 n2 n3; do new_machine $machine 1; done
on n1 ocf cluster init web n1=10.78.0.1 n2=10.78.0.2 n3=10.78.0.3 --start --enable > "$folder/invitations" &
init=$!
eventually grep 'on n3:' "$folder/invitations"
for machine in n2 n3; do on $machine sh -c "$(grep -A 1 "on $machine:" "$folder/invitations" | tail -n 1)"; done
wait $init
await n1 'members == all'
# The machines share their processors with other tests.
on n1 sh -ec 'cd /tmp; ocf config show > next.yaml; echo "timing: {token: 5s}" >> next.yaml; ocf config apply next.yaml'
await n1 'members == all'

echo '== serve an address with nginx'
on n1 ocf fence device add power fence_lab pcmk_host_list=n1,n2,n3
on n1 ocf resource create vip IPaddr2 ip=10.78.0.100 cidr_netmask=24 --group site
on n1 ocf resource create nginx systemd:nginx --group site
on n1 ocf constraint location site prefers n1=200 n2=100
eventually serves n1

echo '== fail over'
power_off n1
eventually serves n2
on n2 ocf fence history | grep n1
power_on n1
eventually serves n1
await n1 'members == all and running(nginx)'

echo '== upgrade without stopping the service'
nginx=$(main_pid n1 nginx)
while [ ! -e "$folder/upgraded" ]; do fetch || echo failed; sleep 0.1; done > "$folder/answers" &
client=$!
for machine in n1 n2 n3; do
    on $machine sh -ec 'ocf node maintenance; apt-get install -y -qq /shared/ocf_*-2_*.deb > /dev/null
        systemctl restart ocf; ocf node unmaintenance'
    expect "$machine runs the new program" /usr/libexec/ocf/ocf \
        "$(on $machine readlink "/proc/$(main_pid $machine ocf)/exe")"
done
touch "$folder/upgraded"
wait $client
expect "n1 has answered all $(wc -l < "$folder/answers") requests" n1 "$(sort -u "$folder/answers")"
expect 'nginx is the same process' "$nginx" "$(main_pid n1 nginx)"

echo '== back up'
on n1 sh -ec 'ocf resource create spare Dummy; ocf resource disable spare; ocf resource ban site n2
    ocf node attribute rack 7 --node n2; ocf state set app/colour blue'
keeps_state n3
on n1 sh -ec 'ocf cluster backup /shared/ocf.backup; cp -p /etc/ocf/cluster.key /shared/'
tokens_grow n1

echo '== lose two nodes, and recover'
# Both at once: a node that is lost alone would be fenced by the other two.
echo 1 | tee "$cgroup/n1/cgroup.kill" > "$cgroup/n2/cgroup.kill"
eventually on n3 sh -c 'ocf status | grep "ocf cluster recover"'
on n3 ocf cluster recover --lost n1,n2
eventually serves n3
keeps_state n3

echo '== grow to three again'
on n3 cp /etc/ocf/cluster.yaml /shared/
for machine in n1 n2; do
    new_machine $machine 2
    on $machine sh -ec 'cp -p /shared/cluster.* /etc/ocf/; systemctl enable --now ocf'
    await n3 "member($machine)"
    on n3 ocf node votes $machine 1
done
eventually serves n1
power_off n3
await n1 'fenced(n3)'
keeps_state n2
on n1 ocf state set app/colour red

echo '== restore onto empty nodes'
for machine in n1 n2 n3; do power_off $machine; done
for machine in n1 n2 n3; do
    new_machine $machine 2
    on $machine sh -ec 'ocf cluster restore /shared/ocf.backup; cp -p /shared/cluster.key /etc/ocf/'
done
for machine in n1 n2 n3; do on $machine systemctl enable --now --no-block ocf; done
eventually serves n1
keeps_state n2
expect 'a stop returns when the daemon has exited' '' "$(on n1 sh -c 'ocf cluster stop --all >&2; pgrep -x ocf')"
for machine in n1 n2 n3; do on $machine systemctl restart --no-block ocf; done
await n1 'members == all and running(nginx)'
eventually serves n1
power_off n1
eventually serves n3 # The score is for n2, which is still banned.
echo 'ok: the restored cluster fails over'
