using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// The names that a master has recalled and keeps, because several nodes use them (paper 4.5). Moving such a name with
/// each client would cost more than keeping it. A name that becomes idle, or is used by only one node, may be delegated
/// again.
/// </summary>
internal sealed class SharedNames(ViewId view)
{
    private const int Most = 10_000;

    /// <summary>A name stops being shared after one such period in which the requesting node has not changed.</summary>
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
        if (_names.TryGetValue(name, out var use) && use.Last != user)
        {
            use.Last = user;
            use.IsMixed = true;
        }
    }

    /// <summary>Ends a period, and forgets the names whose requesting node has not changed during it.</summary>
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

        /// <summary>Whether the requesting node has changed in this period.</summary>
        public bool IsMixed { get; set; }
    }
}

/// <summary>The timer for checking which names are still shared.</summary>
internal sealed record SharingDue(ViewId View) : MasterAlarm(View);
