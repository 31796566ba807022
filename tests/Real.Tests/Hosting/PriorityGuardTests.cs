using Ocf.Lab;

namespace Ocf.Tests;

/// <summary>The node's thread waits for ordinary ones in a garbage collection, so they must find a processor.</summary>
[Needs(Need.Realtime, Need.Namespaces)]
public sealed class PriorityGuardTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact, Slow]
    public async Task All_threads_of_a_late_node_are_raised_for_moments_by_a_process_that_ends_with_the_node()
    {
        await File.WriteAllTextAsync(_folder.At("cluster.yaml"), """
            name: alone
            key-file: key
            nodes:
              only: {address: 127.0.0.1}
            properties: {fencing-enabled: false}
            """);
        using var made = await OcfProgram.RunAsync(90, "node", "keygen", _folder.At("key"));
        using var node = new OcfProgram(
            "unshare", new DirectoryInfo(_folder.Path), "--net", "sh", "-ec", "ip link set lo up; exec \"$@\"", "sh",
            OcfProgram.Tested, "node", "run", "--config", "cluster.yaml", "--node", "only", "--data", "data",
            "--socket", "control.sock");
        await node.UntilLoggedAsync("has quorum");

        // As in a collection, no thread of the node can help.
        Signals.Send("STOP", $"{node.Id}");
        await Polling.UntilAsync(() => ThreadPriorities.HasRealtimePolicy(node.Id), "the main thread is raised");
        await Polling.UntilAsync(() => !ThreadPriorities.HasRealtimePolicy(node.Id), "it is ordinary again");

        var guard = Assert.Single(LabNode.GetChildProcesses(node.Id));
        node.Kill();
        await Polling.UntilGoneAsync($"{guard}");
    }
}
