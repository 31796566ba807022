using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides, from leases and fencing, whether this node's clients may hold something exclusively, such as a lock, and
/// whether the clients of a lost node may still hold it (paper 4.5). Every component that grants exclusive ownership
/// passes each input to this class first.
/// </summary>
/// <remarks>
/// Where a lost node may keep running, its clients hold things only under a lease (see <see cref="ClientLease"/>), and
/// the other nodes wait for that lease to expire. Where fencing powers a lost node off, no lease is needed.
/// </remarks>
internal sealed class Tenure(ComponentContext context)
{
    // Knows which nodes outside the view are fenced, have left, or have no daemon any more.
    private readonly AbsentNodeTracker _absentNodes = new();

    // Whether this node's clients depend on a lease. ClientLeaseRenewed and ClientLeaseEnded set this flag, and
    // ClientLeaseWaived clears it. A node that starts with leases sets it before its first view.
    private bool _needsLease;

    // This node's current lease; null while it has none.
    private ClientLeaseRenewed? _lease;
    private ViewId _view;

    // The nodes outside the current view whose leases are known to have expired.
    private NodeSet _expiredNodes;

    /// <summary>The event types that a component using this class must subscribe to.</summary>
    public static IReadOnlyList<Type> SubscribedEvents { get; } =
    [
        typeof(QuorumDecided), typeof(NodesKnownOff), typeof(ClientLeaseRenewed), typeof(ClientLeaseEnded),
        typeof(PeerLeasesExpired), typeof(ClientLeaseWaived),
    ];

    /// <summary>Whether the clients of this node may hold anything.</summary>
    public bool MayClientsHold => !_needsLease || _lease is not null;

    /// <summary>
    /// Whether it is confirmed that the members of the current view have reassigned nothing that this node's clients
    /// hold. A lease from an earlier view does not show that; it must have been renewed in the current one.
    /// </summary>
    public bool IsOwnershipConfirmed => !_needsLease || _lease?.View == _view;

    /// <summary>The nodes outside the view that a device or an operator has confirmed as fenced.</summary>
    public NodeSet Fenced => _absentNodes.Current.Fenced & context.Configuration.MemberNodes;

    /// <summary>
    /// Returns whether the clients of a node outside the view have ended, or have been notified that they lost what
    /// they held.
    /// </summary>
    public bool HasOwnershipEnded(NodeId node)
    {
        // A node that leaves by itself first revokes what its clients hold. A node is removed from the configuration
        // only when it is off.
        var leftCleanly = _absentNodes.Current.WithoutDaemon - _absentNodes.Current.Fenced;
        if (leftCleanly.Contains(node) || !context.Configuration.MemberNodes.Contains(node)) return true;

        // Any other node was lost. Each safeguard that the configuration uses must have taken effect.
        var isFencedIfRequired = Fenced.Contains(node) || !context.Configuration.Properties.FencingEnabled;
        if (!isFencedIfRequired) return false;
        return _expiredNodes.Contains(node) || !ClientLease.IsNeededIn(context.Configuration);
    }

    /// <summary>Updates the state from an input, and returns how that affects what this node's clients hold.</summary>
    public ClientLeaseChange Handle(in Input input)
    {
        // Check the lease's end at every input: after the process was frozen, other inputs can arrive before the lease
        // timer fires. Without a lease, the comparison is false.
        var hasExpired = input.Now >= _lease?.Until;
        if (hasExpired) _lease = null;
        switch (input.Event)
        {
            // A lease can end only if the clients still had the right to hold something.
            case ClientLeaseEnded when MayClientsHold:
                _lease = null;
                _needsLease = true;
                return ClientLeaseChange.Ended;
            case QuorumDecided { View: var view } when view.Id != _view:
                _view = view.Id;
                _expiredNodes = NodeSet.Empty;
                _absentNodes.OnView(view);
                break;
            case NodesKnownOff off:
                _absentNodes.OnReport(off);
                break;
            case PeerLeasesExpired expired when expired.View == _view:
                _expiredNodes = expired.Nodes;
                break;
            case ClientLeaseWaived:
                // Fencing has replaced leases, so there is no longer a renewal to wait for.
                var wasConfirmed = IsOwnershipConfirmed;
                _lease = null;
                _needsLease = false;
                if (!hasExpired && !wasConfirmed) return ClientLeaseChange.Confirmed;
                break;
            case ClientLeaseRenewed firstLease when !_needsLease:
                // Leases have just come into use. The clients keep what they held without one.
                _lease = firstLease;
                _needsLease = true;
                break;
            case ClientLeaseRenewed renewed when !hasExpired && input.Now < renewed.Until:
                // The guard ignores a renewal that has already expired. It also ignores a renewal if the previous lease
                // has expired at this very input, because the caller must first learn that the previous lease ended.
                var isFirstInView = renewed.View != _lease?.View;
                _lease = renewed;
                return isFirstInView ? ClientLeaseChange.Confirmed : ClientLeaseChange.None;
        }

        return hasExpired ? ClientLeaseChange.Ended : ClientLeaseChange.None;
    }
}

/// <summary>How an input changed the right of this node's clients to hold things exclusively.</summary>
internal enum ClientLeaseChange
{
    None,

    /// <summary>
    /// This node has a lease again, has its first lease in a view, or no longer needs the lease that it waited for.
    /// </summary>
    Confirmed,

    /// <summary>The clients of this node lose what they hold, before the input is handled.</summary>
    Ended,
}
