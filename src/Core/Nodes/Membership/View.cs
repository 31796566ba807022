using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Names one view: the epoch in which it was proposed and the node that proposed it. A node proposes at most once in
/// an epoch, and remembers that through a crash, so no two views share an id.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct ViewId(ulong Epoch, NodeId Founder) : IComparable<ViewId>, IPacked<ViewId>
{
    /// <summary>
    /// A flag added to the packed view id in a heartbeat. It means that the sender needs a new view, typically because
    /// it has lost contact with a member, and with it messages.
    /// </summary>
    public const ulong Spent = 1 << 7;

    /// <summary>The exclusive upper bound of epochs, because the token of a lock has 24 bits for the epoch.</summary>
    internal const ulong EpochLimit = 1 << 24;

    /// <summary>The view before the first view. It has no members.</summary>
    public static ViewId None => default;

    /// <summary>
    /// The id as one number that sorts like the id: the founder's index in the low byte, and the epoch above it.
    /// </summary>
    public ulong Packed => Epoch << 8 | Founder.Index;

    /// <summary>Unpacks an id, ignoring the <see cref="Spent"/> flag.</summary>
    public static ViewId FromPacked(ulong packed) =>
        new(packed >> 8, new NodeId((byte)(packed & (NodeSet.Capacity - 1))));

    /// <summary>Unpacks an id. Returns false if the number has bits that belong to no id.</summary>
    public static bool TryUnpack(ulong packed, out ViewId view)
    {
        view = FromPacked(packed);
        return view.Packed == packed;
    }

    public int CompareTo(ViewId other) => Packed.CompareTo(other.Packed);

    public override string ToString() => $"{Epoch}.{Founder.Index}";
}

/// <summary>A member of a view: the node, its incarnation, and the epoch in which it joined (<c>Born</c>).</summary>
/// <param name="IsNew">
/// True if the node's store was empty or rolled back, and it has not caught up yet. It then has no vote.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct Member(NodeId Node, ulong Incarnation, ulong Born, bool IsNew = false);

