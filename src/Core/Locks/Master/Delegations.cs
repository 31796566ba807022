using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// The names that a master has left to the nodes whose clients alone use them (paper 4.5). When a client elsewhere
/// wants a lock of such a name, the master calls the name back, and decides itself while the name is shared.
/// </summary>
internal sealed class Delegations(View view)
{
    private readonly SortedDictionary<string, Delegation> _names = new(StringComparer.Ordinal);
    private readonly SharedNames _shared = new(view.Id);

    /// <summary>
    /// What the next masters should know, if the delegate is lost while others wait: a client there may have written.
    /// </summary>
    public IEnumerable<BroughtValue> Legacy =>
        from each in _names
        where each.Value.Held.Count > 0
        select new BroughtValue(each.Key, LockValue.None, WriterOn(each.Value.Delegate));

    /// <summary>Whether a name that only one node uses may be left to that node.</summary>
    public bool MayDelegate(string name) => !_shared.Contains(name);

    /// <param name="token">That of the grant with which the delegate hears of it.</param>
    public void Begin(string name, NodeId @delegate, ulong token)
    {
        Invariant.That(view.Contains(@delegate) && MayDelegate(name));
        _names.Add(name, new Delegation(@delegate, token));
    }

    /// <summary>Keeps what a client wants of a name that is not here, and calls the name back.</summary>
    /// <returns>False if the name is here.</returns>
    public bool TryHold(NodeId from, LockOrder order, LockPost post, Effects effects)
    {
        if (order.Kind == LockOrderKind.Ask) _shared.OnAsked(order.Name, from);
        if (_names.Count == 0 || !_names.TryGetValue(order.Name, out var delegation)) return false;
        // The delegate had said it before it heard of the delegation, and sees to it itself.
        if (from == delegation.Delegate) return true;
        Invariant.That(MayDelegate(order.Name));
        if (delegation.Held.Count == 0)
            post.Add(delegation.Delegate, new NameRecalled(view.Id, order.Name, delegation.Token), effects);
        delegation.Held.Add((from, order));
        return true;
    }

    public bool IsInForce(NodeId from, NameReturned returned) =>
        _names.TryGetValue(returned.Name, out var delegation)
        && delegation.Delegate == from && delegation.Token == returned.Delegation;

    /// <returns>What clients elsewhere wanted meanwhile, in order.</returns>
    public IReadOnlyList<(NodeId From, LockOrder Order)> End(string name, Effects effects)
    {
        _names.Remove(name, out var delegation);
        Invariant.That(delegation is not null);
        if (delegation.Held.Count > 0) _shared.Add(name, delegation.Delegate, effects);
        return delegation.Held;
    }

    public void OnDue(Effects effects) => _shared.OnDue(effects);

    /// <summary>
    /// Whether a former master says only that this node was the delegate. A delegate that is still here says itself
    /// what it knows.
    /// </summary>
    public static bool IsOutdated(BroughtValue former, View view) =>
        former.Writer is { Number: 0, Life: > 0 } writer
        && view.Contains(writer.Node) && view.IncarnationOf(writer.Node) == writer.Life;

    /// <summary>No lock has the number zero.</summary>
    private ProgramCall WriterOn(NodeId node) => new(node, view.IncarnationOf(node), 0);

    private sealed record Delegation(NodeId Delegate, ulong Token)
    {
        public List<(NodeId From, LockOrder Order)> Held { get; } = [];
    }
}
