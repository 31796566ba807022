using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The one rule for whether a view may act for the cluster (paper 4.2.4 and 4.4.3). With <c>two-node</c> both halves of
/// a split pair have quorum, which lets them fence each other. Fencing is their witness: a half has the mandate once
/// its peer is known to be off. Any other view has it with its quorum. A component passes each event to it first.
/// </summary>
/// <remarks>
/// Each component has its own copy, so what it does by the mandate waits for the write that records the fencing.
/// </remarks>
internal sealed class Mandate(ClusterConfiguration votes)
{
    private MajorityRule _majority = new(votes.Nodes);
    private QuorumDecided? _decided;
    private NodeSet _knownOff;

    /// <summary>What that component has to hear.</summary>
    public static IReadOnlyList<Type> Events { get; } =
        [typeof(QuorumDecided), typeof(NodesKnownOff), typeof(VotesChanged)];

    /// <summary>The configuration whose votes are in force.</summary>
    public ClusterConfiguration Votes => votes;

    /// <summary>The electorates with which the view began, if it has any.</summary>
    public ViewQuorum? Quorum { get; private set; }

    /// <summary>A component that commits sets it on <see cref="LeaveBegun"/>.</summary>
    public bool IsLeaving { get; set; }

    /// <summary>The view has quorum, and no other one can act.</summary>
    public bool IsHeld => _decided is { Quorate: true, View.Nodes: var members }
        && (ExcludesRivals || (members | _knownOff).Contains(votes.MemberNodes));

    /// <summary>The view has quorum, and so may the other half of its pair.</summary>
    public bool IsContested => _decided is { Quorate: true } && !IsHeld;

    /// <summary>The view is judged by a rule under which no disjoint one has quorum too.</summary>
    public bool ExcludesRivals => _decided is { View: var view } && (Quorum is not null || IsMajority(view.Nodes));

    public void Take(Event happened)
    {
        switch (happened)
        {
            case QuorumDecided decided:
                if (decided.View.Id != _decided?.View.Id) OnView(decided.View);
                _decided = decided;
                break;
            case NodesKnownOff off:
                // The peer may know that this node has left, and would go on without what it then commits alone.
                _knownOff = IsLeaving && votes.Quorum.TwoNode ? _knownOff & off.Nodes : off.Nodes;
                break;
            case VotesChanged changed:
                (votes, _majority) = (changed.Configuration, new MajorityRule(changed.Configuration.Nodes));
                break;
        }
    }

    public bool IsMajority(NodeSet nodes) => _majority.IsQuorate(nodes);

    /// <summary>Fencing reports on a view just after it. Until then only what it cannot have voided counts.</summary>
    private void OnView(View view)
    {
        Quorum = ViewQuorum.Of(view, votes);
        _knownOff -=
            _knownOff.Those(node => view.Contains(node) || view.LastLifeOf(node) != _decided?.View.LastLifeOf(node));
    }
}
