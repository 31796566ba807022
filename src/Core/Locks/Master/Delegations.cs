using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Tracks the lock names that this node, as their master, has delegated (paper 4.5). A name's master is the member that
/// normally grants the locks on it.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>Only n1 uses a name, so the master makes n1 its "delegate". n1 now grants the locks itself.</item>
/// <item>n2 sends a request (<c>LockOrder</c>) for the name. The master defers it, and recalls the name from n1.</item>
/// <item>n1 returns the name, and the master handles the deferred requests.</item>
/// <item>The name now counts as shared, and is not delegated again while it stays so.</item>
/// </list>
/// </remarks>
internal sealed class Delegations(View view)
{
    private readonly SortedDictionary<string, Delegation> _byName = new(StringComparer.Ordinal);
    private readonly SharedNames _sharedNames = new(view.Id);

    /// <summary>
    /// A record for the next view's masters about each name that is being recalled (that has deferred requests). The
    /// delegate may have changed the name's value, which is the data stored with it. So the record carries no value,
    /// and names the delegate as a possible writer. If the delegate is lost, the value then counts as stale.
    /// </summary>
    public IEnumerable<BroughtValue> ValuesForNextView =>
        from each in _byName
        where each.Value.DeferredRequests.Count > 0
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
    /// If the request's name is delegated, queues the request. The first queued request recalls the name.
    /// </summary>
    /// <returns>False if the name is not delegated, so that the caller must handle the request.</returns>
    public bool TryDefer(NodeId from, LockOrder request, LockOutbox outbox, Effects effects)
    {
        if (request.Kind == LockOrderKind.Ask) _sharedNames.RecordRequest(request.Name, from);
        if (_byName.Count == 0 || !_byName.TryGetValue(request.Name, out var delegation)) return false;
        // Drop a request from the delegate. It was sent before the delegation arrived, and the delegate handles it now.
        if (from == delegation.DelegateNode) return true;
        Invariant.That(MayDelegate(request.Name));
        if (delegation.DeferredRequests.Count == 0)
            outbox.Add(delegation.DelegateNode, new NameRecalled(view.Id, request.Name, delegation.Token), effects);
        delegation.DeferredRequests.Add((from, request));
        return true;
    }

    /// <summary>
    /// Whether a message that returns a name matches the current delegation: it comes from the delegate, and carries
    /// the delegation's token.
    /// </summary>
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
        if (delegation.DeferredRequests.Count > 0) _sharedNames.Add(name, delegation.DelegateNode, effects);
        return delegation.DeferredRequests;
    }

    /// <summary>Forwards the timer of the set of shared names to that set.</summary>
    public void OnSharingTimer(Effects effects) => _sharedNames.OnTimer(effects);

    /// <summary>
    /// Whether a record from a previous master's <see cref="ValuesForNextView"/> must be ignored, because the delegate
    /// that it names is still a member in the same incarnation. That delegate reports the name's real state itself.
    /// </summary>
    public static bool IsOutdated(BroughtValue previous, View view)
    {
        // Such a record has the placeholder that CreateUnknownWriter makes. Life is the incarnation of its node.
        if (previous.Writer is not { Number: 0, Life: > 0 } writer) return false;
        return view.Contains(writer.Node) && view.IncarnationOf(writer.Node) == writer.Life;
    }

    /// <summary>
    /// Returns a placeholder for an unknown writer on the node. It uses the number zero, which no lock has.
    /// </summary>
    private ProgramCall CreateUnknownWriter(NodeId node) => new(node, view.IncarnationOf(node), Number: 0);

    private sealed record Delegation(NodeId DelegateNode, ulong Token)
    {
        public List<(NodeId From, LockOrder Order)> DeferredRequests { get; } = [];
    }
}
