namespace Ocf.Resources;

/// <summary>
/// An ordered group (paper 4.4: an "atomic unit"): its members run on one node, start in order and stop in reverse. A
/// primitive that stands alone is a group of one.
/// </summary>
/// <param name="Scores">The location score by node index; <see cref="Score.MinusInfinity"/> forbids the node.</param>
/// <param name="Stickiness">The score that the group adds to the node on which it already runs.</param>
/// <param name="Started">False keeps the group stopped (<c>target-role</c>).</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ResourceGroup(
    int Index,
    string Id,
    IReadOnlyList<Resource> Members,
    IReadOnlyList<int> Scores,
    int Stickiness,
    bool Started)
{
    /// <summary>If not all groups can run, those with the highest priority do.</summary>
    public int Priority { get; init; }

    /// <summary>If false, the group is neither started nor stopped, but is still monitored.</summary>
    public bool IsManaged { get; init; } = true;

    /// <summary>
    /// The group is not even monitored (<c>maintenance</c>), even if other settings say that it is managed.
    /// </summary>
    public bool IsUnderMaintenance { get; init; }

    /// <summary>Whether the configuration lets the cluster start and stop the group.</summary>
    public bool IsLookedAfter => IsManaged && !IsUnderMaintenance;

    public MultipleActivePolicy MultipleActive { get; init; }

    /// <summary>The zone in which the group runs, and whose quorum it needs; empty for the cluster.</summary>
    internal string QuorumScope { get; init; } = "";

    internal bool IsScoped => QuorumScope != "";

    /// <summary>Null if the group runs on one node only.</summary>
    public CloneOptions? CloneOptions => Members is [var first, ..] ? first.CloneOptions : null;

    /// <summary>Null unless the group is an instance of a globally unique clone, or a replica.</summary>
    public CloneInstance? Instance => Members is [var first, ..] ? first.Instance : null;

    public bool IsPromotable => Members is [{ IsPromotable: true }, ..];

    /// <summary>Whether the instances run with none promoted (<c>target-role: Unpromoted</c>).</summary>
    internal bool StaysUnpromoted { get; init; }

    /// <summary>
    /// The number of leading members that influence the group's node. A member that is not critical
    /// (<c>critical: false</c>) is stopped rather than forcing others to move. So the count ends at the first such
    /// member. The group's first member always counts, and in a clone all members do.
    /// </summary>
    internal int CriticalMemberCount
    {
        get
        {
            var count = 1;
            while (count < Members.Count && (Members[count].IsCritical || CloneOptions is not null)) count++;
            return count;
        }
    }

    /// <summary>
    /// Whether the group, or its member with that id, influences the placement of the resources that it is colocated
    /// with.
    /// </summary>
    internal bool IsCritical(string id) => Members.Any(member => member.IsCritical && (id == Id || id == member.Id));

    /// <summary>How many members precede the first one whose own <c>target-role</c> is <c>Stopped</c>.</summary>
    public int StartedMembers
    {
        get
        {
            var count = 0;
            while (count < Members.Count && Members[count].Started) count++;
            return count;
        }
    }

    /// <summary>The sum of the stickiness of all members that are configured to run.</summary>
    internal int TotalStickiness =>
        Enumerable.Range(0, StartedMembers).Select(GetMemberStickiness).Aggregate(0, Score.Add);

    /// <summary>
    /// Returns the stickiness of the member at that position. The first member also carries the group's stickiness.
    /// Its sum is at least 1, so that a running group does not move between nodes with equal scores.
    /// </summary>
    internal int GetMemberStickiness(int position) => position == 0
        ? Math.Max(1, Score.Add(Stickiness, Members[0].Stickiness))
        : Math.Max(0, Members[position].Stickiness);

    /// <summary>Whether <paramref name="id"/> names this group or one of its members.</summary>
    public bool Has(string id) => Id == id || Members.Any(member => member.Id == id);

    /// <summary>
    /// Returns all instances of the same globally unique clone, this one included; none if the group is not such an
    /// instance. The instances are consecutive in <paramref name="groups"/>.
    /// </summary>
    public IEnumerable<ResourceGroup> SiblingsIn(IReadOnlyList<ResourceGroup> groups) =>
        Instance is { } instance ? groups.Skip(Index - instance.Number).Take(instance.Owner.Max) : [];

    /// <summary>
    /// Why a member cannot be live-migrated although it has <c>allow-migrate</c>; null if all such members can.
    /// </summary>
    public string? MigrationObstacle => this switch
        // In these messages, "moves alive" means "is live-migrated".
    {
        _ when !Members.Any(member => member.AllowsMigration) => null,
        { Instance: not null } => "no instance of a globally unique clone or of a bundle moves alive",
        // A clone with roles or notifications, or a clone of several resources.
        { CloneOptions: { IsPromotable: true } or { Notifies: true } } or { CloneOptions: { }, Members.Count: > 1 } =>
            "an instance moves alive only if its clone is of one resource, without roles and without 'notify'",
        // A member that allows migration comes after one that does not.
        _ when Members.SkipWhile(member => member.AllowsMigration).Any(member => member.AllowsMigration) =>
            "a member moves alive only if all members before it do",
        _ => null,
    };
}
