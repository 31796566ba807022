using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Ocf.Tests;

/// <summary>An snmpd and its snmptrapd on loopback, with the tools that query them. All know OCF-MIB.</summary>
internal sealed class NetSnmp : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ocf-snmp-").FullName;
    private readonly ConcurrentQueue<string> _output = [];
    private readonly string _sink = $"127.0.0.1:{FreePort(SocketType.Dgram)}";
    private Process? _agent, _receiver;

    private NetSnmp(bool isTcp) => AgentX = isTcp ? $"tcp:127.0.0.1:{FreePort(SocketType.Stream)}" : In("master");

    public static string Root { get; } = FindRoot(AppContext.BaseDirectory);

    public static string Mib => Path.Combine(Root, "packaging/snmp/OCF-MIB.txt");

    /// <summary>Debian strips the IETF's modules from Net-SNMP and libsmi, but ships them in erlang-snmp.</summary>
    public static string BaseMibs => Directory.GetDirectories("/usr/lib/erlang/lib", "snmp-*")[0] + "/mibs";

    /// <summary>For <c>--agentx</c>.</summary>
    public string AgentX { get; }

    public string Address { get; } = $"127.0.0.1:{FreePort(SocketType.Dgram)}";

    /// <summary>Those of OCF-MIB in the order of arrival, without the repetitions that SNMP allows.</summary>
    public IReadOnlyList<Trap> Traps =>
    [
        .. _output.Where(line => line.StartsWith("trap\t")).Select(Trap.Parse)
            .Where(trap => trap.Name.StartsWith("ocf")).DistinctBy(trap => (trap["ocfMonitorRun"], trap.Sequence)),
    ];

    /// <param name="agent">For snmpd.conf, with SINK for the address of snmptrapd.</param>
    /// <param name="receiver">For snmptrapd.conf.</param>
    public static async Task<NetSnmp> StartAsync(
        bool isTcp = false,
        string agent = "rwcommunity public 127.0.0.1\ntrap2sink SINK public",
        string receiver = "authCommunity log public")
    {
        var snmp = new NetSnmp(isTcp);
        try
        {
            await File.WriteAllTextAsync(snmp.In("receiver.conf"), $"[snmp] serverRecvBuf 4000000\n{receiver}\n");
            await File.WriteAllTextAsync(snmp.In("agent.conf"), $"""
                master agentx
                agentXSocket {snmp.AgentX}
                agentXRetries 60
                dontLogTCPWrappersConnects yes
                {agent.Replace("SINK", snmp._sink)}

                """);
            await snmp.StartReceiverAsync();
            await snmp.RestartAsync();
            return snmp;
        }
        catch
        {
            await snmp.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts snmpd, after killing it if it runs.</summary>
    public async Task RestartAsync()
    {
        await KillAsync();
        _agent = await StartDaemonAsync("snmpd", "-c", In("agent.conf"), "-I", "-smux", $"udp:{Address}");
    }

    public Task KillAsync() => EndAsync(Interlocked.Exchange(ref _agent, null));

    public Task SignalAsync(string signal) => RunAsync("/bin/sh", "-c", $"kill -{signal} {_agent?.Id}");

    public async Task StartReceiverAsync() => _receiver = await StartDaemonAsync(
        "snmptrapd", "-c", In("receiver.conf"), "-X", "-n", "-OQsU", "-F", @"trap\t%v\n", $"udp:{_sink}");

    public Task KillReceiverAsync() => EndAsync(Interlocked.Exchange(ref _receiver, null));

    /// <summary>Runs a tool against snmpd with SNMPv2c, and returns all that it prints.</summary>
    public Task<string> QueryAsync(string tool, string options, params string[] operands) =>
        RunAsync(tool, ["-v2c", "-cpublic", "-t120", "-r0", .. options.Split(' '), Address, .. operands]);

    /// <summary>Values by names such as <c>ocfQuorate.0</c> and <c>ocfNodeState."alice"</c>.</summary>
    public async Task<Dictionary<string, string>> WalkAsync(string subtree = "ocfMIB") =>
        (await QueryAsync("snmpbulkwalk", "-OQsU", subtree)).Split('\n').Select(line => line.Split(" = ", 2))
        .Where(pair => pair is [_, var value] && !value.StartsWith("No Such") && !value.StartsWith("No more"))
        .ToDictionary(pair => pair[0], pair => pair[1]);

    /// <summary>Rows by the names of their columns. An absent value is <c>?</c>.</summary>
    public async Task<List<Dictionary<string, string>>> TableAsync(string table)
    {
        var text = await QueryAsync("snmptable", "-OU -Cf \t", table);
        string[][] lines = [.. text.Split('\n').Where(line => line.Contains('\t')).Select(line => line.Split('\t'))];
        return [.. lines.Skip(1).Select(row => lines[0].Zip(row).ToDictionary())];
    }

    /// <summary>Waits for the first such trap, which may have arrived already.</summary>
    public async Task<Trap> TrapAsync(Func<Trap, bool> matches)
    {
        await UntilAsync(() => Traps.Any(matches));
        return Traps.First(matches);
    }

    public async Task UntilAsync(Func<bool> condition)
    {
        for (var watch = Stopwatch.StartNew(); !condition(); await Task.Delay(50))
            if (watch.Elapsed.TotalMinutes > 3) Assert.Fail($"timed out after:\n{string.Join('\n', _output)}");
    }

    public async Task<string> RunAsync(string program, params string[] arguments)
    {
        using var process = Start(program, arguments);
        var texts = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        return string.Concat(texts);
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        await KillReceiverAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private static string FindRoot(string? folder) => File.Exists(Path.Join(folder, "Ocf.sln")) && folder is not null
        ? folder
        : FindRoot(Path.GetDirectoryName(folder) ?? throw new FileNotFoundException("Ocf.sln"));

    private static int FreePort(SocketType type)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, type, ProtocolType.Unspecified);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return Assert.IsType<IPEndPoint>(socket.LocalEndPoint).Port;
    }

    private static async Task EndAsync(Process? process)
    {
        if (process is null) return;
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
    }

    private string In(string name) => Path.Combine(_folder, name);

    private async Task<Process> StartDaemonAsync(string name, params string[] arguments)
    {
        int Banners() => _output.Count(line => line.StartsWith("NET-SNMP version"));
        var before = Banners();
        var daemon = Start($"/usr/sbin/{name}", ["-f", "-Le", "-C", .. arguments]);
        daemon.ErrorDataReceived += (_, line) => _output.Enqueue(line.Data ?? "");
        daemon.BeginErrorReadLine();
        await UntilAsync(() => Banners() > before || daemon.HasExited);
        Assert.False(daemon.HasExited, string.Join('\n', _output));
        return daemon;
    }

    private Process Start(string program, string[] arguments) => Assert.IsType<Process>(Process.Start(
        new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["MIBDIRS"] = $"{BaseMibs}:{Path.GetDirectoryName(Mib)}",
                ["MIBS"] = "SNMPv2-MIB:OCF-MIB",
                ["SNMPCONFPATH"] = _folder,
                ["SNMP_PERSISTENT_DIR"] = In("state"),
            },
        }));

    /// <param name="Values">By the names of the objects, without their indices.</param>
    internal sealed record Trap(OrderedDictionary<string, string> Values)
    {
        public string Name => this["snmpTrapOID"];

        public long Sequence => long.Parse(this["ocfLogSequence"]);

        public string this[string name] => Values.GetValueOrDefault(name, "");

        public static Trap Parse(string line) => new(new OrderedDictionary<string, string>(
            from variable in line.Split('\t').Skip(1)
            let pair = variable.Split(" = ", 2)
            select KeyValuePair.Create(pair[0].Split('.')[0], pair[^1])));

        public override string ToString() => string.Join(", ", Values.Skip(1));
    }
}
