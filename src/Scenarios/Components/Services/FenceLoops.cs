using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// L6: without a new fault, a node loses its power or storage to fencing at most twice. The second time allows for a
/// request that was under way when the node came back.
/// </summary>
internal sealed class FenceLoops(IServiceTruth truth) : IChecker
{
    private const int Most = 2;

    private readonly int[] _fenced = new int[truth.Cluster.Nodes.Count];
    private NodeSet _off;
    private long _countedSince;
    private long _seen;

    public Aspect Judges => Aspect.Fencing;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        if (_countedSince != truth.LastFaultAt) Array.Clear(_fenced);
        var entries = truth.Fencing.Entries;
        var fresh = (int)Math.Min(entries.Count, truth.Fencing.Count - _seen);
        (_seen, _countedSince) = (truth.Fencing.Count, truth.LastFaultAt);
        for (var i = entries.Count - fresh; i < entries.Count; i++)
        {
            var node = entries[i].Target;
            if (entries[i].Kind == FencingKind.Restored) _off -= node;
            if (!TakesEffect(entries[i]) || _off.Contains(node)) continue;
            (_off, IsExercised) = (_off + node, true);
            if (++_fenced[node.Index] > Most)
                return $"{truth.Cluster.NameOf(node)} is fenced {_fenced[node.Index]} times without a new fault";
        }

        return null;
    }

    /// <summary>A watchdog answers for its own node.</summary>
    private bool TakesEffect(FencingEntry entry) => entry.Time > truth.LastFaultAt && (entry.Kind == FencingKind.Cut
        || (entry.Kind == FencingKind.Answered && entry.By == entry.Target && !truth.HasPower(entry.Target)));
}
