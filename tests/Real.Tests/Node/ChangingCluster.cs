using System.Diagnostics;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Real nodes on this machine, whose configuration is changed while they run.</summary>
public abstract class ChangingCluster : IDisposable
{
    private const int AddressesPerTest = 14;
    private const int TestsPerSubnet = 16;

    private static int _testCount;

    private readonly int _testNumber = Interlocked.Increment(ref _testCount);

    private protected TemporaryFolder Folder { get; } = new();

    private protected Dictionary<string, OcfProgram> Nodes { get; } = [];

    /// <summary>Null for nodes on loopback.</summary>
    private protected NodeNamespaces? Lab { get; set; }

    public void Dispose()
    {
        foreach (var node in Nodes.Values) node.Dispose();
        Lab?.Dispose();
        Folder.Dispose();
        GC.SuppressFinalize(this);
    }

    private protected string Socket => Folder.At($"{Nodes.Keys.First()}.sock");

    /// <summary>
    /// A cluster file. Where a resource runs does not depend on which node was first, and no resource stops because a
    /// busy test machine held all nodes up for a second.
    /// </summary>
    /// <param name="firstAddress">Which of the addresses of this test the first node has.</param>
    private protected string Text(string nodes, string resources, int firstAddress = 0)
    {
        var addresses = nodes.Split(' ').Select((node, i) => $"  {node}: {{address: {Address(firstAddress + i)}}}\n");
        var agents = resources.Split(' ').Select(resource =>
            $"  - {{id: {resource}, agent: \"ocf:test:still\", prefer: {{a: 100}}, params: {{state: {resource}}}}}\n");
        return "name: changing\nkey-file: ../key\nfencing: [{id: pdu, agent: fence_test}]\n"
            + "properties: {no-quorum-policy: freeze}\n"
            + $"nodes:\n{string.Concat(addresses)}resources:\n{string.Concat(agents)}";
    }

    private protected async Task StartAsync(string nodes, string text)
    {
        // The nodes also ask it whether it is healthy.
        Folder.Script("fence/fence_test", $"grep -qx action=off && echo fenced >> {Folder.At("fenced")}\nexit 0");
        (await OcfProgram.RunAsync(90, "node", "keygen", Folder.At("key"))).Dispose();
        foreach (var node in nodes.Split(' '))
        {
            await StartNodeAsync(node, text);
            // Resources prefer the first node. A quorum without that node would start them elsewhere, and move them.
            await Polling.UntilAsync(() => File.Exists(Socket), "the first node runs", 60);
        }

        await UntilMembersAsync(nodes);
        await UntilStatusSaysAsync("):\t Started ");
    }

    /// <summary>Each node has agents of its own: what runs on one machine is not seen on another.</summary>
    private protected async Task StartNodeAsync(string node, string text)
    {
        Folder.Script($"{node}/ocf/resource.d/test/still", $$"""
            file={{Folder.At(node)}}/running-$OCF_RESKEY_state
            case $1 in
                monitor) [ -e "$file" ] || exit 7 ;;
                start) touch "$file" ;;
                stop) [ ! -e "$file.stuck" ] || exit 1; while [ -e "$file.slow" ]; do sleep 0.1; done; rm -f "$file" ;;
            esac
            echo "$1 $OCF_RESOURCE_INSTANCE" >> {{Folder.At("agents.log")}}
            """);
        await File.WriteAllTextAsync(Folder.At($"{node}/cluster.yaml"), text);
        var folder = new DirectoryInfo(Folder.At(node));
        string[] run =
        [
            "node", "run", "--config", "cluster.yaml", "--node", node, "--data", "data",
            "--socket", Folder.At(node + ".sock"), "--agents", "ocf", "--fence-agents", "../fence",
        ];
        Nodes[node] = Lab is null
            ? StartDaemon(folder, run)
            : new OcfProgram("ip", folder, [.. Lab.Plug(node), OcfProgram.Tested, .. run]);
    }

    private protected virtual OcfProgram StartDaemon(DirectoryInfo folder, string[] arguments) =>
        new(folder, arguments);

