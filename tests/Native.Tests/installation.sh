#!/bin/sh
# installation.sh ROOT PACKAGES FOLDER: follows docs/start/install.md on machines without .NET. n1 and n2 get the .deb
# and n3 the tarball. PACKAGES has the node in the revisions 1 and 2, and the testbed in revision 1.
# shellcheck source=machines.sh disable=SC2016
. "${0%/*}/machines.sh"

apt_install() { on "$1" sh -c "apt-get install -y -qq $2"; }
main_pid() { on "$1" systemctl show --value -p MainPID "$2"; }
serves() { [ "$(on n3 curl --silent --max-time 2 http://10.78.0.100/)" = "$1" ]; }
await() { on n3 ocf wait "$1" --timeout 180; }

for machine in n1 n2 n3; do power_on $machine; done
expect 'the machines have no .NET' '' "$(on n1 find / -xdev -name dotnet -o -name libcoreclr.so)"
apt_install n1 '/shared/ocf_*-1_*.deb'
apt_install n2 '/shared/ocf_*-1_*.deb /shared/ocf-testbed_*-1_*.deb'
on n3 sh -ec 'for each in /shared/ocf-*.tar.gz; do tar -xf $each -C /usr/local --strip-components=1; done
    systemd-sysusers; systemctl daemon-reload; mkdir -p /etc/ocf'
on n1 ocf node keygen /shared/cluster.key
cat > "$folder/shared/cluster.yaml" << END
name: web
key-file: cluster.key
nodes: {n1: {address: 10.78.0.1}, n2: {address: 10.78.0.2}, n3: {address: 10.78.0.3}}
timing: {token: 10s}
access: {administer: haclient, read: ocf-monitor}
fencing: [{id: power, agent: fence_lab, targets: all}]
resources:
  - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.78.0.100, cidr_netmask: 24}, prefer: {n1: 200, n2: 100}}
  - {id: nginx, agent: "systemd:nginx", prefer: {n1: 200, n2: 100}}
END
for machine in n1 n2 n3; do
    expect "$machine: the unit is off" 'disabled inactive' \
        "$(on $machine systemctl is-enabled ocf) $(on $machine systemctl is-active ocf)"
    on $machine sh -ec 'cp -p /shared/cluster.* /etc/ocf/; hostname > /var/www/html/index.html; systemctl enable ocf'
done
for machine in n2 n3; do
    expect "$machine: the unit is valid" '' "$(on $machine systemd-analyze verify ocf.service 2>&1)"
    expect "$machine: bash completes" resource "$(on $machine bash -c '. /usr/share/bash-completion/bash_completion
        __load_completion ocf; COMP_WORDS=(ocf resou) COMP_LINE="ocf resou" COMP_POINT=9; _ocf; echo $COMPREPLY')"
    expect "$machine: a rehearsal finds that one fence device is too few" 1 \
        "$(on $machine ocf rehearse /etc/ocf/cluster.yaml --seeds 1..1 --results /srv/rehearsal >&2 || echo $?)"
    on $machine test -s /srv/rehearsal/index.html
done

on n2 systemctl enable --now ocf-arbiter
expect 'the arbiter is unprivileged' 'CapEff:0000000000000000' \
    "$(on n2 grep CapEff "/proc/$(main_pid n2 ocf-arbiter)/status" | tr -d '\t')"
on n2 sh -c "$(on n1 ocf arbiter request)"

for machine in n1 n2 n3; do on $machine systemctl start --no-block ocf; done
eventually serves n1
await 'running(vip) and running(nginx)'
on n1 setpriv --reuid nobody --regid haclient --clear-groups ocf status
for machine in n2 n3; do
    on $machine systemctl enable --now ocf-monitor
    eventually on $machine curl --fail http://127.0.0.1:9664/health
    expect "$machine: the monitor is unprivileged" ocf-monitor \
        "$(on $machine stat -c %U "/proc/$(main_pid $machine ocf-monitor)")"
done

node=$(main_pid n1 ocf) nginx=$(main_pid n1 nginx)
apt_install n1 '/shared/ocf_*-2_*.deb' > "$folder/upgrade"
expect 'an upgrade restarts nothing' "$node $nginx" "$(main_pid n1 ocf) $(main_pid n1 nginx)"
on n1 sh -c "$(grep 'systemctl restart' "$folder/upgrade" | tr -d '\r')"
await 'running(vip) and running(nginx)'
expect 'its advice starts the new program' /usr/libexec/ocf/ocf "$(on n1 readlink "/proc/$(main_pid n1 ocf)/exe")"
expect 'and keeps the service' "$nginx" "$(main_pid n1 nginx)"

on n1 systemctl poweroff || : # The shutdown may end the command before it has its answer.
eventually serves n2
eventually is_off n1
await 'members(n3) == [n2, n3] and stable'
on n3 ocf query 'not fenced(n1) and failcount(nginx) == 0'
echo 'ok: a shutdown hands the service over without fencing'
power_on n1
eventually serves n1

on n1 systemctl kill --kill-whom main --signal STOP ocf
eventually serves n2
is_off n1 || fail 'the service has moved, and the frozen node is not fenced'
echo 'ok: a frozen node is fenced, and the service fails over'

on n2 apt-get purge -y -qq ocf ocf-testbed
expect 'a removal stops the node and its resources' '' "$(on n2 pgrep -x 'ocf|ocf-monitor|nginx')"
expect 'a purge leaves no unit behind' '' "$(on n2 find /etc/systemd /run/systemd/system -name '*ocf*')"
on n2 ls /etc/ocf/cluster.key /var/lib/ocf/web/n2/journal
