# shellcheck shell=sh source=plays.sh disable=SC2016
# plays.sh, and a cluster of an earlier release for the play to upgrade. Its scripts take two more arguments:
#
#   RELEASE  the built tree of that release
#   DOTNET   the folder of the runtime for it
. "${0%/*}/plays.sh"
release=$4 dotnet=$5
old=$(sed -n 's,.*<Version>\(.*\)</Version>.*,\1,p' "$release/Directory.Build.props")
new=$(dpkg-deb --field shared/ocf_*-1_"$architecture".deb Version | cut -d - -f 1)
printf 'ocf_package_files=["%s"]\n[ocf]\nn[1:3]\n' "$folder"/shared/ocf_*-1_"$architecture".deb >> hosts

status() { on "$1" ocf status -o json | python3 -c "import json, sys; status = json.load(sys.stdin); print($2)"; }
versions() { for each in n1 n2 n3; do status $each 'status["version"][:5]'; done | xargs; }
states() { status n1 '*(node["state"] for node in status["nodes"])'; }

# old_machine MACHINE: a new machine with the release and the cluster file. Its node is not started.
old_machine() {
    new_machine "$1"
    on "$1" sh -ec 'dpkg --install /shared/old.deb > /dev/null
        cp /shared/libraries/*.* /usr/libexec/ocf/; ln -s /shared/dotnet /usr/share/
        [ -e /shared/cluster.key ] || ocf node keygen /shared/cluster.key
        cp -p /shared/cluster.key /etc/ocf/; cat > /etc/ocf/cluster.yaml' < web.yaml
}

# The release's own unit and package scripts, around its program for the .NET runtime, which saves a native build.
# That program loads its libraries late, so they stay outside the package, where the upgrade does not delete them.
mkdir -p old/DEBIAN old/usr/bin old/lib/systemd/system old/etc/ocf
install -D -t old/usr/libexec/ocf "$release/src/Cli/bin/Release/net11.0/ocf"
ln -s ../libexec/ocf/ocf old/usr/bin/
install -D -m 644 "$release/packaging/sysusers.conf" old/usr/lib/sysusers.d/ocf.conf
if [ "$old" = 0.2.0 ]; then
    unit=samples/ocf.service
else
    unit=packaging/systemd/ocf.service
    install -D -t old/usr/lib/ocf/resource.d/ocf "$release/packaging/agents/postgresql"
fi
sed s,/usr/local/,/usr/, "$release/$unit" > old/lib/systemd/system/ocf.service
install -t old/DEBIAN "$release"/packaging/debian/ocf/p*
printf '%s: %s\n' Package ocf Version "$old-1" Architecture all Maintainer nobody Description old > old/DEBIAN/control
dpkg-deb --build old shared/old.deb
cp -R "$release/src/Cli/bin/Release/net11.0" shared/libraries
mkdir shared/dotnet
(cd "$dotnet" && cp -R --parents host shared/Microsoft.NETCore.App "$folder/shared/dotnet/")
