using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks which set of votes decides a view's quorum (paper 4.2.4). A view is formed by a proposal, which each member
/// accepts with a "promise". All members must count votes alike, so each proposal names its set of votes by a hash. A
/// node that has applied a configuration with new votes still accepts proposals with the old votes, until a view with
/// the new votes is installed. Otherwise, if a node crashed during the change, the next view would have to wait for the
/// slowest node to apply it (scenario <c>a-crash-while-votes-change-costs-no-quorum</c>).
/// </summary>
/// <remarks>
/// Two sets may be in use at once, because a change is allowed only if its old and new votes cannot give quorum to two
/// disjoint partitions (<see cref="VoteChange.CanSplit"/>). A further change is refused until a view with quorum has
/// the new votes, and the members of that view never accept the old votes again. Adding or removing a node changes the
/// votes too, and a view contains only nodes that are listed in its set of votes.
/// <para>
/// New votes pass through three stages: they are pending after <see cref="ApplyConfiguration"/>, promised after
/// <see cref="RecordPromise"/>, and in force after <see cref="InstallPromised"/>.
/// </para>
/// </remarks>
internal sealed class VotesInForce(ClusterConfiguration initialConfiguration)
{
    private VoteSet _inForce = new(initialConfiguration, VoteChange.HashOf(initialConfiguration));

    // Votes that this node has applied, but not yet installed with a view; null if the latest votes are in force.
    private VoteSet? _pending;

    // The votes of the last proposal that this node promised; null before the first promise of this incarnation.
    private VoteSet? _promised;

    // Pending votes that newer ones replaced before this node's first promise. The other members may have these votes
    // in force, so a starting node must still accept proposals with them. Cleared when the first view is installed.
    private VoteSet? _skipped;

    // Whether the installed view uses the option two-node, under which either node of a pair has quorum alone.
    private bool _isTwoNode = PairRules.HalfHasQuorum(initialConfiguration);

    /// <summary>
    /// Whether <c>two-node</c>, and nothing else, has changed since the last promise. The hash of the votes does not
    /// cover that option, because members need not agree on it: a view of both nodes has quorum with or without it, and
    /// any other view has only one member.
    /// </summary>
    public bool HasTwoNodeChangedSincePromise
    {
        get
        {
            if (_promised is not { } promised) return false;
            var newest = _pending ?? _inForce;
            return promised.Hash == newest.Hash && promised.IsTwoNode != newest.IsTwoNode;
        }
    }

    public void ApplyConfiguration(ClusterConfiguration next)
    {
        Invariant.That(next.MemberNodes.Overlaps(_inForce.Members), next.MemberNodes, _inForce.Members);
        var hash = VoteChange.HashOf(next);
        var isBeforeFirstPromise = _promised is null;
        if (isBeforeFirstPromise && _pending is { } replaced && replaced.Hash != hash) _skipped = replaced;
        var changesVotes = hash != _inForce.Hash;
        _pending = changesVotes ? new VoteSet(next, hash) : null;
        if (!changesVotes) _inForce = new VoteSet(next, hash);
    }

    /// <summary>
    /// Whether this node has applied votes that differ from those in force, and all these peers have applied them too.
    /// </summary>
    public bool AreNewVotesApplied(NodeSet peers, Connectivity? connectivity)
    {
        if (_pending is not { } next) return false;
        Invariant.That(next.Hash != _inForce.Hash, next.Hash, _inForce.Hash);

        // The only node of a cluster keeps its votes while it is alone, if the new ones would cost it the quorum.
        var isOnlyNode = peers.IsEmpty && _inForce.Members.Count == 1;
        if (isOnlyNode && !new Votes(next.Configuration.Nodes).IsMajority(_inForce.Members)) return false;

        // A heartbeat carries a hash of its sender's settings. A peer has applied the votes if that hash agrees on the
        // "vital" settings, which include the votes.
        var settingsHash = SettingList.Of(next.Configuration).Hash;
        foreach (var peer in peers)
        {
            // Said holds the last heartbeat of each node.
            var peerSettingsHash = connectivity?.Said[peer.Index].Configuration ?? 0;
            if (!SettingList.AgreeOnVital(peerSettingsHash, settingsHash)) return false;
        }
        return true;
    }

