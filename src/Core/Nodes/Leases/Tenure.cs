using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The one rule for all that clients hold exclusively (paper 4.5): whether those of this node may hold something, and
/// whether those of a lost node still may. A component that grants such things passes each input to it first.
/// </summary>
internal sealed class Tenure(ComponentContext context)
{
    private readonly KnownStandings _standings = new();

    // In a cluster that starts with leases it is set before the first view.
    private bool _needsLease;
    private ClientLeaseRenewed? _lease;
    private ViewId _view;
    private NodeSet _expired;

    /// <summary>What that component has to hear.</summary>
    public static IReadOnlyList<Type> Events { get; } =
    [
        typeof(QuorumDecided), typeof(NodesKnownOff), typeof(ClientLeaseRenewed), typeof(ClientLeaseEnded),
        typeof(PeerLeasesExpired), typeof(ClientLeaseWaived),
    ];

    /// <summary>The clients of this node may hold something.</summary>
    public bool IsValid => !_needsLease || _lease is not null;

    /// <summary>The members of the present view have passed on nothing that these clients hold.</summary>
    public bool IsConfirmed => !_needsLease || _lease?.View == _view;

    /// <summary>The nodes outside the view that a device or an operator has confirmed as fenced.</summary>
    public NodeSet Fenced => _standings.Current.Fenced & context.Configuration.MemberNodes;

    /// <summary>Whether the clients of that node outside the view have ended, or were told of their loss.</summary>
    public bool IsOverFor(NodeId node)
    {
        // A node revokes everything before it leaves, and is removed only when it is off.
        var left = _standings.Current.Gone - _standings.Current.Fenced;
        if (left.Contains(node) || !context.Configuration.MemberNodes.Contains(node)) return true;
        return (Fenced.Contains(node) || !context.Configuration.Properties.FencingEnabled)
            && (_expired.Contains(node) || !ClientLease.IsNeededIn(context.Configuration));
    }

    public TenureChange Take(in Input input)
    {
        // After a freeze other inputs can come before the timer of the lease.
        var hasEnded = input.Now >= _lease?.Until;
        if (hasEnded) _lease = null;
        switch (input.Event)
        {
            case ClientLeaseEnded when IsValid:
                (_lease, _needsLease) = (null, true);
                return TenureChange.Ended;
            case QuorumDecided { View: var view } when view.Id != _view:
                _view = view.Id;
                _expired = NodeSet.Empty;
                _standings.OnView(view);
                break;
            case NodesKnownOff off:
                _standings.OnReport(off);
                break;
            case PeerLeasesExpired expired when expired.View == _view:
                _expired = expired.Nodes;
                break;
            case ClientLeaseWaived:
                var wasConfirmed = IsConfirmed;
                (_lease, _needsLease) = (null, false);
                if (!hasEnded && !wasConfirmed) return TenureChange.Confirmed;
                break;
            case ClientLeaseRenewed first when !_needsLease:
                (_lease, _needsLease) = (first, true);
                break;
            case ClientLeaseRenewed renewed when !hasEnded && input.Now < renewed.Until:
                var isNew = renewed.View != _lease?.View;
                _lease = renewed;
                return isNew ? TenureChange.Confirmed : TenureChange.None;
        }

        return hasEnded ? TenureChange.Ended : TenureChange.None;
    }
}

internal enum TenureChange
{
    None,

    /// <summary>This node has a lease again, or its first one in a view.</summary>
    Confirmed,

    /// <summary>The clients of this node lose what they hold, before the input is handled.</summary>
    Ended,
}
