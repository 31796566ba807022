using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks which set of votes decides a view's quorum (paper 4.2.4). All members must count alike, so each proposal
/// names its votes. A node that has applied new votes still agrees to the old ones until a view has the new ones.
/// Otherwise a slow node would delay the view after a crash (scenario a-crash-while-votes-change-costs-no-quorum).
/// </summary>
/// <remarks>
/// The old and the new votes cannot give quorum to two disjoint partitions (<see cref="VoteChange.CanSplit"/>). A third
/// set is refused until a view with quorum has the second, and the members of that view never agree to the first again.
/// Adding or removing a node is such a change too, and a view contains only nodes that its votes know.
/// </remarks>
internal sealed class VotesInForce(ClusterConfiguration first)
{
    private Choice _inForce = new(first, VoteChange.HashOf(first));

    // Votes that this node has applied and that no view here has yet, and the votes of the last promised proposal.
    private Choice? _next;
    private Choice? _promised;

    // Votes that were applied and replaced before the first promise of this incarnation. The members may still have
    // them in force, as this node would if it had started a moment later. Cleared when the first view is installed.
    private Choice? _passed;

    // Whether the installed view uses two-node.
    private bool _isPair = PairRules.HalfHasQuorum(first);

    /// <summary>
    /// Whether <c>two-node</c>, and nothing else, has changed since the last promise. The hash need not cover it,
    /// because both rules agree on a view of both nodes, and any other view has one member.
    /// </summary>
    public bool IsPromiseOutdated
    {
        get
        {
            if (_promised is not { } promised) return false;
            var newest = _next ?? _inForce;
            return promised.Hash == newest.Hash && promised.IsPair != newest.IsPair;
        }
    }

    public void ApplyConfiguration(ClusterConfiguration next)
    {
        Invariant.That(next.MemberNodes.Overlaps(_inForce.Members), next.MemberNodes, _inForce.Members);
        var hash = VoteChange.HashOf(next);
        if (_promised is null && _next is { } replaced && replaced.Hash != hash) _passed = replaced;
        _next = hash == _inForce.Hash ? null : new Choice(next, hash);
        if (_next is null) _inForce = new Choice(next, hash);
    }

    /// <summary>
    /// Whether this node has applied votes that differ from those in force, and all these peers have applied them too.
    /// </summary>
    public bool AreDue(NodeSet peers, Connectivity? connectivity)
    {
        if (_next is not { } next) return false;
        Invariant.That(next.Hash != _inForce.Hash, next.Hash, _inForce.Hash);

        // The only node of a cluster keeps its votes while it is alone, if the new ones would cost it the quorum.
        var isOnlyNode = peers.IsEmpty && _inForce.Members.Count == 1;
        if (isOnlyNode && !new Votes(next.Configuration.Nodes).IsMajority(_inForce.Members)) return false;
        var settings = SettingList.Of(next.Configuration).Hash;
        foreach (var peer in peers)
            if (!SettingList.AgreeOnVital(connectivity?.Said[peer.Index].Configuration ?? 0, settings))
                return false;
        return true;
    }

    /// <summary>The new votes, if all nodes in contact have applied them and no view here has them yet.</summary>
    public Votes? DueIn(Connectivity connectivity)
    {
        if (_next is not { } next) return null;
        var peers = connectivity.Reachable - connectivity.Self;
        return AreDue(peers, connectivity) ? new Votes(next.Configuration.Nodes) : null;
    }

    /// <summary>
    /// Returns the hash of the votes that this node proposes to these peers. These are the new votes if all peers have
    /// applied them, or if the old ones lack a peer.
    /// </summary>
    public ulong For(NodeSet peers, Connectivity? connectivity)
    {
        if (_next is not { } next) return _inForce.Hash;
        var usesNewVotes = AreDue(peers, connectivity) || !_inForce.Members.Contains(peers);
        return usesNewVotes ? next.Hash : _inForce.Hash;
    }

    /// <summary>
    /// Whether this node can agree to a proposal's votes. A proposal at protocol level 1 names none; votes cannot
    /// change at that level, so nodes in contact have the same ones.
    /// </summary>
    public bool Knows(Propose propose)
    {
        if (propose.Votes == 0 || propose.Votes == _next?.Hash) return true;
        var earlier = EarlierFor(propose);
        return propose.Votes == earlier.Hash && earlier.Members.Contains(propose.Members);
    }

    /// <summary>Records the votes of a proposal that this node accepts, and returns their configuration.</summary>
    public ClusterConfiguration Promise(Propose propose)
    {
        Invariant.That(Knows(propose), propose.Epoch, propose.Members);
        var namesNewestVotes = propose.Votes == 0 || propose.Votes == _next?.Hash;
        _promised = namesNewestVotes ? (_next ?? _inForce) : EarlierFor(propose);
        Invariant.That(_promised.Value.Members.Contains(propose.Members), _promised.Value.Members, propose.Members);
        return _promised.Value.Configuration;
    }

    /// <summary>Puts the promised votes in force, when the promised view is installed.</summary>
    /// <returns>The configuration with these votes if they have changed; otherwise null.</returns>
    public ClusterConfiguration? Install()
    {
        Invariant.That(_promised is not null);
        var before = _inForce;
        var promised = _promised.Value;
        var wasPair = _isPair;
        _isPair = promised.IsPair;
        _passed = null;
        if (promised.Hash == before.Hash) return wasPair == _isPair ? null : promised.Configuration;
        // The node may have gone back to the old votes since its promise.
        var newest = _next ?? before;
        var isNewestPromised = newest.Hash == promised.Hash;
        _inForce = isNewestPromised ? newest : promised;
        _next = isNewestPromised ? null : newest;
        return promised.Configuration;
    }

    private Choice EarlierFor(Propose propose) =>
        _passed is { } passed && passed.Hash == propose.Votes ? passed : _inForce;

    /// <summary>One set of votes: a configuration that has them, and the hash by which proposals name them.</summary>
    private readonly record struct Choice(ClusterConfiguration Configuration, ulong Hash)
    {
        public NodeSet Members => Configuration.MemberNodes;

        public bool IsPair => PairRules.HalfHasQuorum(Configuration);
    }
}
