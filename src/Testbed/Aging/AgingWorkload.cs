using Ocf.Cli;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Locks;
using Ocf.Monitoring;

namespace Ocf.TestbedCli;

/// <summary>
/// Makes running nodes resemble a cluster that has run for a long time, by filling their in-memory caches and histories
/// through client requests. It complements <see cref="AgedState"/>, which does not cover these.
/// </summary>
internal static class AgingWorkload
{
    /// <summary>How many operator commands are sent, as pairs of standby and unstandby.</summary>
    private const int Commands = 500;

    /// <summary>More configuration revisions than the state keeps.</summary>
    private const int Revisions = 22;

    /// <summary>
    /// Enough lock names to fill two caches: a node's cache of its own locks, and the names that a lock's master (the
    /// node that grants it) remembers as used by several nodes.
    /// </summary>
    private const int LockNames = 10_000;

    /// <summary>
    /// Enough process groups to fill a node's memory of the last view in which each group had quorum.
    /// </summary>
    private const int GroupNames = 10_000;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <summary>Waits for the cluster to form, and then sends the requests that age it.</summary>
    /// <param name="nodes">A client of each node.</param>
    public static async Task RunAsync(IReadOnlyList<Cluster> nodes, CancellationToken stop)
    {
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = 32, CancellationToken = stop };
        var status = await WaitUntilFormedAsync(nodes, stop);
        var firstNode = nodes[0];
        var lastNodeName = status.Nodes[^1].Name;
        var file = (await firstNode.Configuration.GetAsync(stop)).File;
        for (var i = 0; i < Revisions; i++)
        {
            file = [.. file, .. "\n# aged\n"u8];
            await firstNode.Configuration.ChangeAsync(file, expected: null, options: null, stop);
        }

        for (var i = 0; i < Commands / 2; i++)
        {
            await firstNode.Orders.StandbyAsync(lastNodeName, stop);
            await firstNode.Orders.UnstandbyAsync(lastNodeName, stop);
        }

        // Each change of an attribute adds an entry to the change history of every node.
        await Parallel.ForAsync(0, ChangeHistory.Capacity, parallel, async (i, token) =>
            await firstNode.State
                .SetAsync(new AttributeName(AttributeName.Permanent, lastNodeName, "aged").Key, $"{i}", token));
        // Each node acquires and releases one name that all nodes use, and one that only it uses. Meanwhile a lock in
        // the mode Null, which blocks nobody, keeps the common name in use.
        await Parallel.ForAsync(0, LockNames, parallel, async (i, token) =>
        {
            await using var shared =
                await firstNode.Locks.AcquireAsync($"aged/{i}", LockMode.Null, cancellation: token);
            foreach (var (index, client) in nodes.Index())
            {
                await (await client.Locks.AcquireAsync($"aged/{i}", cancellation: token)).DisposeAsync();
                await (await client.Locks.AcquireAsync($"aged/{index}/{i}", cancellation: token)).DisposeAsync();
            }
        });
        await Parallel.ForAsync(0, GroupNames, parallel, async (i, token) =>
            await FormGroupAsync(nodes, $"aged-{i}", token));
    }

    /// <summary>Waits until all nodes are members and the cluster has settled.</summary>
    public static async Task<ClusterStatus> WaitUntilFormedAsync(IReadOnlyList<Cluster> nodes, CancellationToken stop)
    {
        await PollUntilAsync("the nodes form no cluster", async () =>
            (await nodes[0].GetMembershipAsync(stop)).Members.Count == nodes.Count, stop);
        await nodes[0].Orders.SettleAsync(Timeout, stop);
        return await nodes[0].GetStatusAsync(stop);
    }

    /// <summary>
    /// Polls until the condition holds, and fails after the timeout. A node that does not answer yet counts as false.
    /// </summary>
    public static async Task PollUntilAsync(string timeoutMessage, Func<Task<bool>> condition, CancellationToken stop)
    {
        var clock = System.Diagnostics.Stopwatch.StartNew();
        while (clock.Elapsed < Timeout)
        {
            try
            {
                if (await condition()) return;
            }
            catch (Exception fault) when (fault is NodeUnavailableException or HttpRequestException)
            {
                // The node or the monitor is still starting.
            }

            await Task.Delay(millisecondsDelay: 2, stop);
        }

        throw new CommandFailure(ExitCode.Unavailable, timeoutMessage);
    }

    /// <summary>
    /// Joins a group on all nodes, and leaves only once each member has quorum. Every node then remembers that view of
    /// the group.
    /// </summary>
    private static async Task FormGroupAsync(IReadOnlyList<Cluster> nodes, string name, CancellationToken stop)
    {
        var options = new GroupOptions { Quorum = Client.GroupQuorum.LastView };
        var members = await Task.WhenAll(nodes.Select(node => node.JoinAsync(name, options, stop)));
        foreach (var member in members)
            await member.ReadAsync(stop)
                .FirstAsync(groupEvent => groupEvent is GroupQuorumChanged { HasQuorum: true }, stop);
        foreach (var member in members) await member.DisposeAsync();
    }
}
