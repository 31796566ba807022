using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Tracks the lock names that several nodes use, so that their master does not delegate them (paper 4.5).
/// </summary>
/// <remarks>
/// The master of a name is the member that grants the locks on it. If only n1 uses a name, the master delegates the
/// granting to n1. When n2 asks for the name too, the master recalls it from n1 and adds it here, because moving it
/// back and forth would cost more than granting centrally. A name that becomes idle, or is used by only one node, is
/// forgotten, and may be delegated again.
/// </remarks>
internal sealed class SharedNames(ViewId view)
{
    private const int MaxNames = 10_000;

    /// <summary>A name stops being shared after one such period in which the requesting node has not changed.</summary>
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(1);

    private readonly SortedDictionary<string, NameUsage> _names = new(StringComparer.Ordinal);
    private bool _isTimerSet;

    public bool Contains(string name) => _names.ContainsKey(name);

    public void Add(string name, NodeId requester, Effects effects)
    {
        Invariant.That(!Contains(name));
        // Bound the memory. Forgetting a name is harmless: it only allows the name to be delegated again.
        if (_names.Count == MaxNames) _names.Clear();
        _names.Add(name, new NameUsage { LastRequester = requester, HasRequesterChanged = true });
        EnsureTimer(effects);
    }

    public void RecordRequest(string name, NodeId requester)
    {
        Invariant.That(_isTimerSet || _names.Count == 0);
        if (_names.TryGetValue(name, out var usage) && usage.LastRequester != requester)
        {
            usage.LastRequester = requester;
            usage.HasRequesterChanged = true;
        }
    }

    /// <summary>Ends a period, and forgets the names whose requesting node has not changed during it.</summary>
    public void OnTimer(Effects effects)
    {
        Invariant.That(_isTimerSet);
        _isTimerSet = false;
        foreach (var (name, usage) in _names.ToArray())
            if (usage.HasRequesterChanged) usage.HasRequesterChanged = false;
            else _names.Remove(name);
        if (_names.Count > 0) EnsureTimer(effects);
    }

    private void EnsureTimer(Effects effects)
    {
        Invariant.That(_names.Count is > 0 and <= MaxNames);
        if (!_isTimerSet) effects.After(Period, new SharingDue(view));
        _isTimerSet = true;
    }

    private sealed class NameUsage
    {
        public NodeId LastRequester { get; set; }

        /// <summary>Whether the requesting node has changed in this period.</summary>
        public bool HasRequesterChanged { get; set; }
    }
}

/// <summary>The timer for checking which names are still shared.</summary>
internal sealed record SharingDue(ViewId View) : MasterAlarm(View);
