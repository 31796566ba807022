using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks L6: without a new fault, fencing cuts a node's power or storage at most twice. The second time allows for a
/// request that was in progress when the node came back. A fault of another machine allows one more, because it may
/// make a coordinator forget what it has fenced. An agent failure on another node allows no more.
/// </summary>
internal sealed class FenceLoops(IServiceTruth truth) : IChecker
{
    private const int Most = 2;

    // By node, since its last fault: how often it was fenced, and how often no device confirmed that.
    private readonly (int All, int Unconfirmed, long Since)[] _fenced = new (int, int, long)[truth.Cluster.Nodes.Count];

    // The nodes that fencing has cut off and that are not yet restored, and those of them that no device confirmed.
    private NodeSet _off;
    private NodeSet _unconfirmed;

    // The time of the last machine fault that the counts already allow for.
    private long _machineFaultAt;
    private long _seen;

    public Aspect Judges => Aspect.Fencing | Aspect.Machines;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        ForgetByFaults();
        var entries = truth.Fencing.Entries;
        var fresh = (int)Math.Min(entries.Count, truth.Fencing.Count - _seen);
        _seen = truth.Fencing.Count;
        for (var i = entries.Count - fresh; i < entries.Count; i++)
        {
            var node = entries[i].Target;
            Follow(entries[i]);
            if (!TakesEffect(entries[i]) || _off.Contains(node)) continue;
            _off += node;
            IsExercised = true;
            ref var fenced = ref _fenced[node.Index];
            fenced.All++;
            if (fenced.All > Most && !UnconfirmedFencingExemption.Excuses(truth, fenced.All - fenced.Unconfirmed, Most))
                return $"{truth.Cluster.NameOf(node)} is fenced {fenced.All} times without a new fault";
        }

        return null;
    }

    /// <summary>
    /// Resets the counts of a node that has had a new fault. A fault of another machine lowers its count by one.
    /// </summary>
    private void ForgetByFaults()
    {
        foreach (var node in truth.Cluster.AllNodes)
        {
            ref var fenced = ref _fenced[node.Index];
            if (truth.LastFaultOf(node) > fenced.Since) fenced = (0, 0, truth.LastFaultOf(node));
            else if (truth.LastMachineFaultAt != _machineFaultAt) fenced.All = Math.Max(0, fenced.All - 1);
        }

        _machineFaultAt = truth.LastMachineFaultAt;
    }

    /// <summary>
    /// Records whether the fencing of a node was confirmed, and counts an unconfirmed one when the node is restored.
    /// </summary>
    private void Follow(FencingEntry entry)
    {
        var node = entry.Target;
        if (entry.Kind == FencingKind.Told && _off.Contains(node))
            _unconfirmed = entry.Outcome is PowerOutcome.Failed or PowerOutcome.Unknown
                ? _unconfirmed + node
                : _unconfirmed - node;
        if (entry.Kind != FencingKind.Restored) return;
        if (_unconfirmed.Contains(node)) _fenced[node.Index].Unconfirmed++;
        _off -= node;
        _unconfirmed -= node;
    }

    /// <summary>
    /// Returns whether the entry shows that the target was really fenced, after its last fault. A watchdog reset is
    /// recorded as the node's answer about itself.
    /// </summary>
    private bool TakesEffect(FencingEntry entry) => entry.Time > truth.LastFaultOf(entry.Target)
        && (entry.Kind == FencingKind.Cut
            || (entry.Kind == FencingKind.Answered && entry.By == entry.Target && !truth.HasPower(entry.Target)));
}
