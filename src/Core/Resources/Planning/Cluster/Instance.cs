using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// A resource as the scheduler works on it: a primitive, a group, a clone, or one numbered instance inside a clone.
/// </summary>
/// <remarks>
/// The scheduler plans both Ocf clusters and Pacemaker configurations (CIBs). A record is what a node has stored about
/// a resource. The instances of an anonymous clone are interchangeable, and those of a unique clone are not. A remote
/// node is reached through a connection resource. A guest is a remote node inside a container resource. A bundle runs
/// one resource in several containers, called its replicas. The parts that are generated for a bundle, such as its
/// containers and addresses, have <c>Definition.IsImplied</c> set.
/// </remarks>
internal sealed class Instance(
    ResourceDefinition definition, string id, Instance? parent, ResourceSettings settings, int nodeCount)
{
    private Instance[]? _primitives;

    // By node: why the resource avoids it. Allocated when the first reason is recorded.
    private Reason[]? _banReasons;

    public ResourceDefinition Definition { get; } = definition;

    /// <summary>A unique id. The id of a clone's instance ends with the instance's number.</summary>
    public string Id { get; } = id;

    public Instance? Parent { get; } = parent;

    public ResourceKind Kind => Definition.Kind;

    public bool IsPrimitive => Kind == ResourceKind.Primitive;

    public bool IsFenceDevice => Definition.Class == "stonith";

    /// <summary>Whether the resource may start only after all unclean nodes have been fenced.</summary>
    public bool NeedsFencing => !IsFenceDevice && Meta["requires"] is not ("nothing" or "quorum");

    /// <summary>The index among all instances, in order of creation.</summary>
    public required int Index { get; init; }

    public Instance[] Children { get; private set; } = [];

    /// <summary>The instances of a clone in the order in which they were placed.</summary>
    public IReadOnlyList<Instance> PlacingOrder { get => field ?? Children; set; }

    /// <summary>The settings, including inherited ones.</summary>
    public ResourceSettings Settings { get; } = settings;

    /// <summary>
    /// The meta attributes of a CIB, used for its rules and for options that Ocf lacks. Empty in an Ocf cluster.
    /// </summary>
    public Values Meta { get; init; }

    /// <summary>The clone settings; null unless this is a clone.</summary>
    public CloneSettings? CloneSettings { get; } = settings.CloneSettings;

    /// <summary>The instance number within the enclosing clone; -1 outside of clones.</summary>
    public int Number { get; init; } = -1;

    public int Priority { get; } = settings.Priority ?? 0;

    /// <summary>
    /// Whether a node has a record of this resource, although the configuration lacks it or allows fewer instances.
    /// </summary>
    public bool IsOrphan { get; init; }

    public bool IsManaged { get; set; } = true;

    /// <summary>
    /// Whether the resource's ticket is lost. It may keep running, but is treated as if it could not be started.
    /// </summary>
    public bool IsFrozen { get; set; }

    /// <summary>
    /// Whether the resource is only inferred to run where a migration must have left it, without a record that says so.
    /// </summary>
    public bool IsOnlyInferred { get; set; }

    /// <summary>
    /// Whether this is a clone with an instance for every node, so that no other resource's preference can move it.
    /// </summary>
    public bool HasInstancePerNode { get; set; }

    /// <summary>Whether a failure forbids every action until an administrator has cleaned up.</summary>
    public bool IsBlocked { get; set; }

    public bool IsFailed { get; set; }

    /// <summary>Whether something inside has failed, and is recovered by restarting this resource.</summary>
    public bool MustRestart { get; set; }

    /// <summary>Whether only the promoted role is to be recovered, by a demotion (<c>on-fail=demote</c>).</summary>
    public bool RecoversByDemotion { get; set; }

    /// <summary>The current role; the highest one if the resource is active on several nodes.</summary>
    public Role Role { get; set; } = Role.Stopped;

    /// <summary>The role that this plan wants.</summary>
    public Role NextRole { get; set; } = Role.Unknown;

    /// <summary>The nodes on which the resource is active.</summary>
    public Node[] RunningOn { get; set; } = [];

    /// <summary>The nodes on which the resource is promoted.</summary>
    public Node[] PromotedOn { get; set; } = [];

    /// <summary>Nodes that the resource has migrated away from, and where it still needs a stop to clean up.</summary>
    public Node[] LeftoverNodes { get; set; } = [];

    /// <summary>By node: whether this resource has been probed there.</summary>
    public bool[] IsKnownOn { get; } = new bool[nodeCount];

    /// <summary>By node: what a CIB has recorded of this resource.</summary>
    public ResourceRecord?[] Records => field ??= new ResourceRecord?[Scores.Length];

    /// <summary>
    /// The action needed on the target node if the resource runs there with parameters other than the configured ones.
    /// </summary>
    public Change ParameterChange { get; set; }

    /// <summary>The id under which nodes record the resource, if that is not its own.</summary>
    public string? RecordedId { get; set; }

    /// <summary>Whether nodes record the instances of this clone without their numbers.</summary>
    public bool HasUnnumberedRecords { get; set; }

    /// <summary>By node: the placement score.</summary>
    public int[] Scores { get; } = new int[nodeCount];

    /// <summary>By node: how location constraints affect probing there.</summary>
    public DiscoveryMode[] DiscoveryModes { get; } = new DiscoveryMode[nodeCount];

    /// <summary>Whether the resource may run only on nodes where a constraint allows probing it.</summary>
    public bool HasExclusiveDiscovery { get; set; }

    /// <summary>Scores for the promoted role alone.</summary>
    public (Node Node, int Score, Reason Reason)[] PromotionPreferences { get; private set; } = [];

    public bool IsFailureIgnored { get; set; }

    /// <summary>Whether a start was begun, and its result is still unknown.</summary>
    public bool IsStarting { get; set; }

    /// <summary>
    /// The node that placement has chosen; null if the resource is to run nowhere, or is not placed yet.
    /// </summary>
    public Node? Target { get; private set; }

    public PlacingPhase Phase { get; set; }

    public int PromotionScore { get; set; }

    /// <summary>
    /// The highest promotion score that applies to this instance on an available node, and at least zero.
    /// </summary>
    public int BestPromotionScore { get; set; }

    /// <summary>The node on which this clone instance runs and should stay; null if it may have to move.</summary>
    public Node? NodeToKeep { get; set; }

    /// <summary>
    /// Whether this resource's preferences are being merged right now. The flag breaks cycles of colocations.
    /// </summary>
    public bool IsMergingScores { get; set; }

    /// <summary>Colocations of this resource with another one, which is placed first.</summary>
    public Colocation[] PrimaryColocations { get; set; } = [];

    /// <summary>Colocations of others with this resource.</summary>
    public Colocation[] DependentColocations { get; set; } = [];

    /// <summary>How much of a node's capacity the resource uses.</summary>
    public KeyValuePair<string, int>[] CapacityNeeds { get; init; } = [];

    /// <summary>The virtual machine or container in which this resource's node lives.</summary>
    public Instance? Container { get; set; }

    /// <summary>Whether this resource is the <see cref="Container"/> of another one.</summary>
    public bool IsContainer { get; set; }

    /// <summary>The node that lives inside this resource.</summary>
    public Node? Guest { get; set; }

    /// <summary>For a resource in a bundle: the guest node of its container, which is its only possible node.</summary>
    public Node? BundleNode { get; set; }

    /// <summary>The node that a connection resource reaches.</summary>
    public Node? RemoteNode { get; set; }

    /// <summary>How long a lost connection is left alone (<c>reconnect_interval</c>).</summary>
    public long ReconnectMs { get; set; }

    public long FailureTimeoutMs => ReconnectMs > 0 ? ReconnectMs : Meta.GetMilliseconds("failure-timeout");

    /// <summary>Whether a promotion has failed, so that the resource is recovered in the unpromoted role.</summary>
    public bool HasFailedToPromote { get; set; }

    /// <summary>The source and target of a live migration that has left its source, but has not arrived.</summary>
    public (Node Source, Node Target)? PartialMigration { get; set; }

    public bool IsActive => RunningOn.Length > 0;

    /// <summary>The role in which the resource starts.</summary>
    public Role ActiveRole => EnclosingClone is { CloneSettings.IsPromotable: true } ? Role.Unpromoted : Role.Started;

    /// <summary>The outermost clone, group or bundle; itself if it stands alone.</summary>
    public Instance Root => Parent?.Root ?? this;

    /// <summary>The clone of which this is an instance, or a part of one.</summary>
    public Instance? EnclosingClone { get; } = parent?.CloneSettings is null ? parent?.EnclosingClone : parent;

    /// <summary>All primitives inside, or itself.</summary>
    public Instance[] Primitives => _primitives ??= IsPrimitive ? [this] : FlattenToPrimitives(Children);

    /// <summary>
    /// The primitive that represents this resource in placement: the first one, except that a bundle's replica (an
    /// address, a container and a connection) is represented by its container.
    /// </summary>
    public Instance LeadPrimitive
    {
        get
        {
            // A replica is [address, container, connection] or [container, connection]. Only the connection has a
            // RemoteNode, so a second child without one is the container.
            var isReplicaWithAddress = Definition.IsImplied && Children is [_, { RemoteNode: null }, ..];
            return Primitives[isReplicaWithAddress ? 1 : 0];
        }
    }

    /// <summary>An array with only this resource. A primitive reuses its cached array.</summary>
    public Instance[] AsArray => IsPrimitive ? Primitives : [this];

    /// <summary>Flattens resources to their primitives. Returns the same array if it has only primitives.</summary>
    public static Instance[] FlattenToPrimitives(Instance[] resources) =>
        Array.TrueForAll(resources, each => each.IsPrimitive)
            ? resources
            : [.. resources.SelectMany(each => each.Primitives)];

    /// <summary>Whether this primitive is probed on the node, if the node has no record of it.</summary>
    public bool IsProbedOn(Node node)
    {
        if (IsOrphan || DiscoveryModes[node.Index] == DiscoveryMode.Hidden) return false;
        // A bundle's resource is probed only in its own container, and no other resource is probed there.
        var isWrongNode = BundleNode is { } home ? home != node : node.IsBundleContainer;
        if (isWrongNode) return false;
        // Of the resources inside a container, only the connection to the guest is probed.
        if (Container is not null && RemoteNode is null) return false;
        if (HasExclusiveDiscovery && DiscoveryModes[node.Index] != DiscoveryMode.Exclusive) return false;
        // A guest is not probed for the generated parts of a bundle, or for a resource that contains a guest itself.
        if (node.Kind == NodeKind.Guest && (Definition.IsImplied || Guest is not null)) return false;
        if (!node.IsRemote) return true;
        // A remote node is not probed for fence devices or connections, and an attribute can turn off all its probes.
        return !IsFenceDevice && RemoteNode is null
            && node.Attributes.GetBoolean("resource-discovery-enabled", defaultValue: true);
    }

    public void AddPromotionPreference(Node node, int score, Reason reason) =>
        PromotionPreferences = [.. PromotionPreferences, (node, score, reason)];

    /// <summary>After placement, returns why the resource could not use that node.</summary>
    public Reason GetBanReason(Node node) => _banReasons?[node.Index] ?? default;

    /// <summary>
    /// Adds a score, and records its reason if it is negative. The reason of a ban (minus infinity) replaces those of
    /// finite scores, because removing a finite score would not let the resource run on a banned node.
    /// </summary>
    public void AddScore(Node node, int score, Reason reason)
    {
        var wasBanned = Scores[node.Index] <= Score.MinusInfinity;
        var isBan = score <= Score.MinusInfinity;
        Scores[node.Index] = Score.Add(Scores[node.Index], score);
        if (isBan && !wasBanned) ClearBanReason(node.Index);
        var isPenaltyOnAllowedNode = score < 0 && !wasBanned;
        if (isBan || isPenaltyOnAllowedNode) RecordBanReason(node, reason);
    }

    /// <summary>Records a reason why the resource avoids the node, without changing its score.</summary>
    public void RecordBanReason(Node node, Reason reason)
    {
        _banReasons ??= new Reason[Scores.Length];
        _banReasons[node.Index] = GetBanReason(node).OrHigherPrecedence(reason);
    }

    /// <summary>
    /// Records the reason for each node with a negative score that has no reason yet, and clears the reasons of the
    /// other nodes.
    /// </summary>
    public void UpdateBanReasons(Reason reason)
    {
        for (var i = 0; i < Scores.Length; i++)
        {
            if (Scores[i] >= 0)
            {
                ClearBanReason(i);
                continue;
            }

            _banReasons ??= new Reason[Scores.Length];
            if (!_banReasons[i].Exists) _banReasons[i] = reason;
        }
    }

    private void ClearBanReason(int nodeIndex)
    {
        if (_banReasons is not null) _banReasons[nodeIndex] = default;
    }

    /// <summary>Records that the resource is currently active on the node, in the given role.</summary>
    public void MarkRunningOn(Node node, Role role)
    {
        RunningOn = [.. RunningOn, node];
        if (role == Role.Promoted) PromotedOn = [.. PromotedOn, node];
        // Roles are ordered Stopped, Started, Unpromoted, Promoted. Keep the highest.
        if (role > Role) Role = role;
    }

    /// <summary>Returns the contained primitive with that configured id, or null.</summary>
    public Instance? FindPrimitive(string definitionId) =>
        Array.Find(Primitives, each => each.Definition.Id == definitionId);

    public void AddChildren(params Instance[] children)
    {
        Invariant.That(children[0].Parent == this);
        Children = Children is [] ? children : [.. Children, .. children];
        // Invalidate the cached primitives of this resource and its ancestors.
        for (var outer = this; outer is not null; outer = outer.Parent) outer._primitives = null;
    }

    /// <summary>
    /// Returns the id under which this resource's actions are shown. An instance of an anonymous clone uses the id that
    /// nodes record.
    /// </summary>
    public string GetActionId(Node? node)
    {
        if (EnclosingClone is not { CloneSettings.IsUnique: false } clone || node is null) return Id;
        Invariant.That(clone != this);
        return RecordedId ?? (clone.HasUnnumberedRecords ? Definition.Id : Id);
    }

    /// <summary>Assigns the primitive to a node, or to none, and moves its use of capacity there.</summary>
    public void AssignTo(Node? node)
    {
        Invariant.That(IsPrimitive);
        if (Target is not null) Target.AdjustUsage(CapacityNeeds, sign: -1);
        Target = node;
        node?.AdjustUsage(CapacityNeeds, sign: 1);
        Phase = PlacingPhase.Placed;
    }

    public override string ToString() => Id;
}

