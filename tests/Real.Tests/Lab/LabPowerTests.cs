using Microsoft.Win32.SafeHandles;
using Ocf.Kernel;
using Ocf.Lab;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>A machine of the lab gets power whatever else the kernel is busy with. Needs root.</summary>
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents)]
[Slow]
public sealed class LabPowerTests
{
    /// <summary>The kernel's list of children has gaps while processes end, so it cannot say which is new.</summary>
    [Fact]
    public async Task A_machine_is_not_taken_for_another_one()
    {
        using var folder = new TemporaryFolder();
        using var children = new ChildRunner();
        var nodes = Enumerable.Range(0, 8).Select(i => new LabNode(
            new NodeId((byte)i), $"n{i}", new LabShell(children), (_, _) => { }, folder.At($"n{i}"),
            LabProgram.Current))
            .ToList();

        await Task.WhenAll(
            nodes.Select(node => Task.Factory.StartNew(node.PowerOn, TaskCreationOptions.LongRunning)));

        Assert.All(nodes, node =>
            Assert.Contains($"hostname {node.Name};", File.ReadAllText($"/proc/{node.InitProcessId}/cmdline")));
        nodes.ForEach(node => node.PowerOff());
    }

    /// <summary>The kernel removes the links of a namespace some time after its last use.</summary>
    [Fact]
    public async Task A_machine_boots_while_the_network_of_its_last_incarnation_is_still_there()
    {
        using var run = new OcfProgram("real", "run", LabRuns.Scenario("crash.yaml"));
        var (end, held) = (run.EndAsync(80), new Dictionary<string, SafeFileHandle>());
        while (await Task.WhenAny(end, Task.Delay(500)) != end) HoldNetworks(run.Id, held);
        foreach (var network in held.Values) network.Dispose();

        Assert.True(await end == 0, run.ToString());
        Assert.True(held.Count >= 6); // Of this test, of the lab, and of four incarnations of machines.
    }

    private static void HoldNetworks(int process, Dictionary<string, SafeFileHandle> held)
    {
        try
        {
            var network = new FileInfo($"/proc/{process}/ns/net");
            if (network.LinkTarget is { } name && !held.ContainsKey(name))
                held[name] = File.OpenHandle(network.FullName);
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return;
        }

        foreach (var child in LabNode.GetChildProcesses(process)) HoldNetworks(child, held);
    }
}
