using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The lock names that have been delegated to this node (paper 4.5). Normally one member, the name's master, grants
/// all locks on a name. If only this node's clients use the name, the master delegates it, and this node grants the
/// locks itself. A name stays delegated even while no client holds a lock on it, so the next lock costs no message.
/// </summary>
internal sealed class DelegatedNames
{
    /// <summary>
    /// Beyond this number, names are returned to their masters, because each takes memory on both nodes.
    /// </summary>
    private const int MaxRetainedNames = 10_000;

    // The names with the tokens of their delegations, in the order in which they are offered for return.
    private readonly LinkedList<(string Name, ulong Token)> _rotation = [];
    private readonly SortedDictionary<string, LinkedListNode<(string Name, ulong Token)>> _byName =
        new(StringComparer.Ordinal);

    public int Count => _byName.Count;

    /// <summary>
    /// The next name to consider returning to its master; null unless there are too many. Reading this property has a
    /// side effect: it moves the name to the end of the rotation, so that the next read offers another name.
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

    /// <summary>
    /// Records a delegation. It is identified by <paramref name="token"/>, the fencing token of the grant that made it.
    /// </summary>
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
