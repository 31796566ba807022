using System.Diagnostics;
using Ocf.Cli;
using Ocf.Client;

namespace Ocf.TestbedCli;

/// <summary>
/// Measures, for <c>ocf real locks</c>, how long two nodes need to take over as masters of a killed node's locks. A
/// lock's master is the node that manages it and grants it to clients.
/// </summary>
internal static class LockRecoveryTime
{
    /// <summary>
    /// The number of the lost node's locks that a client waits for. It is large enough that both new masters get some.
    /// </summary>
    private const int AwaitedLockCount = 16;

    /// <summary>The number of lock requests that are in flight at once.</summary>
    private const int BatchSize = 1000;

    /// <param name="nodes">
    /// The three nodes. The last one, n3, is the master of all locks, and clients on the others hold them.
    /// </param>
    /// <param name="processes">The processes of the nodes.</param>
    /// <returns>A sentence for the report.</returns>
    public static async Task<string> MeasureAsync(
        Cluster[] nodes, IReadOnlyList<PinnedProcess> processes, int lockCount, CancellationToken stop)
    {
        var options = new LockspaceOptions { Masters = ["n3"] };
        var spaces = await Task.WhenAll(
            nodes.Select(node => node.Locks.OpenSpaceAsync("many", options, isNew: false, stop)));
        // Acquires one lock for each number, through the node whose index the function returns for that number.
        Task<LockHold[]> AcquireAllAsync(IEnumerable<int> numbers, Func<int, int> nodeIndexOf) =>
            Task.WhenAll(numbers.Select(i => spaces[nodeIndexOf(i)].AcquireAsync($"orders/{i}", cancellation: stop)));

        // n1 and n2 hold the bulk of the locks. n3 holds a few more and n1 waits for these, so that their grant marks
        // the end of the recovery.
        var held = new List<LockHold>();
        foreach (var batch in Enumerable.Range(0, lockCount).Chunk(BatchSize))
            held.AddRange(await AcquireAllAsync(batch, i => i % 2));
        await AcquireAllAsync(Enumerable.Range(lockCount, AwaitedLockCount), _ => 2);
        var grantsAfterRecovery = AcquireAllAsync(Enumerable.Range(lockCount, AwaitedLockCount), _ => 0);
        // Give the waiting requests time to reach the master.
        await Task.Delay(TimeSpan.FromSeconds(1), stop);
        await using var views = nodes[0].WatchMembershipAsync(stop).GetAsyncEnumerator(stop);
        await views.MoveNextAsync();

        // Kill n3, and time first the new view and then the grants.
        TimeSpan SurvivorCpuTime() => processes[0].ProcessorTime + processes[1].ProcessorTime;
        var cpuTimeBefore = SurvivorCpuTime();
        var clock = Stopwatch.StartNew();
        processes[^1].Kill();
        while (views.Current.Members.Count == nodes.Length) await views.MoveNextAsync();
        var newViewAfter = clock.Elapsed;
        await grantsAfterRecovery;
        var grantedAfter = clock.Elapsed;
        var cpuTime = SurvivorCpuTime() - cpuTimeBefore;

        // The survivors must still hold all their locks.
        foreach (var batch in held.Chunk(BatchSize))
        {
            var stolen = await Task.WhenAll(batch.Select(hold => spaces[0].TryAcquireAsync(hold.Name)));
            if (stolen.Any(hold => hold is not null) || batch.Any(hold => hold.Lost.IsCancellationRequested))
                throw new CommandFailure(ExitCode.ClaimFailed, "a lock of a surviving node was lost in the recovery");
        }

        return $"The master of {HumanFormat.Number(lockCount)} locks was killed. The other nodes had a new view after "
            + $"{HumanFormat.Duration(newViewAfter)}, and granted\nlocks again "
            + $"{HumanFormat.Duration(grantedAfter - newViewAfter)} later, with "
            + $"{HumanFormat.Duration(cpuTime)} of processor time. No lock was lost. Fencing is not included.";
    }
}
