#!/bin/sh
# ansible-upgrade.sh ROOT PACKAGES FOLDER RELEASE DOTNET: the play upgrades a cluster of 0.2.0 while a client uses its
# service. RELEASE is the built tree of that release, and DOTNET the folder of the runtime for it.
# shellcheck source=plays.sh disable=SC2016
. "${0%/*}/plays.sh"
release=$4 dotnet=$5

status() { on "$1" ocf status -o json | python3 -c "import json, sys; status = json.load(sys.stdin); print($2)"; }
versions() { for each in n1 n2 n3; do status $each 'status["version"][:5]'; done | xargs; }
states() { status n1 '*(node["state"] for node in status["nodes"])'; }
services() { echo "$(main_pid n1 nginx) $(main_pid n2 second) $(main_pid n3 third)"; }

# The release's own unit and package scripts, around its program for the .NET runtime, which saves a native build.
# That program loads its libraries late, so they stay outside the package, where the upgrade does not delete them.
mkdir -p old/DEBIAN old/usr/bin old/lib/systemd/system old/etc/ocf
install -D -t old/usr/libexec/ocf "$release/src/Cli/bin/Release/net10.0/ocf"
ln -s ../libexec/ocf/ocf old/usr/bin/
install -D -m 644 "$release/packaging/sysusers.conf" old/usr/lib/sysusers.d/ocf.conf
sed s,/usr/local/,/usr/, "$release/samples/ocf.service" > old/lib/systemd/system/ocf.service
install -t old/DEBIAN "$release"/packaging/debian/ocf/p*
printf '%s: %s\n' Package ocf Version 0.2.0-1 Architecture all Maintainer nobody Description old > old/DEBIAN/control
dpkg-deb --build old shared/old.deb
cp -R "$release/src/Cli/bin/Release/net10.0" shared/libraries
mkdir shared/dotnet
(cd "$dotnet" && cp -R --parents host shared/Microsoft.NETCore.App "$folder/shared/dotnet/")

cluster_file 1 2 3
cat >> web.yaml << END
  - {id: second, agent: "systemd:second", prefer: {n2: 200}}
  - {id: third, agent: "systemd:third", prefer: {n3: 200}}
END
cp web.yaml shared/cluster.yaml
for machine in n1 n2 n3; do
    new_machine $machine
    on $machine sh -ec 'for unit in second third; do
            printf "[Service]\nExecStart=sleep infinity\n" > /etc/systemd/system/$unit.service
        done
        dpkg --install /shared/old.deb > /dev/null
        cp /shared/libraries/*.* /usr/libexec/ocf/; ln -s /shared/dotnet /usr/share/
        [ -e /shared/cluster.key ] || ocf node keygen /shared/cluster.key
        cp -p /shared/cluster.* /etc/ocf/'
done
for machine in n1 n2 n3; do on $machine systemctl enable --now --no-block ocf; done
on n1 ocf wait 'level(n1) == 3 and owner(vip) == n1 and owner(nginx) == n1 and owner(third) == n3' --timeout 300
on n1 ocf wait 'owner(second) == n2' --timeout 300
eventually serves n1
before=$(services)
while [ ! -e upgraded ]; do fetch || echo failed; sleep 0.5; done > answers &
client=$!
printf 'ocf_package_files=["%s"]\n[ocf]\nn[1:3]\n' "$folder"/shared/ocf_*-1_"$architecture".deb >> hosts
new=$(dpkg-deb --field shared/ocf_*-1_"$architecture".deb Version | cut -c 1-5)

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
touch upgraded
wait $client
expect "n1 has answered all $(wc -l < answers) requests" n1 "$(sort -u answers)"
expect 'no service has stopped' "$before" "$(services)"
