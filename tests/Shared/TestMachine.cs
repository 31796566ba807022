using System.Collections.Concurrent;
using System.Diagnostics;

namespace Ocf.Tests;

/// <summary>Probes this machine for the needs of tests. No probe uses the product, so a bug causes no skip.</summary>
internal static class TestMachine
{
    public const string NewestPostgreSql = "/opt/ocf-tests/postgresql/bin";

    public const string OtherPythons = "/opt/ocf-tests/python";

    public const string Ruff = "/opt/ocf-tests/ruff/bin/ruff";

    private const string Privileged = "run as root, on a host or in a privileged container";

    private const string Prelude = """
        exec > /dev/null 2>&1
        has() { for each; do command -v "$each" || return; done; }
        """;

    private static readonly ConcurrentDictionary<Need, Lazy<bool>> Probed = [];

    /// <summary>For a fixture, which must not fail where its tests are skipped.</summary>
    public static bool Has(Need need) => Probed.GetOrAdd(need, _ => new(() => Succeeds(Describe(need).Probe))).Value;

    /// <summary>What <see cref="NeedsAttribute"/> does, for a need of only some rows of a theory.</summary>
    public static void Require(params Need[] needs)
    {
        foreach (var (what, remedy, _) in needs.Where(need => !Has(need)).Select(Describe))
        {
            var reason = $"needs {what}: {remedy}";
            Assert.False(Environment.GetEnvironmentVariable("OCF_SKIPS") == "fail", reason);
            Assert.Skip(reason);
        }
    }

    private static (string What, string Remedy, string Probe) Describe(Need need) => need switch
    {
        Need.Root => ("root", "run as root", "[ $(id -u) = 0 ]"),
        Need.Namespaces => ("namespaces and mounts", Privileged, "unshare --net --pid --fork --mount-proc mount"),
        Need.NetworkTools => ("network tools", "apt-get install iproute2 nftables procps", "has ip nft ps"),
        Need.Realtime => ("realtime priority", Privileged, "chrt --rr 1 true"),
        Need.Cgroups => ("a writable cgroup v2", Privileged, """
            top=$(findmnt -nfo TARGET -t cgroup2) && new=$top$(sed -n 's/^0:://p' /proc/self/cgroup)/ocf-probe-$$ &&
                mkdir "$new" && rmdir "$new"
            """),
        Need.Systemd => ("systemd", "apt-get install systemd", "[ -x /lib/systemd/systemd ]"),
        Need.Fuse => ("FUSE", "modprobe fuse, or pass /dev/fuse to the container", "[ -w /dev/fuse ]"),
        Need.LoopDevices => ("loop devices", Privileged, "device=$(losetup --find) && [ -w $device ]"),
        Need.ShellCheck => ("ShellCheck", "apt-get install shellcheck", "has shellcheck"),
        Need.Ipv6 => ("IPv6", "sysctl net.ipv6.conf.lo.disable_ipv6=0", "grep -w lo /proc/net/if_inet6"),
        _ => DescribePython(need),
    };

    private static (string What, string Remedy, string Probe) DescribePython(Need need) => need switch
    {
        Need.Python => ("Python", "apt-get install python3", "has python3"),
        Need.Mypy => ("mypy", "apt-get install mypy", "has mypy"),
        Need.Ruff => ("conda-forge's ruff", "install micromamba, and run ./test as root", $"has {Ruff}"),
        Need.Cryptography => ("cryptography for Python", "apt-get install python3-cryptography",
            "/usr/bin/python3 -c 'import cryptography'"),
        Need.Grpc => ("gRPC for Python", "apt-get install python3-{grpcio,protobuf} protobuf-compiler{,-grpc} openssl",
            "has protoc grpc_python_plugin openssl && /usr/bin/python3 -c 'import grpc, google.protobuf'"),
        Need.Wheel => ("the tools for a Python package", "apt-get install python3-{pip,venv}",
            "/usr/bin/python3 -c 'import setuptools, wheel, pip, ensurepip'"),
        Need.OtherPythons => ("conda-forge's Python", "install micromamba, and run ./test --release as root",
            $"has {OtherPythons}/oldest/bin/python3 {OtherPythons}/newest/bin/python3"),
        _ => DescribeSoftware(need),
    };

