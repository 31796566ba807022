using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The names about which this node decides in place of their masters (paper 4.5), because its clients alone have used
/// them. They stay here while no client has a lock of them, so the next lock costs no message.
/// </summary>
internal sealed class DelegatedNames
{
    /// <summary>Beyond that they are given back: each takes memory here and at its master.</summary>
    private const int Enough = 10_000;

    private readonly LinkedList<(string Name, ulong Token)> _order = [];
    private readonly SortedDictionary<string, LinkedListNode<(string Name, ulong Token)>> _byName =
        new(StringComparer.Ordinal);

    public int Count => _byName.Count;

    /// <summary>The name that has waited longest for this question, if there are too many; else null.</summary>
    public string? Surplus
    {
        get
        {
            if (_order.Count <= Enough || _order.First is not { } oldest) return null;
            _order.RemoveFirst();
            _order.AddLast(oldest);
            return oldest.Value.Name;
        }
    }

    /// <summary>A new view begins, in which every master decides itself at first.</summary>
    public void Clear()
    {
        Invariant.That(_order.Count == _byName.Count);
        _order.Clear();
        _byName.Clear();
    }

    public bool Contains(string name) => _byName.Count > 0 && _byName.ContainsKey(name);

    /// <param name="token">That of the grant with which the name came. It tells this delegation from others.</param>
    public void Add(string name, ulong token)
    {
        Invariant.That(token > 0);
        _byName.Add(name, _order.AddLast((name, token)));
    }

    /// <returns>False if this delegation is over.</returns>
    public bool IsInForce(string name, ulong token) => _byName.TryGetValue(name, out var at) && at.Value.Token == token;

    /// <returns>The token with which it came.</returns>
    public ulong Remove(string name)
    {
        Invariant.That(_byName.ContainsKey(name));
        var at = _byName[name];
        _byName.Remove(name);
        _order.Remove(at);
        return at.Value.Token;
    }
}