    /// <summary>Makes the two changes that replace the key, and deletes the old one. Returns the new file.</summary>
    private protected async Task<string> ReplaceKeyAsync(string text)
    {
        ClusterKey.Create(Folder.At("key2"));
        text = text.Replace("../key\n", "../key2\n");
        foreach (var next in (string[])[text + "former-key-file: ../key\n", text])
        {
            await File.WriteAllTextAsync(Folder.At("next"), next);
            Assert.EndsWith("is in force\n", await RunAsync("config", "apply", Folder.At("next")));
        }

        File.Delete(Folder.At("key"));
        return text;
    }

    private protected async Task LeaveAsync(string node)
    {
        await RunAsync("node", "leave", node);
        Assert.Equal(0, await Nodes[node].EndAsync(90));
    }

    private protected async Task<string> RunAsync(params string[] arguments)
    {
        using var program = await OcfProgram.RunAsync(90, [.. arguments, "--socket", Socket]);
        var errors = program.Error.Split('\n').Where(line => line != "" && !line.Contains(": the cluster will "));
        Assert.True(!errors.Any(), $"{program}\n{string.Join('\n', Nodes.Values)}");
        return program.Output;
    }

    /// <summary>Gives a command that the cluster records, and whose state it does not reach.</summary>
    private protected async Task<string> FallShortAsync(params string[] arguments)
    {
        using var program = await OcfProgram.RunAsync(90, [.. arguments, "--socket", Socket]);
        Assert.True(await program.EndAsync(1) == Cli.ExitCode.NotReached, $"{program}");
        return program.Output;
    }

    /// <summary>Applies the file "next", and returns the objections and the error.</summary>
    private protected async Task<string> FailToApplyAsync(params string[] options)
    {
        using var refused = await OcfProgram.RunAsync(
            90, ["config", "apply", .. options, Folder.At("next"), "--socket", Socket]);
        return refused.Output + refused.Error;
    }

    /// <summary>One program counts until the change is over, and the other one must hear each number.</summary>
    private protected static async Task CountAsync(Group said, Group heard, Task change, CancellationToken stop)
    {
        await using var messages = heard.ReadAsync(stop).OfType<GroupMessage>().GetAsyncEnumerator(stop);
        for (var (number, afterwards) = (0, 0); afterwards < 10; number++, afterwards += change.IsCompleted ? 1 : 0)
        {
            await said.SendAsync($"{number}");
            Assert.True(await messages.MoveNextAsync());
            Assert.Equal($"{number}", messages.Current.Text);
            await Task.Delay(10, stop);
        }
    }

    private protected int Count(string action, string resource) =>
        File.ReadLines(Folder.At("agents.log")).Count(line => line == $"{action} {resource}");

    private protected Task UntilMembersAsync(string nodes) => UntilStatusSaysAsync($"Online: [ {nodes} ]");

    private protected async Task UntilStartedAsync(params string[] resources)
    {
        foreach (var resource in resources) await UntilStatusSaysAsync($"* {resource}\t(ocf:test:still):\t Started a");
    }

    private protected async Task UntilStatusSaysAsync(string text, string? socket = null)
    {
        var seen = "";
        for (var waited = Stopwatch.StartNew(); waited.Elapsed < Polling.Limit;)
        {
            using var status = await OcfProgram.RunAsync(90, "status", "--counters", "--socket", socket ?? Socket);
            seen = status.ToString();
            if (seen.Contains(text)) return;
            await Task.Delay(500);
        }

        var logs = string.Join('\n', Nodes.Values);
        throw new Xunit.Sdk.XunitException($"the status never says '{text}'\n{seen}\n{logs}");
    }

    /// <summary>
    /// Tests run in parallel, and all nodes use the same port. So each test has loopback addresses of its own, and each
    /// test process its own range from 127.140 on. Tests with fixed addresses stay below that.
    /// </summary>
    private string Address(int index)
    {
        Assert.InRange(index, 0, AddressesPerTest - 1);
        var host = _testNumber % TestsPerSubnet * AddressesPerTest + index + 1;
        return $"127.{140 + Environment.ProcessId % 100}.{_testNumber / TestsPerSubnet}.{host}";
    }
}