/// <summary>How far placement has come with an instance: not begun, in progress, or finished.</summary>
internal enum PlacingPhase : byte
{
    Open,
    Placing,
    Placed,
}

/// <summary>
/// A resolved colocation: the dependent is placed relative to the primary, by a constraint or because both are in a
/// group. Nodes with the same value of <paramref name="Attribute"/> count as one place. With
/// <paramref name="Influences"/>, the dependent's preferences also affect where the primary is placed.
/// </summary>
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
    public const string GroupColocationId = "group:members";

    public Reason Reason => new(Id == GroupColocationId ? ReasonKind.Sibling : ReasonKind.Colocation, Id);
}

/// <summary>How a location constraint affects the probing of a resource on a node (resource discovery).</summary>
internal enum DiscoveryMode : byte
{
    /// <summary>No location constraint has set a mode for the node.</summary>
    None,

    /// <summary>The resource is probed there, as on every node.</summary>
    Known,

    /// <summary>The resource is probed there, and nowhere else.</summary>
    Exclusive,

    /// <summary>The resource is not probed there.</summary>
    Hidden,
}

/// <summary>What a running resource needs after its parameters have changed.</summary>
internal enum Change
{
    None,

    /// <summary>The agent can apply the new parameters while the resource runs.</summary>
    Reload,
    Restart,
}
