using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// A resource as the scheduler works on it: a primitive, a group, a clone, or one numbered instance inside a clone.
/// </summary>
internal sealed class Instance(
    ResourceDefinition definition, string id, Instance? parent, ResourceSettings settings, int nodes)
{
    private Instance[]? _primitives;
    private Reason[]? _bans;

    public ResourceDefinition Definition { get; } = definition;

    /// <summary>Unique; instances of a clone end with their number.</summary>
    public string Id { get; } = id;

    public Instance? Parent { get; } = parent;

    public ResourceKind Kind => Definition.Kind;

    public bool IsPrimitive => Kind == ResourceKind.Primitive;

    public bool IsFenceDevice => Definition.Class == "stonith";

    public bool NeedsFencing => !IsFenceDevice && Meta["requires"] is not ("nothing" or "quorum");

    /// <summary>Its place among all instances, in the order in which they were made.</summary>
    public required int Index { get; init; }

    public Instance[] Children { get; private set; } = [];

    /// <summary>The instances of a clone as they were given their places.</summary>
    public IReadOnlyList<Instance> PlacingOrder { get => field ?? Children; set; }

    /// <summary>With all that it inherits.</summary>
    public ResourceSettings Settings { get; } = settings;

    /// <summary>For the rules of a CIB, and its options that Ocf lacks. Empty in a cluster of Ocf.</summary>
    public Values Meta { get; init; }

    /// <summary>Set for clones alone.</summary>
    public CloneSettings? Clone { get; } = settings.AsClone;

    /// <summary>Its number in the clone above it; -1 outside of clones.</summary>
    public int Number { get; init; } = -1;

    public int Priority { get; } = settings.Priority ?? 0;

    public bool IsOrphan { get; init; }

    public bool IsManaged { get; set; } = true;

    /// <summary>Its ticket is lost: it may go on, but counts as if it could not be started.</summary>
    public bool IsFrozen { get; set; }

    /// <summary>No record says that it runs where a migration must have left it.</summary>
    public bool IsOnlyInferred { get; set; }

    /// <summary>A clone with an instance for every node: nobody can wish it elsewhere.</summary>
    public bool IsEverywhere { get; set; }

    /// <summary>A failure forbids every action until an administrator has cleaned up.</summary>
    public bool IsBlocked { get; set; }

    public bool IsFailed { get; set; }

    /// <summary>Something inside has failed, and begins anew together with this resource.</summary>
    public bool MustRestart { get; set; }

    /// <summary>The promoted role alone is to be recovered (<c>on-fail=demote</c>).</summary>
    public bool RecoversByDemotion { get; set; }

    public Role Role { get; set; } = Role.Stopped;

    /// <summary>The role that this plan wants.</summary>
    public Role NextRole { get; set; } = Role.Unknown;

    /// <summary>The nodes on which it is active.</summary>
    public Node[] RunningOn { get; set; } = [];

    /// <summary>Those of them on which it is promoted.</summary>
    public Node[] PromotedOn { get; set; } = [];

    /// <summary>Nodes that it has left by migration, where a rest of it is still to be stopped.</summary>
    public Node[] Leftovers { get; set; } = [];

    /// <summary>By node: whether it has looked for this resource.</summary>
    public bool[] IsKnownOn { get; } = new bool[nodes];

    /// <summary>By node: what a CIB has recorded of this resource.</summary>
    public ResourceRecord?[] Records => field ??= new ResourceRecord?[Scores.Length];

    /// <summary>What the configured parameters need on its target, where it runs with others.</summary>
    public Change Change { get; set; }

    /// <summary>The id under which nodes know it, if that is not its own.</summary>
    public string? RecordedId { get; set; }

    /// <summary>Do nodes record the instances of this clone without their numbers?</summary>
    public bool HasPlainRecords { get; set; }

    /// <summary>By node: how much this resource wants to be there.</summary>
    public int[] Scores { get; } = new int[nodes];

    /// <summary>By node: what constraints say of it there.</summary>
    public Mention[] Mentions { get; } = new Mention[nodes];

    /// <summary>May it run only where a constraint lets it be looked for?</summary>
    public bool IsExclusive { get; set; }

    /// <summary>Scores for the promoted role alone.</summary>
    public (Node Node, int Score, Reason Reason)[] PromotionPreferences { get; private set; } = [];

    public bool IsFailureIgnored { get; set; }

    /// <summary>A start was begun, and nothing is known of its end.</summary>
    public bool IsStarting { get; set; }

    public Node? Target { get; private set; }

    public PlacingPhase Phase { get; set; }

    public int PromotionScore { get; set; }

    /// <summary>The highest promotion score that counts for it on an available node, and at least zero.</summary>
    public int BestPromotionScore { get; set; }

    /// <summary>Where an instance of a clone runs, if it has no reason to change places with another one.</summary>
    public Node? SettledOn { get; set; }

    /// <summary>Its wishes are being counted now: a cycle of colocations ends here.</summary>
    public bool IsHeard { get; set; }

    /// <summary>Colocations of this resource with another one, which is placed first.</summary>
    public Colocation[] Primaries { get; set; } = [];

    /// <summary>Colocations of others with this resource.</summary>
    public Colocation[] Dependents { get; set; } = [];

    /// <summary>What it takes of a node's capacity.</summary>
    public KeyValuePair<string, int>[] Needs { get; init; } = [];

    /// <summary>The virtual machine or container in which this resource's node lives.</summary>
    public Instance? Container { get; set; }

    public bool IsContainer { get; set; }

    /// <summary>The node that lives inside this resource.</summary>
    public Node? Guest { get; set; }

    /// <summary>The only node for this instance: a resource in a bundle lives in its own container.</summary>
    public Node? Home { get; set; }

    /// <summary>The node that a connection resource reaches.</summary>
    public Node? RemoteNode { get; set; }

    /// <summary>How long a lost connection is left alone (<c>reconnect_interval</c>).</summary>
    public long ReconnectMs { get; set; }

    public long FailureTimeoutMs => ReconnectMs > 0 ? ReconnectMs : Meta.Milliseconds("failure-timeout");

    /// <summary>It is recovered in the unpromoted role.</summary>
    public bool HasFailedToPromote { get; set; }

    /// <summary>Half of a live migration is done: the source and the target.</summary>
    public (Node Source, Node Target)? PartialMigration { get; set; }

    public bool IsActive => RunningOn.Length > 0;

    /// <summary>The role in which it starts.</summary>
    public Role ActiveRole => EnclosingClone is { Clone.IsPromotable: true } ? Role.Unpromoted : Role.Started;

    /// <summary>The outermost clone, group or bundle; itself if it stands alone.</summary>
    public Instance Top => Parent?.Top ?? this;

    /// <summary>The clone of which this is an instance, or a part of one.</summary>
    public Instance? EnclosingClone { get; } = parent?.Clone is null ? parent?.EnclosingClone : parent;

    /// <summary>All primitives inside, or itself.</summary>
    public Instance[] Primitives => _primitives ??= IsPrimitive ? [this] : PrimitivesOf(Children);

    /// <summary>The first primitive; of a replica with an address, the container.</summary>
    public Instance Lead => Primitives[Definition.IsImplied && Children is [_, { RemoteNode: null }, ..] ? 1 : 0];

    /// <summary>A list of this resource and nothing else.</summary>
    public Instance[] Alone => IsPrimitive ? Primitives : [this];

    /// <summary>The array itself, if it has nothing but primitives.</summary>
    public static Instance[] PrimitivesOf(Instance[] resources) =>
        Array.TrueForAll(resources, each => each.IsPrimitive)
            ? resources
            : [.. resources.SelectMany(each => each.Primitives)];

    /// <summary>Whether the node is asked for this primitive, if it has no record of it.</summary>
    public bool IsProbedOn(Node node)
    {
        if (IsOrphan || Mentions[node.Index] == Mention.Hidden) return false;
        if (Home is { } home ? home != node : node.IsReserved) return false;
        if (Container is not null && RemoteNode is null) return false;
        if (IsExclusive && Mentions[node.Index] != Mention.Exclusive) return false;
        if (node.Kind == NodeKind.Guest && (Definition.IsImplied || Guest is not null)) return false;
        return !node.IsRemote
            || (!IsFenceDevice && RemoteNode is null && node.Attributes.Flag("resource-discovery-enabled", true));
    }

    public void PreferPromotion(Node node, int score, Reason reason) =>
        PromotionPreferences = [.. PromotionPreferences, (node, score, reason)];

    /// <summary>Once it is placed: why it could not have that node.</summary>
    public Reason BanOn(Node node) => _bans?[node.Index] ?? default;

    /// <summary>A finite score is no reason beside an infinite one: to lift it would change nothing.</summary>
    public void AddScore(Node node, int score, Reason reason)
    {
        var (wasFinal, isFinal) = (Scores[node.Index] <= Score.MinusInfinity, score <= Score.MinusInfinity);
        Scores[node.Index] = Score.Add(Scores[node.Index], score);
        if (isFinal && !wasFinal) _bans?[node.Index] = default;
        if (isFinal || (score < 0 && !wasFinal)) RuleOut(node, reason);
    }

    /// <summary>Records a reason, and changes no score.</summary>
    public void RuleOut(Node node, Reason reason) =>
        (_bans ??= new Reason[Scores.Length])[node.Index] = BanOn(node).Or(reason);

    /// <summary>Records the reason of the scores that have become negative, and drops outweighed ones.</summary>
    public void Blame(Reason reason)
    {
        for (var i = 0; i < Scores.Length; i++)
            if (Scores[i] >= 0) _bans?[i] = default;
            else if (!(_bans ??= new Reason[Scores.Length])[i].Exists) _bans[i] = reason;
    }

    public void RunOn(Node node, Role role)
    {
        RunningOn = [.. RunningOn, node];
        if (role == Role.Promoted) PromotedOn = [.. PromotedOn, node];
        if (role > Role) Role = role;
    }

    /// <summary>Its primitive with that configured id.</summary>
    public Instance? FindPart(string plainId) => Array.Find(Primitives, each => each.Definition.Id == plainId);

    public void Add(params Instance[] children)
    {
        Invariant.That(children[0].Parent == this);
        Children = Children is [] ? children : [.. Children, .. children];
        for (var outer = this; outer is not null; outer = outer.Parent) outer._primitives = null;
    }

    /// <summary>The id as operations of the cluster print it.</summary>
    public string ActionId(Node? node)
    {
        if (EnclosingClone is not { Clone.IsUnique: false } clone || node is null) return Id;
        Invariant.That(clone != this);
        return RecordedId ?? (clone.HasPlainRecords ? Definition.Id : Id);
    }

    public void Place(Node? node)
    {
        Invariant.That(IsPrimitive);
        if (Target is not null) Target.Use(Needs, -1);
        Target = node;
        node?.Use(Needs, 1);
        Phase = PlacingPhase.Placed;
    }

    public override string ToString() => Id;
}

internal enum PlacingPhase : byte
{
    Open,
    Placing,
    Placed,
}

/// <summary>One resource is placed relative to another, by a constraint or because both are in a group.</summary>
internal sealed record Colocation(
    string Id,
    Instance Dependent,
    Role DependentRole,
    Instance Primary,
    Role PrimaryRole,
    int Score,
    string Attribute,
    bool Influences)
{
    public const string OfGroup = "group:members";

    public Reason Reason => new(Id == OfGroup ? ReasonKind.Sibling : ReasonKind.Colocation, Id);
}

/// <summary>What a location constraint says of a resource and a node, apart from the score.</summary>
internal enum Mention : byte
{
    None,

    /// <summary>The resource is looked for there, as everywhere.</summary>
    Known,

    /// <summary>The resource is looked for there, and nowhere else.</summary>
    Exclusive,

    /// <summary>It is not looked for there.</summary>
    Hidden,
}

internal enum Change
{
    None,

    /// <summary>The agent can take the new parameters over while it runs.</summary>
    Reload,
    Restart,
}