/// <summary>
/// An agreed list of members (paper 4.2.3), oldest first and in the same order on every node. The oldest member
/// coordinates, so a node that comes back does not take over at once.
/// </summary>
/// <param name="LastSeen">
/// By node index: the newest incarnation of each node with which any member ever agreed to be in a view. What is known
/// about an older incarnation of a node, for example that it is off, is out of date.
/// </param>
/// <param name="Level">
/// The protocol level in force. It rises once every node that was ever part of the cluster is present and speaks a
/// newer one, and never decreases.
/// </param>
/// <param name="After">
/// The packed id of the view that directly precedes this one, or zero if that is unknown. It is the previous view of
/// the founder (the node that proposed this view), provided that no member has agreed to another view since. If it is
/// set, no other view with quorum can have come between the two.
/// </param>
/// <param name="Remotes">
/// The remote nodes that are to run resources in this view, each in its incarnation in <paramref name="LastSeen"/>.
/// They are not members.
/// </param>
/// <param name="Votes">
/// A hash of the configured nodes and their votes, by which all members count quorum. Zero at protocol level 1.
/// </param>
/// <param name="Required">
/// The nodes without which the view has no quorum. Empty except while the option <c>two-node</c> is being changed.
/// </param>
/// <param name="Electorates">
/// The voters and quorum rules in force. Null if no member has ever had a rule beyond the majority or <c>two-node</c>.
/// </param>
/// <param name="WentBack">
/// The members whose stores were rolled back. Each has forgotten a promise that it made in an earlier agreement on a
/// view, and that another member remembers.
/// </param>
/// <param name="OnlyJoins">
/// True if the members may only join an existing cluster, and not found one: all of them have new stores, and an absent
/// node may have the data. The view then has no quorum.
/// </param>
[Wire, ReleasedAt(2, 3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record View(
    ViewId Id,
    [Max(NodeSet.Capacity)] IReadOnlyList<Member> Members,
    [Max(NodeSet.Capacity)] IReadOnlyList<ulong> LastSeen,
    [Max(int.MaxValue)] int Level = 1,
    [Since(2)] ulong After = 0,
    [Since(2)] NodeSet Remotes = default,
    [Since(FeatureLevel.VoteChanges)] ulong Votes = 0,
    [Since(FeatureLevel.PairTransitions)] NodeSet Required = default,
    [Since(FeatureLevel.Electorates)] ViewElectorates? Electorates = null,
    [Since(FeatureLevel.NewDisks)] NodeSet WentBack = default,
    [Since(FeatureLevel.Identity)] bool OnlyJoins = false) : IWireChecked
{
    // An array, because membership walks the members with each change of a heartbeat.
    private readonly Member[] _members = Members as Member[] ?? [.. Members];

    public IReadOnlyList<Member> Members { get => _members; init => _members = [.. value]; }

    /// <summary>The nodes in <see cref="Members"/>, as a set.</summary>
    public NodeSet Nodes { get; } = NodesOf(Members);

    /// <summary>
    /// The members whose stores were empty or rolled back. They may have forgotten what earlier views agreed on.
    /// </summary>
    public NodeSet Newcomers
    {
        get
        {
            var newcomers = NodeSet.Empty;
            foreach (var member in _members)
                if (member.IsNew)
                    newcomers += member.Node;
            return newcomers;
        }
    }

    /// <summary>The member that decides for the others: Pacemaker's DC.</summary>
    public NodeId Coordinator => _members[0].Node;

    public bool Contains(NodeId node) => Nodes.Contains(node);

    /// <summary>
    /// Returns the view as resource management uses it, with the remote nodes as its youngest members.
    /// </summary>
    public View WithRemotes()
    {
        // Nothing to add if there are no remote nodes, or if they are listed as members already.
        if (Nodes.Contains(Remotes)) return this;
        var all = new List<Member>(Members);
        foreach (var node in Remotes - Nodes) all.Add(new Member(node, LastLifeOf(node), Id.Epoch));
        return new View(Id, all, LastSeen, Level, After, Remotes, Votes, Required, Electorates, WentBack, OnlyJoins);
    }

    /// <summary>Returns the incarnation in which a node is a member, or zero if it is not a member.</summary>
    public ulong IncarnationOf(NodeId node)
    {
        foreach (var member in _members)
            if (member.Node == node)
                return member.Incarnation;
        // This fails if a 'with' expression has replaced Members, because Nodes is not recomputed then.
        Invariant.That(!Contains(node), this, node);
        return 0;
    }

    /// <summary>
    /// Returns the members that are not known to have restarted: the connectivity snapshot shows no newer incarnation
    /// ("life") of them than this view does.
    /// </summary>
    public NodeSet InSameLifeAs(Connectivity picture)
    {
        Invariant.That(Contains(picture.Self), this, picture.Self);
        var same = NodeSet.Empty;
        foreach (var member in _members)
            if (picture.LifeOf(member.Node) <= member.Incarnation)
                same += member.Node;
        return same;
    }

    /// <summary>
    /// Returns how many members are older than a node, or the number of members if it is not a member.
    /// </summary>
    public int PlaceOf(NodeId node)
    {
        var olderCount = 0;
        while (olderCount < _members.Length && _members[olderCount].Node != node) olderCount++;
        return olderCount;
    }

    /// <summary>The newest incarnation of a node with which any member ever agreed to be in a view, or zero.</summary>
    public ulong LastLifeOf(NodeId node) => node.Index < LastSeen.Count ? LastSeen[node.Index] : 0;

    /// <summary>Returns the epoch in which a member joined, or zero if the node is not a member.</summary>
    public ulong BornOf(NodeId node)
    {
        foreach (var member in _members)
            if (member.Node == node)
                return member.Born;
        return 0;
    }

    /// <summary>Whether the view has at least one member, to coordinate it, and no duplicates.</summary>
    public bool IsWellFormed() => Members.Count > 0 && Nodes.Count == Members.Count;

    /// <inheritdoc cref="Message.IsPlausible"/>
    internal bool IsPlausible => Id.Epoch < ViewId.EpochLimit && Contains(Id.Founder) && !Remotes.Overlaps(Nodes)
        && _members.All(member => member.Incarnation > 0 && member.Born <= Id.Epoch)
        && LastSeen.All(Incarnations.IsPlausible);

    private static NodeSet NodesOf(IReadOnlyList<Member> members)
    {
        var nodes = NodeSet.Empty;
        for (var i = 0; i < members.Count; i++) nodes += members[i].Node;
        return nodes;
    }

    public override string ToString() => $"view {Id} [{string.Join(' ', Members.Select(member => member.Node.Index))}]";
}
