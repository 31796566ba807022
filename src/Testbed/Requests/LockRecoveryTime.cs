using System.Diagnostics;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary>
/// Measures, for <c>ocf real locks</c>, how long two nodes need to take over as masters of a killed node's locks.
/// </summary>
internal static class LockRecoveryTime
{
    /// <summary>
    /// The number of the lost node's locks that a client waits for. It is large enough that both new masters get some.
    /// </summary>
    private const int Awaited = 16;

    /// <summary>The number of lock requests that are in flight at once.</summary>
    private const int BatchSize = 1000;

    /// <param name="nodes">
    /// The three nodes. The last one, n3, is the master of all locks, and clients on the others hold them.
    /// </param>
    /// <param name="processes">The processes of the nodes.</param>
    /// <returns>A sentence for the report.</returns>
    public static async Task<string> MeasureAsync(
        Cluster[] nodes, IReadOnlyList<PinnedProcess> processes, int locks, CancellationToken stop)
    {
        var rules = new LockspaceOptions { Masters = ["n3"] };
        var spaces = await Task.WhenAll(
            nodes.Select(node => node.Locks.OpenSpaceAsync("many", rules, isNew: false, stop)));
        Task<LockHold[]> TakeAsync(IEnumerable<int> numbers, Func<int, int> node) =>
            Task.WhenAll(numbers.Select(i => spaces[node(i)].AcquireAsync($"orders/{i}", cancellation: stop)));

        // n1 and n2 hold the bulk of the locks. n3 holds a few more and n1 waits for these, so that their grant marks
        // the end of the recovery.
        var held = new List<LockHold>();
        foreach (var some in Enumerable.Range(0, locks).Chunk(BatchSize))
            held.AddRange(await TakeAsync(some, i => i % 2));
        await TakeAsync(Enumerable.Range(locks, Awaited), _ => 2);
        var waiting = TakeAsync(Enumerable.Range(locks, Awaited), _ => 0);
        await Task.Delay(TimeSpan.FromSeconds(1), stop);
        await using var views = nodes[0].WatchMembershipAsync(stop).GetAsyncEnumerator(stop);
        await views.MoveNextAsync();

        TimeSpan Used() => processes[0].ProcessorTime + processes[1].ProcessorTime;
        var before = Used();
        var clock = Stopwatch.StartNew();
        processes[^1].Kill();
        while (views.Current.Members.Count == nodes.Length) await views.MoveNextAsync();
        var noticed = clock.Elapsed;
        await waiting;
        var granted = clock.Elapsed;
        var used = Used() - before;

        // The survivors must still hold all their locks.
        foreach (var some in held.Chunk(BatchSize))
        {
            var stolen = await Task.WhenAll(some.Select(hold => spaces[0].TryAcquireAsync(hold.Name)));
            if (stolen.Any(hold => hold is not null) || some.Any(hold => hold.Lost.IsCancellationRequested))
                throw new CommandFailure(ExitCode.ClaimFailed, "a lock of a surviving node was lost in the recovery");
        }

        return $"The master of {Words.Number(locks)} locks was killed. The other nodes had a new view after "
            + $"{Words.Span(noticed)}, and granted\nlocks again {Words.Span(granted - noticed)} later, with "
            + $"{Words.Span(used)} of processor time. No lock was lost. Fencing is not included.";
    }
}