    private static (string What, string Remedy, string Probe) DescribeSoftware(Need need) => need switch
    {
        Need.Git => ("git", "apt-get install git", "has git"),
        Need.History => ("the history of the releases", "run in a git clone, after git fetch --unshallow",
            "git cat-file -e 5b75f6fe403d1acacfd2104de464dc53bbd16c50"),
        Need.Compiler => ("a C compiler", "apt-get install gcc libc6-dev", "echo '#include <stdio.h>' | gcc -E -"),
        Need.Procps => ("ps", "apt-get install procps", "has ps"),
        Need.Strace => ("strace, with the right to attach", "apt-get install strace, and run as root",
            "strace true && { [ $(id -u) = 0 ] || ! grep -v 0 /proc/sys/kernel/yama/ptrace_scope; }"),
        Need.Fonts => ("a font", "apt-get install fonts-dejavu-core", "find /usr/share/fonts | grep 'ttf$'"),
        Need.Chromium => ("Chromium", "apt-get install chromium", "has /usr/bin/chromium"),
        Need.Mkdocs => ("MkDocs", "apt-get install mkdocs python3-markdown-it",
            "has /usr/bin/mkdocs && /usr/bin/python3 -c 'import markdown_it'"),
        Need.Databases => ("PostgreSQL and MariaDB", "apt-get install postgresql mariadb-server",
            "has /usr/lib/postgresql/*/bin/initdb /usr/sbin/mariadbd"),
        Need.NewestPostgreSql => ("conda-forge's PostgreSQL", "install micromamba, and run ./test --release as root",
            $"has {NewestPostgreSql}/postgres"),
        Need.Patroni => ("Patroni, etcd and pgBackRest", "apt-get install patroni python3-etcd etcd-server pgbackrest",
            "has /usr/bin/patroni /usr/bin/etcd /usr/bin/pgbackrest"),
        Need.ResourceAgents => ("resource agents", "apt-get install resource-agents pacemaker-resource-agents",
            "cd /usr/lib/ocf/resource.d && ls heartbeat/Dummy heartbeat/iSCSITarget pacemaker/Stateful"),
        Need.ReplicationAgents => ("the agents of PAF and DRBD", "apt-get install resource-agents-paf drbd-utils",
            "cd /usr/lib/ocf/resource.d && ls heartbeat/pgsqlms linbit/drbd"),
        Need.RabbitMq => ("RabbitMQ", "apt-get install rabbitmq-server amqp-tools", "has rabbitmqctl amqp-publish"),
        Need.Services => ("the services that agents manage", "run ./test as root on Debian, which installs them",
            "has nginx redis-server apache2 rsync iptables ping arping netstat socat wget fuser mkfs.ext4"),
        Need.FenceAgents => ("fence agents and devices", "apt-get install fence-agents openipmi ipmitool snmpd snmp",
            "has /usr/sbin/fence_ipmilan ipmi_sim ipmitool snmpd snmpget"),
        Need.Pacemaker => ("the tools of Pacemaker", "apt-get install pacemaker-cli-utils libxml2-utils",
            "has crm_simulate xmllint"),
        Need.PacemakerShells => ("pcs and crmsh", "apt-get install pcs crmsh bsdutils", "has pcs crm script"),
        Need.PacemakerDaemons => ("Pacemaker", "apt-get install pacemaker{,-cli-utils}", "has pacemakerd crm_mon"),
        Need.Corosync => ("Corosync with headers", "apt-get install corosync lib{cpg,quorum,votequorum,cmap,cfg}-dev",
            "has corosync && cd /usr/include/corosync && ls cpg.h quorum.h votequorum.h cmap.h cfg.h"),
        Need.Sbd => ("SBD", "apt-get install sbd fence-agents", "has sbd fence_sbd"),
        Need.Dlm => ("the header of libdlm", "apt-get install libdlm-dev", "ls /usr/include/libdlm.h"),
        Need.Mpich => ("MPICH", "apt-get install mpich libmpich-dev", "echo '#include <mpi.h>' | mpicc.mpich -E -"),
        Need.PkgConfig => ("pkg-config", "apt-get install pkg-config", "has pkg-config"),
        Need.Dpkg => ("dpkg-deb", "install dpkg", "has dpkg-deb"),
        Need.Prometheus => ("Prometheus", "apt-get install prometheus", "has prometheus promtool"),
        Need.Snmp => ("Net-SNMP and smilint", "apt-get install snmpd snmptrapd snmp smitools erlang-snmp",
            "has /usr/sbin/snmpd /usr/sbin/snmptrapd snmpwalk smilint && ls /usr/lib/erlang/lib/snmp-*/mibs/*SMI.mib"),
        Need.Haproxy => ("HAProxy", "apt-get install haproxy", "has /usr/sbin/haproxy"),
        Need.Qemu => ("an emulator", "apt-get install qemu-system-x86 busybox-static cpio kmod",
            "has qemu-system-x86_64 busybox cpio modprobe apt-get"),
        Need.Gfs2 => ("the tools of GFS2", "apt-get install dlm-controld gfs2-utils lvm2-lockd socat psmisc e2fsprogs",
            "has dlm_controld mkfs.gfs2 lvmlockd socat fuser mkfs.ext4"),
        Need.Lintian => ("lintian", "apt-get install lintian curl openssl", "has lintian dpkg-deb man curl openssl"),
        Need.Debootstrap => ("debootstrap", "apt-get install debootstrap", "has debootstrap"),
        Need.Ansible => ("Ansible", "apt-get install ansible-core ansible-lint openssh-client",
            "has ansible-playbook ansible-lint ssh"),
        Need.Firewalld => ("firewalld's parser", "apt-get install python3-firewall",
            "/usr/bin/python3 -c 'import firewall.core.io.service'"),
        Need.Rpm => ("the tools for RPMs and repositories", "apt-get install rpm rpmlint createrepo-c apt-utils gnupg",
            "has rpmbuild rpmlint createrepo_c apt-ftparchive gpg"),
        Need.Arm64 => ("x86-64 with tools for arm64",
            "apt-get install gcc-aarch64-linux-gnu libc6-dev-arm64-cross qemu-user",
            "[ $(uname -m) = x86_64 ] && has qemu-aarch64 && echo '#include <stdio.h>' | aarch64-linux-gnu-gcc -E -"),
        _ => throw new ArgumentOutOfRangeException(nameof(need)),
    };

    private static bool Succeeds(string probe)
    {
        using var shell = Process.Start(
            new ProcessStartInfo("/bin/sh", ["-c", $"{Prelude}\n{probe}"])
            {
                WorkingDirectory = AppContext.BaseDirectory,
            });
        Assert.NotNull(shell);
        shell.WaitForExit();
        return shell.ExitCode == 0;
    }
}
