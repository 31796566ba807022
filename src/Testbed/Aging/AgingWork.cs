using Ocf.Client;
using Ocf.Groups;
using Ocf.Locks;
using Ocf.Monitoring;

namespace Ocf.Cli;

/// <summary>Fills what running nodes keep besides an <see cref="AgedState"/>, by the requests of clients.</summary>
internal static class AgingWork
{
    private const int Commands = 500;

    /// <summary>More than the state keeps.</summary>
    private const int Revisions = 22;

    /// <summary>As many as a node caches, and as a master remembers to be shared.</summary>
    private const int LockNames = 10_000;

    /// <summary>As many groups with dynamic voting as a node remembers.</summary>
    private const int GroupNames = 10_000;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <param name="nodes">A client of each node.</param>
    public static async Task RunAsync(IReadOnlyList<Cluster> nodes, CancellationToken stop)
    {
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = 32, CancellationToken = stop };
        var status = await WhenFormedAsync(nodes, stop);
        var (node, last) = (nodes[0], status.Nodes[^1].Name);
        var file = (await node.Configuration.GetAsync(stop)).File;
        for (var i = 0; i < Revisions; i++)
            await node.Configuration.ChangeAsync(file = [.. file, .. "\n# aged\n"u8], null, null, stop);
        for (var i = 0; i < Commands / 2; i++)
        {
            await node.Orders.StandbyAsync(last, stop);
            await node.Orders.UnstandbyAsync(last, stop);
        }

        // Each change of an attribute is one in the history of every node.
        await Parallel.ForAsync(0, ChangeHistory.Capacity, parallel, async (i, token) =>
            await node.State.SetAsync(new AttributeName(AttributeName.Permanent, last, "aged").Key, $"{i}", token));
        await Parallel.ForAsync(0, LockNames, parallel, async (i, token) =>
        {
            await using var shared = await node.Locks.AcquireAsync($"aged/{i}", LockMode.Null, cancellation: token);
            foreach (var (index, each) in nodes.Index())
            {
                await (await each.Locks.AcquireAsync($"aged/{i}", cancellation: token)).DisposeAsync();
                await (await each.Locks.AcquireAsync($"aged/{index}/{i}", cancellation: token)).DisposeAsync();
            }
        });
        await Parallel.ForAsync(0, GroupNames, parallel, async (i, token) =>
            await FormGroupAsync(nodes, $"aged-{i}", token));
    }

    /// <summary>Waits until all nodes are members and at rest.</summary>
    public static async Task<ClusterStatus> WhenFormedAsync(IReadOnlyList<Cluster> nodes, CancellationToken stop)
    {
        await WaitAsync("the nodes form no cluster", async () =>
            (await nodes[0].GetMembershipAsync(stop)).Members.Count == nodes.Count, stop);
        await nodes[0].Orders.SettleAsync(Timeout, stop);
        return await nodes[0].GetStatusAsync(stop);
    }

    /// <summary>A node that does not answer yet counts as false.</summary>
    public static async Task WaitAsync(string failure, Func<Task<bool>> condition, CancellationToken stop)
    {
        for (var clock = System.Diagnostics.Stopwatch.StartNew(); clock.Elapsed < Timeout; await Task.Delay(2, stop))
        {
            try
            {
                if (await condition()) return;
            }
            catch (Exception fault) when (fault is NodeUnavailableException or HttpRequestException)
            {
                // It is starting.
            }
        }

        throw new CommandFailure(ExitCode.Unavailable, failure);
    }

    /// <summary>All nodes have a member until each has quorum, so all remember that primary.</summary>
    private static async Task FormGroupAsync(IReadOnlyList<Cluster> nodes, string name, CancellationToken stop)
    {
        var options = new GroupOptions { Quorum = Client.GroupQuorum.LastView };
        var members = await Task.WhenAll(nodes.Select(node => node.JoinAsync(name, options, stop)));
        foreach (var member in members)
            await member.ReadAsync(stop).FirstAsync(each => each is GroupQuorumChanged { HasQuorum: true }, stop);
        foreach (var member in members) await member.DisposeAsync();
    }
}
