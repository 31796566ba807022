using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// The names that a master has called back and keeps, because several nodes use them (paper 4.5). A name that moved
/// with each client would cost more than one that stays. A name that is idle, or used by one node, may move again.
/// </summary>
internal sealed class SharedNames(ViewId view)
{
    private const int Most = 10_000;

    /// <summary>A name is shared until no second node has asked for it in one such period.</summary>
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(1);

    private readonly SortedDictionary<string, Use> _names = new(StringComparer.Ordinal);
    private bool _isDue;

    public bool Contains(string name) => _names.ContainsKey(name);

    public void Add(string name, NodeId user, Effects effects)
    {
        Invariant.That(!Contains(name));
        if (_names.Count == Most) _names.Clear();
        _names.Add(name, new Use { Last = user, IsMixed = true });
        Wake(effects);
    }

    public void OnAsked(string name, NodeId user)
    {
        Invariant.That(_isDue || _names.Count == 0);
        if (_names.TryGetValue(name, out var use) && use.Last != user) (use.Last, use.IsMixed) = (user, true);
    }

    public void OnDue(Effects effects)
    {
        Invariant.That(_isDue);
        _isDue = false;
        foreach (var (name, use) in _names.ToArray())
            if (use.IsMixed) use.IsMixed = false;
            else _names.Remove(name);
        if (_names.Count > 0) Wake(effects);
    }

    private void Wake(Effects effects)
    {
        Invariant.That(_names.Count is > 0 and <= Most);
        if (!_isDue) effects.After(Period, new SharingDue(view));
        _isDue = true;
    }

    private sealed class Use
    {
        public NodeId Last { get; set; }

        /// <summary>The user has changed in this period.</summary>
        public bool IsMixed { get; set; }
    }
}

/// <summary>Time to look which names are still shared.</summary>
internal sealed record SharingDue(ViewId View) : MasterAlarm(View);
