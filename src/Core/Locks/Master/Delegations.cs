using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// The names that a master has delegated (paper 4.5). A master is the member that grants the locks of a name. If only
/// one node uses the name, the master lets that node, the delegate, grant the locks itself. When another node sends an
/// order (a lock request) for the name, the master recalls the name, and keeps it for as long as it is shared.
/// </summary>
internal sealed class Delegations(View view)
{
    private readonly SortedDictionary<string, Delegation> _byName = new(StringComparer.Ordinal);
    private readonly SharedNames _sharedNames = new(view.Id);

    /// <summary>
    /// What the masters of the next view must know about the names that are being recalled, which are those with
    /// deferred orders. The delegate may have changed the name's value (the data stored with it). So each record names
    /// the delegate as a possible writer, and the value counts as stale if the delegate is lost.
    /// </summary>
    public IEnumerable<BroughtValue> ValuesForNextView =>
        from each in _byName
        where each.Value.DeferredOrders.Count > 0
        select new BroughtValue(each.Key, LockValue.None, CreateUnknownWriter(each.Value.DelegateNode));

    /// <summary>Whether a name that only one node uses may be delegated to that node.</summary>
    public bool MayDelegate(string name) => !_sharedNames.Contains(name);

    /// <summary>Records that the name is now delegated to a node.</summary>
    /// <param name="token">The token of the grant that carries the delegation.</param>
    public void Add(string name, NodeId @delegate, ulong token)
    {
        Invariant.That(view.Contains(@delegate) && MayDelegate(name));
        _byName.Add(name, new Delegation(@delegate, token));
    }

    /// <summary>
    /// If the order's name is delegated, queues the order, and recalls the name unless that has been done already.
    /// </summary>
    /// <returns>False if the name is not delegated, so that the caller must handle the order.</returns>
    public bool TryDefer(NodeId from, LockOrder order, LockOutbox outbox, Effects effects)
    {
        if (order.Kind == LockOrderKind.Ask) _sharedNames.RecordRequest(order.Name, from);
        if (_byName.Count == 0 || !_byName.TryGetValue(order.Name, out var delegation)) return false;
        // Drop an order of the delegate: it was sent before the delegation arrived, and the delegate now handles it.
        if (from == delegation.DelegateNode) return true;
        Invariant.That(MayDelegate(order.Name));
        if (delegation.DeferredOrders.Count == 0)
            outbox.Add(delegation.DelegateNode, new NameRecalled(view.Id, order.Name, delegation.Token), effects);
        delegation.DeferredOrders.Add((from, order));
        return true;
    }

    /// <summary>Whether a returned name is currently delegated to the sender, by the grant that it cites.</summary>
    public bool IsCurrent(NodeId from, NameReturned returned) =>
        _byName.TryGetValue(returned.Name, out var delegation)
        && delegation.DelegateNode == from && delegation.Token == returned.Delegation;

    /// <summary>
    /// Ends the delegation of a name, which counts as shared from now on if another node has asked for it.
    /// </summary>
    /// <returns>The requests from other nodes that were queued meanwhile, in order.</returns>
    public IReadOnlyList<(NodeId From, LockOrder Order)> Remove(string name, Effects effects)
    {
        _byName.Remove(name, out var delegation);
        Invariant.That(delegation is not null);
        if (delegation.DeferredOrders.Count > 0) _sharedNames.Add(name, delegation.DelegateNode, effects);
        return delegation.DeferredOrders;
    }

    public void OnSharingTimer(Effects effects) => _sharedNames.OnTimer(effects);

    /// <summary>
    /// Whether a record from a previous master's <see cref="ValuesForNextView"/> must be ignored, because the delegate
    /// that it names is still a member in the same incarnation. That delegate reports the name's real state itself.
    /// </summary>
    public static bool IsOutdated(BroughtValue previous, View view) =>
        // Lock number zero marks the placeholder for an unknown writer, and Life is the incarnation of its node.
        previous.Writer is { Number: 0, Life: > 0 } writer
        && view.Contains(writer.Node) && view.IncarnationOf(writer.Node) == writer.Life;

    /// <summary>
    /// Returns a placeholder for an unknown writer on the node. It uses the number zero, which no lock has.
    /// </summary>
    private ProgramCall CreateUnknownWriter(NodeId node) => new(node, view.IncarnationOf(node), Number: 0);

    private sealed record Delegation(NodeId DelegateNode, ulong Token)
    {
        public List<(NodeId From, LockOrder Order)> DeferredOrders { get; } = [];
    }
}