    /// <summary>The new votes, if all nodes in contact have applied them and no view here has them yet.</summary>
    public Votes? GetPendingVotes(Connectivity connectivity)
    {
        if (_pending is not { } next) return null;
        var peers = connectivity.Reachable - connectivity.Self;
        return AreNewVotesApplied(peers, connectivity) ? new Votes(next.Configuration.Nodes) : null;
    }

    /// <summary>
    /// Returns the hash of the votes that this node proposes to these peers. It proposes the new votes if all peers
    /// have applied them, or if some peer is not listed in the old votes.
    /// </summary>
    public ulong GetHashToPropose(NodeSet peers, Connectivity? connectivity)
    {
        if (_pending is not { } next) return _inForce.Hash;
        var usesNewVotes = AreNewVotesApplied(peers, connectivity) || !_inForce.Members.Contains(peers);
        return usesNewVotes ? next.Hash : _inForce.Hash;
    }

    /// <summary>
    /// Whether this node can agree to a proposal's votes. A proposal at protocol level 1 names none (its hash is zero);
    /// votes cannot change at that level, so nodes in contact have the same ones.
    /// </summary>
    public bool CanAccept(Propose propose)
    {
        if (propose.Votes == 0 || propose.Votes == _pending?.Hash) return true;
        var earlier = FindEarlierVotes(propose);
        return propose.Votes == earlier.Hash && earlier.Members.Contains(propose.Members);
    }

    /// <summary>Records the votes of a proposal that this node accepts, and returns their configuration.</summary>
    public ClusterConfiguration RecordPromise(Propose propose)
    {
        Invariant.That(CanAccept(propose), propose.Epoch, propose.Members);
        var namesNewestVotes = propose.Votes == 0 || propose.Votes == _pending?.Hash;
        _promised = namesNewestVotes ? (_pending ?? _inForce) : FindEarlierVotes(propose);
        Invariant.That(_promised.Value.Members.Contains(propose.Members), _promised.Value.Members, propose.Members);
        return _promised.Value.Configuration;
    }

    /// <summary>Puts the promised votes in force, when the promised view is installed.</summary>
    /// <returns>The configuration with these votes if they have changed; otherwise null.</returns>
    public ClusterConfiguration? InstallPromised()
    {
        Invariant.That(_promised is not null);
        var before = _inForce;
        var promised = _promised.Value;
        var wasTwoNode = _isTwoNode;
        _isTwoNode = promised.IsTwoNode;
        _skipped = null;

        // With the same votes, only two-node can have changed.
        if (promised.Hash == before.Hash) return wasTwoNode == _isTwoNode ? null : promised.Configuration;

        // This node may have applied other votes since its promise, or gone back to the old ones. The promised votes
        // come into force anyway, and the newest ones become pending.
        var newest = _pending ?? before;
        var isNewestPromised = newest.Hash == promised.Hash;
        _inForce = isNewestPromised ? newest : promised;
        _pending = isNewestPromised ? null : newest;
        return promised.Configuration;
    }

    /// <summary>Returns the skipped votes if the proposal names them, and otherwise the votes in force.</summary>
    private VoteSet FindEarlierVotes(Propose propose) =>
        _skipped is { } skipped && skipped.Hash == propose.Votes ? skipped : _inForce;

    /// <summary>One set of votes: a configuration that has them, and the hash by which proposals name them.</summary>
    private readonly record struct VoteSet(ClusterConfiguration Configuration, ulong Hash)
    {
        public NodeSet Members => Configuration.MemberNodes;

        public bool IsTwoNode => PairRules.HalfHasQuorum(Configuration);
    }
}
