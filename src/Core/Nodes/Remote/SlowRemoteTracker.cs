using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides which remote nodes stay out of the view, because their disks are too slow to accept it in time. Each view
/// that lists such a node cancels its fencing and blocks all plans until the deadline
/// (scenario <c>a-remote-node-with-a-slow-disk-holds-up-no-start</c>). Each new incarnation that is listed must also be
/// fenced again (scenario <c>a-remote-node-with-a-slow-disk-is-not-reset-again-and-again</c>).
/// </summary>
internal sealed class SlowRemoteTracker
{
    /// <summary>After this many missed deadlines in a row, a remote node with a slow disk stays out.</summary>
    private const int MissesToGiveUp = 3;

    // By node index.
    private readonly Suspicion[] _suspicions = new Suspicion[NodeSet.Capacity];

    /// <summary>
    /// Ends the row of misses, but the next incarnation remains suspect. A slow disk is sometimes fast enough, and by
    /// then the node may have been told to reset (scenario <c>one-timely-view-does-not-clear-a-slow-remote-node</c>).
    /// </summary>
    public void OnViewAccepted(NodeId node) => _suspicions[node.Index] = _suspicions[node.Index] with { Misses = 0 };

    public void OnDeadlineMissed(NodeId node, ulong incarnation)
    {
        var previous = _suspicions[node.Index];
        _suspicions[node.Index] = previous with
        {
            Misses = previous.Misses + 1,
            Incarnation = incarnation,
            HasEverMissed = true,
        };
    }

    /// <summary>
    /// Notices the nodes that have restarted since they missed a deadline. A new incarnation reports a healthy disk
    /// until it has tested it, so it stays out for that time.
    /// </summary>
    public void NoticeRestarts(Instant now, Connectivity connectivity, TimingOptions timing, Effects effects)
    {
        foreach (var node in connectivity.Reachable)
        {
            var suspicion = _suspicions[node.Index];
            var incarnation = connectivity.Said[node.Index].Incarnation;
            var isSuspect = suspicion.Misses > 0 || suspicion.HasEverMissed;
            if (!isSuspect || incarnation <= suspicion.Incarnation) continue;
            var testDuration = SlowDiskDetector.GetTimeToTrustedVerdict(timing);
            _suspicions[node.Index] =
                new Suspicion(MissesToGiveUp, incarnation, HasEverMissed: false, TestedAt: now + testDuration);
            effects.After(testDuration, LookDue.Instance);
        }
    }

    public bool StaysOut(Instant now, NodeId node, Connectivity connectivity)
    {
        var suspicion = _suspicions[node.Index];
        var mayBeSlow = now < suspicion.TestedAt || connectivity.SlowDisks.Contains(node);
        return suspicion.Misses >= MissesToGiveUp && mayBeSlow;
    }

    /// <param name="Misses">How many views in a row the node has not accepted in time.</param>
    /// <param name="Incarnation">The newest incarnation that is under suspicion.</param>
    /// <param name="HasEverMissed">Whether that incarnation has missed any deadline.</param>
    /// <param name="TestedAt">From when that incarnation's report of its disk can be trusted.</param>
    private readonly record struct Suspicion(int Misses, ulong Incarnation, bool HasEverMissed, Instant TestedAt);
}
