using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The lock names that their masters have delegated to this node (paper 4.5), because only its clients have used them.
/// A master is the member that normally grants the locks on a name; for a delegated name, this node grants them itself.
/// A name stays delegated even while no client holds a lock on it, so the next lock costs no message.
/// </summary>
internal sealed class DelegatedNames
{
    /// <summary>
    /// Beyond this number, names are returned to their masters, because each takes memory on both nodes.
    /// </summary>
    private const int MaxRetainedNames = 10_000;

    private readonly LinkedList<(string Name, ulong Token)> _rotation = [];
    private readonly SortedDictionary<string, LinkedListNode<(string Name, ulong Token)>> _byName =
        new(StringComparer.Ordinal);

    public int Count => _byName.Count;

    /// <summary>
    /// The next name to consider returning if there are too many, or else null. Each read moves that name to the end,
    /// so names are offered in rotation.
    /// </summary>
    public string? NextSurplusName
    {
        get
        {
            if (_rotation.Count <= MaxRetainedNames || _rotation.First is not { } oldest) return null;
            _rotation.RemoveFirst();
            _rotation.AddLast(oldest);
            return oldest.Value.Name;
        }
    }

    /// <summary>Drops all delegations, because a new view starts with none.</summary>
    public void Clear()
    {
        Invariant.That(_rotation.Count == _byName.Count);
        _rotation.Clear();
        _byName.Clear();
    }

    public bool Contains(string name) => _byName.Count > 0 && _byName.ContainsKey(name);

    /// <param name="token">The token of the grant that delegated the name, which identifies this delegation.</param>
    public void Add(string name, ulong token)
    {
        Invariant.That(token > 0);
        _byName.Add(name, _rotation.AddLast((name, token)));
    }

    /// <summary>Whether the name is still delegated, by the grant with this token.</summary>
    public bool IsDelegatedBy(string name, ulong token) =>
        _byName.TryGetValue(name, out var listNode) && listNode.Value.Token == token;

    /// <summary>Ends the delegation of a name.</summary>
    /// <returns>The token of the delegation.</returns>
    public ulong Remove(string name)
    {
        Invariant.That(_byName.ContainsKey(name));
        var listNode = _byName[name];
        _byName.Remove(name);
        _rotation.Remove(listNode);
        return listNode.Value.Token;
    }
}
