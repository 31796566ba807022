#!/bin/sh
# ansible-cluster.sh ROOT PACKAGES FOLDER: follows docs/start/ansible.md with a signed repository, from which n1
# installs by apt, n2 by dnf and n3 by zypper. PACKAGES has the node's tarball, and its .deb in revision 1.
# shellcheck source=plays.sh disable=SC2016
. "${0%/*}/plays.sh"

publish() { "$here/../../package" --output shared/www --key builder@example.org "$@"; }
traces() { for each; do on "$each" find /etc /usr/bin /var/lib -name 'ocf*' ! -name '*.service.d'; done; }
rpm_machine() {
    new_machine "$1"
    # Debian's rpm keeps its database in the home directory, where neither dnf nor zypper looks.
    on "$1" sh -ec 'mkdir -p /etc/rpm /etc/yum.repos.d /etc/zypp/repos.d; echo "%_dbpath /var/lib/rpm" > /etc/rpm/macros
        rpm --install --force-debian /shared/*/base-system-*.rpm'
}

export GNUPGHOME="$folder/gnupg"
mkdir -m 700 gnupg
gpg --batch --quiet --passphrase '' --quick-generate-key builder@example.org rsa3072 sign never
mkdir shared/www
mv shared/ocf_*-1_"$architecture".deb shared/ocf-[0-9]*.tar.gz shared/www/
publish rpm
python3 -m http.server --bind 10.78.0.250 --directory shared/www 80 > /dev/null 2>&1 &
eventually curl --fail --noproxy '*' http://10.78.0.250/repository/ocf.asc
rpmbuild -bb --quiet --define "_topdir $folder/rpm" --define "_rpmdir $folder/shared" "$here/base-system.spec"
cat >> hosts << END
ocf_repository=http://10.78.0.250/repository
ocf_repository_key=$folder/shared/www/repository/ocf.asc
[ocf]
n1
n2 ansible_pkg_mgr=dnf
END
# For the plays that are not about packages, which take most of the time.
installed='{"ocf_packages": [], "ocf_repository": "", "ocf_repository_key": ""}'

echo '== found a pair'
new_machine n1
rpm_machine n2
cluster_file 1 2
# Debian 12 has no dnf5, so only its name is tried.
sed -i 's/=dnf$/=dnf5/' hosts
changes 'check mode works on empty machines' 'n1 n2' site --check --diff
sed -i 's/=dnf5$/=dnf/' hosts
expect 'and leaves nothing there' '' "$(traces n1 n2)"
refuses 'founded only on all its nodes' site --limit n1
echo 'colour: blue' >> web.yaml
refuses 'web.yaml:12:1' site
cluster_file 1 2
sed -i 's/10.78.0.2,/10.78.0.22,/' web.yaml
nsenter --target "$(cat n2/init)" --net sysctl -q net.ipv4.ip_nonlocal_bind=1
refuses 'does not have the address 10.78.0.22' site -e "$installed"
expect 'no host has got that file' '' "$(on n1 find /etc/ocf -name cluster.yaml)"
cluster_file 1 2
# Without pipelining, which is Ansible's default, modules travel as files.
changes 'the pair is founded' 'n1 n2' site -e "$installed" -e ansible_pipelining=false -vvv --diff
! grep -F '> FETCH ' log || fail 'the role has stored a file on the control machine'
! grep -F -e "$(on n1 base64 /etc/ocf/cluster.key)" -e cidr_netmask log || fail 'the log has the key or the file'
eventually serves n1
nginx=$(main_pid n1 nginx)

echo '== apply a file'
echo '  - {id: {{ extra }}, agent: "ocf:heartbeat:Dummy", prefer: {n2: 200}}' | cat web.yaml - > web.yaml.j2
set -- -e "$installed" -e "ocf_cluster_file=$folder/web.yaml.j2 this=that extra=spare"
changes 'check mode foresees a change' n1 site "$@" --check --diff
grep '^+ .*spare' log
expect 'and commits nothing' '' "$(on n1 ocf config show | grep spare)"
changes 'a template is applied' n1 site "$@"
on n2 ocf wait 'running(spare)' --timeout 180
sed -i s/systemd:nginx/systemd:ngnix/ web.yaml
refuses 'systemd:ngnix is not installed' site -e "$installed"
sed -i s/cluster.key/former.key/ web.yaml
refuses 'former.key, which this node lacks' site -e "$installed" --check
cluster_file 1 2
sed -i /^fencing/d web.yaml
refuses 'The cluster refuses the file' site -e "$installed" --check

echo '== upgrade an RPM in a pair'
publish rpm --revision 2
spare=$(on n2 stat -c '%i %w' /run/resource-agents/Dummy-spare.state)
changes 'dnf upgrades its node' n2 upgrade
grep 'n1 got no newer package, and stays at [0-9]' log
expect 'the resource was not restarted' "$spare" "$(on n2 stat -c '%i %w' /run/resource-agents/Dummy-spare.state)"
expect 'the unit stays enabled' enabled "$(on n2 systemctl is-enabled ocf)"

echo '== add a node'
cluster_file 1 2 3
refuses 'The file adds n3' site -e "$installed"
rpm_machine n3
echo 'n3 ansible_pkg_mgr=zypper' >> hosts
changes 'n3 joins' 'n1 n3' site
on n3 ocf wait 'members == all' --timeout 180
changes 'a second run changes nothing' '' site
on n3 ocf node standby
changes 'nor does check mode report a change' '' site --check
grep 'WARNING.*CLUSTER WARN' log
on n3 ocf node unstandby

echo '== reinstall a node, and upgrade from a file'
on n2 sh -ec 'cd /etc/systemd/system; mkdir ocf-monitor.service.d
    printf "[Unit]\nRefuseManualStop=yes\n" > ocf-monitor.service.d/test.conf; systemctl daemon-reload'
on n2 rpm --erase --force-debian ocf || fail 'a unit that does not stop has failed the removal'
expect 'a removal stops the node' '' "$(on n2 pgrep -x ocf)"
expect 'and disables it' '' "$(on n2 find /etc/systemd -name ocf.service)"
on n2 ls /etc/ocf/cluster.key /var/lib/ocf/web/n2/journal
rpm_machine n2
"$here/../../package" --output shared/www --revision 3 rpm
set -- -e "$installed" -e "{\"ocf_package_files\": [\"$(echo "$folder"/shared/www/ocf-*-3.*.rpm)\"]}"
printf '[absent]\nbaseurl=dir:///absent\nautorefresh=1\n' | on n3 tee /etc/zypp/repos.d/absent.repo > /dev/null
changes 'n2 joins again' 'n2 n3' site "$@" --limit n2,n3
grep 'zypper install: a repository could not be refreshed' log
on n3 rm /etc/zypp/repos.d/absent.repo
grep 'n3 still runs the previous program' log
changes 'only that node is restarted' n3 upgrade "$@" --limit n2,n3
expect 'nginx is the same process' "$nginx" "$(main_pid n1 nginx)"

echo '== start a stopped cluster'
on n1 ocf cluster stop --all
changes 'all nodes start' 'n1 n2 n3' site -e "$installed"
eventually serves n1

echo '== refuse a repository of another key'
gpg --batch --quiet --passphrase '' --quick-generate-key other@example.org rsa3072 sign never
publish repository --key other@example.org
on n1 apt-get update 2>&1 | grep NO_PUBKEY
! on n3 zypper --non-interactive refresh || fail 'zypper trusts another key'

echo '== refuse to detach under the lock manager of the kernel'
# With the real provider the node would start dlm_controld. The play goes by the agent's type alone.
on n1 sh -ec 'install -D /usr/lib/ocf/resource.d/heartbeat/Dummy /usr/lib/ocf/resource.d/test/controld
    ocf resource create dlm ocf:test:controld; ocf constraint location dlm prefers n1=200
    ocf wait "owner(dlm) == n1" --timeout 180
    cd /usr/libexec/ocf; cp ocf new; mv new ocf'
refuses 'because it runs dlm' upgrade -e "$installed"
for each in n1 n3; do on $each sh -ec 'cp /bin/sleep /opt/dlm_controld
    systemd-run --quiet --service-type=exec /opt/dlm_controld infinity'; done
advice=$(on n1 sh -c 'dpkg --install /shared/www/ocf_*.deb'
    on n3 sh -c 'rpm --reinstall --force-debian /shared/www/ocf-*-3.*.rpm')
expect 'nor do the packages advise it' '2 0' \
    "$(echo "$advice" | grep -cx '  systemctl restart ocf') $(echo "$advice" | grep -c 'ocf node maintenance')"
echo 'ok: the role has managed the cluster'
