#!/bin/sh
# ansible-upgrade.sh ROOT PACKAGES FOLDER RELEASE DOTNET: the play upgrades a cluster of 0.2.0 while a client uses its
# service.
# shellcheck source=upgrades.sh disable=SC2016
. "${0%/*}/upgrades.sh"

services() { echo "$(main_pid n1 nginx) $(main_pid n2 second) $(main_pid n3 third)"; }

cluster_file 1 2 3
cat >> web.yaml << END
  - {id: second, agent: "systemd:second", prefer: {n2: 200}}
  - {id: third, agent: "systemd:third", prefer: {n3: 200}}
END
for machine in n1 n2 n3; do
    old_machine $machine
    on $machine sh -ec 'for unit in second third; do
            printf "[Service]\nExecStart=sleep infinity\n" > /etc/systemd/system/$unit.service
        done'
done
for machine in n1 n2 n3; do on $machine systemctl enable --now --no-block ocf; done
on n1 ocf wait 'level(n1) == 3 and owner(vip) == n1 and owner(nginx) == n1 and owner(third) == n3' --timeout 300
on n1 ocf wait 'owner(second) == n2' --timeout 300
eventually serves n1
before=$(services)
while [ ! -e upgraded ]; do fetch || echo failed; sleep 0.5; done > answers &
client=$!

changes 'check mode foresees the upgrade' 'n1 n2 n3' upgrade --check
expect 'and installs nothing' 'ocf 0.2.0-1' "$(on n1 dpkg-query --show ocf | xargs)"

on n1 ocf node votes n3 2
refuses 'the others would lose quorum' upgrade -e ocf_timeout=1
on n1 ocf node votes n3 1
expect 'a refusal restarts nothing' '0.2.0 0.2.0 0.2.0' "$(versions)"

on n1 ocf node maintenance n3
on n2 sh -c 'printf "[Service]\nExecStartPre=false\nRestart=no\n" > /etc/systemd/system/ocf.service.d/broken.conf'
refuses 'The node stays under maintenance' upgrade
expect 'the play ends at a node that does not start' 'online detached maintenance' "$(states)"
refuses 'because n2 is detached' upgrade --limit n3 -e ocf_timeout=1
on n2 sh -ec 'rm /etc/systemd/system/ocf.service.d/broken.conf; systemctl daemon-reload'
changes 'the next run goes on from there' 'n2 n3' upgrade
expect "an operator's maintenance stays" 'online online maintenance' "$(states)"
on n1 ocf node unmaintenance n3

expect 'all nodes run the new program' "$new $new $new" "$(versions)"
on n1 ocf wait 'level(n1) > 3 and stable' --timeout 300
changes 'a second upgrade changes nothing' '' upgrade
changes 'the role takes the cluster over as it is' '' site -e '{"ocf_package_files": []}'

on n1 ocf property set maintenance-mode=true
on n1 sh -ec 'cp /usr/libexec/ocf/ocf /usr/libexec/ocf/new; mv /usr/libexec/ocf/new /usr/libexec/ocf/ocf'
changes 'a replaced program is restarted under maintenance-mode' n1 upgrade
on n1 ocf property set maintenance-mode=false
expect 'and no node stays under maintenance after the mode' 'online online online' "$(states)"
touch upgraded
wait $client
expect "n1 has answered all $(wc -l < answers) requests" n1 "$(sort -u answers)"
expect 'no service has stopped' "$before" "$(services)"
