using System.Runtime.CompilerServices;
using System.Xml.Linq;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>
/// Debian's own agents, unmodified, under <c>ocf agent test</c>. Each has a machine of its own, made of
/// namespaces. They need root and the packages that <c>./test</c> installs.
/// </summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Services)]
public sealed class DebianAgentTests : IDisposable
{
    private const string Network =
        "ip link add eth0 type veth peer name eth1; ip link set eth0 up; ip link set eth1 up; " +
        "ip addr add 192.0.2.1/24 dev eth0";

    /// <summary>At once: more would only wait for each other, and some agents have short timeouts.</summary>
    private const int Parallel = 4;

    private static readonly TestedAgent[] Agents =
    [
        new("redis", "config=/run/1/conf rundir=/run/1 --other config=/run/2/conf --other rundir=/run/2 " +
            "--other port=6380")
        {
            Setup = Files("conf", "port 637$((8 + i))\nbind 127.0.0.1\ndir /run/$i") + "; chown redis /run/1 /run/2",
        },
        new("apache", "configfile=/run/1/conf httpd=/usr/sbin/apache2 --other configfile=/run/2/conf")
        {
            Setup = Files("conf", "ServerRoot /run/$i\nPidFile /run/$i/pid\nListen 808$i\nServerName test\n" +
                "ErrorLog /run/$i/log\nDocumentRoot /run/$i\n" +
                "LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so\n" +
                "LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so"),
        },
        new("nginx", "configfile=/run/1/conf port=8081 status10url=http://127.0.0.1:8081/")
        {
            Setup = Files("conf", "pid /run/$i/pid;\nerror_log /run/$i/log;\nevents {}\nhttp {\naccess_log off;\n" +
                "server {\nlisten 808$i;\n}\n}"),
        },
        new("Filesystem", "device=/run/1/disk directory=/run/1 fstype=ext4 options=loop " +
            "--other device=/run/2/disk --other directory=/run/2")
        {
            Setup = Files("disk", "") +
                "; for i in 1 2; do truncate -s 4M /run/$i/disk; mkfs.ext4 -q /run/$i/disk; done",
            Known = "without-fstype",
        },
        new("IPaddr2", "ip=192.0.2.10 nic=eth0 --other ip=192.0.2.11") { Setup = Network },
        new("Route", "destination=198.51.100.0/24 device=eth0 --other destination=203.0.113.0/24") { Setup = Network },
        new("portblock", "protocol=tcp portno=8080 action=block ip=192.0.2.1 --other portno=8081") { Setup = Network },
        new("rsyncd", "conffile=/run/1/conf binpath=/usr/bin/rsync")
        {
            Setup = Files("conf", "pid file=/run/$i/pid\nport=887$i\n[all]\npath=/run/$i"),
        },
        new("anything", "binfile=/bin/sleep cmdline_options=1000 --other cmdline_options=1001")
        {
            // It logs in as root. What the shell of this machine's root does then is no part of the test.
            Setup = "sed s,:/root:,:/run:, /etc/passwd > /run/passwd; mount --bind /run/passwd /etc/passwd",
            Known = "without-binfile",
        },
        new("symlink", "link=/run/hosts target=/etc/hosts --other link=/run/hosts2"),
        new("NodeUtilization", "") { Known = "validate-all" },
        new("Delay", "startdelay=0 stopdelay=0 mondelay=0") { Known = "unknown-action" },
        new("dummypy", "state=/run/1 --other state=/run/2"),
        new("Stateful", ""),
        new("Dummy", ""),
        new("lsb:rsync", "")
        {
            Setup = Files("conf", "RSYNC_ENABLE=true\nRSYNC_CONFIG_FILE=/run/rsyncd.conf") +
                "; echo port=873 > /run/rsyncd.conf; mount --bind /run/1/conf /etc/default/rsync",
        },
    ];

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact, ReleaseOnly]
    public async Task They_keep_their_contract_but_for_what_is_known()
    {
        using var places = new SemaphoreSlim(Parallel);
        var failures = await Task.WhenAll(Agents.Select(async agent =>
        {
            await places.WaitAsync();
            try
            {
                return await WhatFailedAsync(agent);
            }
            finally
            {
                places.Release();
            }
        }));
        var told = string.Join("\n", failures).Trim();
        if (told != "") Assert.Fail(told);
    }

    [Fact]
    public async Task The_page_names_them_with_what_is_known()
    {
        var page = await File.ReadAllLinesAsync(Path.Combine(Root(), "docs/reference/tested-agents.md"));
        foreach (var agent in Agents)
            Assert.Contains(page, line =>
                line.StartsWith($"| {agent.Type} |", StringComparison.Ordinal) && line.Contains(agent.Known));
    }

    [Fact]
    public async Task A_measurement_has_the_times_of_all_actions()
    {
        var path = _folder.At("times.yaml");
        using var program = await RunAsync(new("Stateful", ""), "measure", "", $"--times 2 --promote --to {path}");
        Assert.True(await program.EndAsync(0) == 0, $"{program}");
        var model = AgentModels.Read(File.ReadAllText(path), path).Value?.Of("ocf:heartbeat:Stateful");
        Assert.True(model is { Promote: not null, Demote: not null }, $"{program}");
        Assert.Equal(Probability.Never, model.Fails);
    }

    /// <summary>What the command said, if a rule failed that is not known to fail.</summary>
    private async Task<string> WhatFailedAsync(TestedAgent agent)
    {
        var report = _folder.At(agent.Type);
        using var program = await RunAsync(agent, "test", agent.Arguments, $"--junit {report}");
        if (new FileInfo(report) is not { Exists: true, Length: > 0 }) return $"{program}";
        var failed = XDocument.Load(report).Descendants("failure")
            .Select(each => each.Parent?.Attribute("name")?.Value);
        return string.Join(' ', failed) == agent.Known ? "" : $"{program}";
    }

    /// <summary>Runs a command of <c>ocf agent</c> on a machine of its own, until it ends.</summary>
    private async Task<OcfProgram> RunAsync(TestedAgent agent, string verb, string parameters, string options)
    {
        // Some agents end what has their parameters on its command line.
        var arguments = _folder.At(agent.Type + ".arguments");
        await File.WriteAllTextAsync(arguments, parameters.Replace(' ', '\n'));
        var machine = "mount -t tmpfs tmpfs /run; mkdir -m 1755 /run/resource-agents; ip link set lo up; " +
            $"{agent.Setup}; exec {OcfProgram.Tested} agent {verb} " +
            $"{(agent.Type.Contains(':') ? "" : "ocf:heartbeat:")}{agent.Type} @{arguments} {options}";
        var program = new OcfProgram(
            "/usr/bin/unshare", new DirectoryInfo("/"), "--net", "--pid", "--mount", "--fork", "--kill-child",
            "--mount-proc", "--propagation", "private", "sh", "-c", machine);
        await program.EndAsync(600);
        return program;
    }

    /// <summary>The same file in two folders, for the two resources of a test.</summary>
    private static string Files(string name, string content) =>
        $"for i in 1 2; do mkdir /run/$i; printf \"{content.Replace("\n", "\\n")}\\n\" > /run/$i/{name}; done";

    private static string Root([CallerFilePath] string file = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(file) ?? ".", "..", "..", ".."));

    /// <param name="Arguments">Those of <c>ocf agent test</c> behind the agent.</param>
    private sealed record TestedAgent(string Type, string Arguments)
    {
        /// <summary>What its machine needs first, for a shell.</summary>
        public string Setup { get; init; } = ":";

        /// <summary>The rule that this agent is known to break; empty for none.</summary>
        public string Known { get; init; } = "";
    }
}
