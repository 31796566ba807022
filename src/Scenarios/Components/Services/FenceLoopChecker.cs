using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant L6 (<c>no-fence-loop</c>): without a new fault, fencing cuts a node's power or storage at most
/// twice. The second time allows for a request that was in progress when the node came back. Each fault of another
/// machine allows one more fencing, because that fault may make a coordinator forget what it has fenced. An agent
/// failure on another node allows none.
/// </summary>
internal sealed class FenceLoopChecker(IServiceTruth truth) : IChecker
{
    private const int MaxFencings = 2;

    // By node: how often it was fenced since its last fault (All), how many of these fencings no device confirmed, and
    // the time of that fault (Since).
    private readonly (int All, int Unconfirmed, long Since)[] _fencingCounts =
        new (int, int, long)[truth.Cluster.Nodes.Count];

    // By node: when it was last fenced.
    private readonly long[] _fencedAt = new long[truth.Cluster.Nodes.Count];

    // By node: how often it was fenced since it last went a whole fence-loop-window without a fencing.
    private readonly int[] _countsSinceWindow = new int[truth.Cluster.Nodes.Count];

    // The nodes that fencing has cut off and that are not yet restored, and those of them that no device confirmed.
    private NodeSet _cutOff;
    private NodeSet _unconfirmed;

    // The time of the last machine fault that the counts already allow for.
    private long _machineFaultAt;
    private long _processedEntryCount;

    public Aspect Judges => Aspect.Fencing | Aspect.Machines;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        AdjustCountsForNewFaults();
        var entries = truth.Fencing.Entries;
        // Entries has only the most recent entries of the fencing log, while Count includes all that were ever added.
        var newEntryCount = (int)Math.Min(entries.Count, truth.Fencing.Count - _processedEntryCount);
        _processedEntryCount = truth.Fencing.Count;
        for (var i = entries.Count - newEntryCount; i < entries.Count; i++)
        {
            var node = entries[i].Target;
            TrackConfirmation(entries[i]);
            if (!ShowsEffectiveFencing(entries[i]) || _cutOff.Contains(node)) continue;
            _cutOff += node;
            IsExercised = true;
            ref var counts = ref _fencingCounts[node.Index];
            counts.All++;
            var sinceLastFencing = TimeSpan.FromTicks(entries[i].Time - _fencedAt[node.Index]);
            _fencedAt[node.Index] = entries[i].Time;
            if (sinceLastFencing >= truth.Cluster.Properties.FenceLoopWindow) _countsSinceWindow[node.Index] = 0;
            _countsSinceWindow[node.Index]++;
            if (counts.All <= MaxFencings) continue;
            var confirmedCount = counts.All - counts.Unconfirmed;
            if (UnconfirmedFencingExemption.Excuses(truth, confirmedCount, MaxFencings)) continue;
            if (FenceLoopAllowedExemption.Excuses(truth, _countsSinceWindow[node.Index], MaxFencings)) continue;
            return $"{truth.Cluster.NameOf(node)} is fenced {counts.All} times without a new fault";
        }

        return null;
    }

    /// <summary>
    /// Resets the counts of a node that has had a new fault. A fault of another machine lowers its count by one.
    /// </summary>
    private void AdjustCountsForNewFaults()
    {
        foreach (var node in truth.Cluster.AllNodes)
        {
            ref var counts = ref _fencingCounts[node.Index];
            if (truth.LastFaultAffecting(node) > counts.Since) counts = (0, 0, truth.LastFaultAffecting(node));
            else if (truth.LastMachineFaultAt != _machineFaultAt) counts.All = Math.Max(0, counts.All - 1);
        }

        _machineFaultAt = truth.LastMachineFaultAt;
    }

    /// <summary>
    /// Records whether the fencing of a node was confirmed, and counts an unconfirmed one when the node is restored.
    /// </summary>
    private void TrackConfirmation(FencingEntry entry)
    {
        var node = entry.Target;
        // A Told entry has the outcome that the fence device has reported to the requester.
        if (entry.Kind == FencingKind.Told && _cutOff.Contains(node))
        {
            if (entry.Outcome is PowerOutcome.Failed or PowerOutcome.Unknown) _unconfirmed += node;
            else _unconfirmed -= node;
        }

        if (entry.Kind != FencingKind.Restored) return;
        if (_unconfirmed.Contains(node)) _fencingCounts[node.Index].Unconfirmed++;
        _cutOff -= node;
        _unconfirmed -= node;
    }

    /// <summary>
    /// Returns whether the entry shows that the target was really fenced, after its last fault.
    /// </summary>
    private bool ShowsEffectiveFencing(FencingEntry entry)
    {
        if (entry.Time <= truth.LastFaultAffecting(entry.Target)) return false;
        return entry.Kind == FencingKind.Cut || IsWatchdogReset(entry);
    }

    /// <summary>The log records a watchdog reset as an answer by the target itself, which then has no power.</summary>
    private bool IsWatchdogReset(FencingEntry entry) =>
        entry.Kind == FencingKind.Answered && entry.By == entry.Target && !truth.HasPower(entry.Target);
}
