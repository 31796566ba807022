using System.Runtime.InteropServices;
using Ocf.Lab;

namespace Ocf.Tests;

/// <summary>RPMs, the signed repository, the Ansible role and the packages for arm64.</summary>
[ReleaseOnly, Collection("packages")]
[Needs(Need.Compiler, Need.Dpkg)]
public sealed class FleetTests(Shell shell) : IClassFixture<Shell>
{
    private const string Root = """
        root=$TREE/artifacts/fleet-root
        "$TREE/tests/Native.Tests/bare-root.sh" "$root" python3-apt,dnf,rpm,zypper,gnupg,openssh-server,sudo,postgresql
        """;

    private const string BothProcessors = """
        export QEMU_LD_PREFIX="$TREE/artifacts/arm64-libraries"
        "$TREE/tests/Native.Tests/arm64-libraries.sh" "$QEMU_LD_PREFIX"
        ls packages/ocf-testbed_*_arm64.deb || "$TREE/package" --output packages --arch arm64 node testbed
        for each in packages/ocf_*-1_*.deb packages/ocf-testbed_*-1_*.deb; do
            dpkg-deb --extract $each $(dpkg-deb --field $each Architecture)
        done
        """;

    [Fact, Needs(Need.Ansible)]
    public void The_role_passes_ansible_lint() => shell.Run("""
        cp -R "$TREE/packaging/ansible" lint
        cd lint
        HOME=$PWD LC_ALL=C.UTF-8 ansible-lint --offline --profile production --strict *.yaml roles/ocf
        """);

    [Fact, Needs(Need.Firewalld)]
    public void Firewalld_reads_the_default_ports_from_the_packaged_services() => Assert.Equal(
        "ocf 5415/udp 5415/tcp\nocf-arbiter 5416/tcp",
        Run("""
            dpkg-deb --extract packages/ocf_*-1_"$(dpkg --print-architecture)".deb firewalld
            /usr/bin/python3 - << END
            from firewall.core.io.service import service_reader
            for name in "ocf", "ocf-arbiter":
                service = service_reader(name + ".xml", "firewalld/usr/lib/firewalld/services")
                print(service.name, *map("/".join, service.ports))
            END
            """));

    [Fact, Needs(Need.Rpm)]
    public void The_signed_rpms_pass_rpmlint_and_provide_no_library_of_another_project()
    {
        Run("""
            mkdir rpms; cp packages/*.tar.gz rpms/
            export HOME=$PWD/rpms GNUPGHOME=$PWD/rpms/.gnupg
            trap 'gpgconf --kill gpg-agent' EXIT
            echo "%_dbpath $HOME/database" > rpms/.rpmmacros
            gpg --batch --passphrase '' --quick-generate-key builder@example.org rsa3072 sign never
            "$TREE/package" --output rpms --key builder@example.org rpm
            rpm --import rpms/repository/ocf.asc
            rpmlint --strict --config "$TREE/packaging/rpm/rpmlint.toml" rpms/repository/rpm/*.rpm
            """);
        Assert.DoesNotMatch("libcpg|libdlm|Skia", Run("rpm -qp --provides rpms/*.rpm"));
        Assert.Contains("absent.sock", Run("""
            cd rpms
            for each in libocf*.rpm; do rpm2archive - < $each | tar -xz; done
            grep -x 'libdir=${prefix}/lib64' usr/lib64/pkgconfig/ocf.pc
            echo 'int main(void) { ocf_open("absent.sock"); puts(ocf_last_error()); }' > open.c
            gcc -I usr/include -include stdio.h -include ocf/session.h open.c -L usr/lib64 -locf
            LD_LIBRARY_PATH=usr/lib64 ./a.out
            """));
    }

    [Fact, Needs(Need.Root, Need.Namespaces, Need.NetworkTools, Need.Cgroups, Need.Debootstrap, Need.Ansible, Need.Rpm)]
    public void The_role_founds_changes_and_grows_a_cluster_with_apt_dnf_and_zypper() => Assert.Contains(
        "ok: the role has managed the cluster",
        Run($"""
            {Root}
            mkdir cluster
            "$TREE/tests/Native.Tests/ansible-cluster.sh" "$root" packages cluster
            """));

    [Fact]
    [Needs(Need.Root, Need.Namespaces, Need.NetworkTools, Need.Cgroups, Need.Debootstrap, Need.Ansible, Need.History)]
    public async Task The_play_upgrades_a_cluster_of_0_2_0_without_stopping_a_service() =>
        Assert.Contains("ok: no service has stopped", await UpgradeAsync(level: 3, "ansible-upgrade"));

    [Fact]
    [Needs(Need.Root, Need.Namespaces, Need.NetworkTools, Need.Cgroups, Need.Debootstrap, Need.Ansible, Need.History)]
    public async Task The_play_upgrades_a_cluster_of_0_3_0_without_stopping_a_database_under_load() =>
        Assert.Contains("ok: the database has come through", await UpgradeAsync(level: 4, "ansible-database"));

    [Fact, Needs(Need.Arm64)]
    public void Arm64_gives_the_same_trace_hashes()
    {
        Run(BothProcessors);
        const string hash = "usr/libexec/ocf/ocf-testbed sim hash \"$TREE\"/scenarios/everything.yaml --seeds 1..5";
        var hashes = Run($"amd64/{hash}");
        Assert.Equal(5, hashes.Split('\n').Length);
        Assert.Equal(hashes, Run($"qemu-aarch64 -L \"$TREE/artifacts/arm64-libraries\" arm64/{hash}"));
    }

    [Fact, Needs(Need.Arm64, Need.Root, Need.Namespaces, Need.NetworkTools, Need.ResourceAgents)]
    public void An_arm64_node_joins_a_cluster_of_x86_64_nodes() => Run($"""
        {BothProcessors}
        mkdir mixed
        "$TREE/tests/Native.Tests/arm64-cluster.sh" amd64/usr/libexec/ocf arm64/usr/libexec/ocf mixed
        """);

    private async Task<string> UpgradeAsync(int level, string script)
    {
        var release = EarlierRelease.Of(level);
        Assert.Null(await release.BuildAsync());
        var dotnet = Path.GetFullPath($"{RuntimeEnvironment.GetRuntimeDirectory()}/../../..");
        return Run($"""
            {Root}
            mkdir {script}
            "$TREE/tests/Native.Tests/{script}.sh" "$root" packages {script} '{release.Folder}' '{dotnet}'
            """);
    }

    private string Run(string commands) => shell.Run($"""
        if [ ! -e packages ]; then
            if [ -n "$OCF_PACKAGES" ]; then cp -R "$OCF_PACKAGES" new
            else "$TREE/package" --output new node c grpc testbed; fi
            mv new packages
        fi
        {commands}
        """);
}
