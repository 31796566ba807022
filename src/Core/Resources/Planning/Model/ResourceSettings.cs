namespace Ocf.Resources.Scheduling;

/// <summary>
/// The options of a resource that decide its placement and its steps. An option that is null is inherited from the
/// group or clone around the resource. If it is still null, the code that reads it applies a default.
/// </summary>
/// <remarks>
/// An Ocf cluster sets these options directly from its configuration. Only a CIB (Pacemaker's XML configuration) has
/// them as text, which <c>MetaAttributes</c> reads and <c>ClusterDescription</c> writes.
/// </remarks>
internal sealed record ResourceSettings
{
    public static ResourceSettings None { get; } = new();

    /// <summary>The <c>target-role</c>: stopped, unpromoted, or started, which allows any role.</summary>
    public Role? TargetRole { get; init; }

    public bool? IsManaged { get; init; }

    public bool? AllowsMigration { get; init; }

    public int? Priority { get; init; }

    /// <summary>
    /// The migration threshold. Only an exported CIB needs it, because Ocf's nodes apply it themselves.
    /// </summary>
    public int? MigrationThreshold { get; init; }

    /// <summary>The default of <c>influence</c> for the resource's colocations.</summary>
    public bool? IsCritical { get; init; }

    public int? Stickiness { get; init; }

    /// <summary>Whether the members of a group, or the instances of a clone, start one after the other.</summary>
    public bool? IsOrdered { get; init; }

    /// <summary>The clone settings; null unless the resource is a clone. They are not inherited.</summary>
    public CloneSettings? CloneSettings { get; init; }

    /// <summary>Returns these settings, with unset options inherited from the enclosing resource.</summary>
    public ResourceSettings InheritFrom(ResourceSettings? outer) => outer is null ? this : this with
    {
        TargetRole = TargetRole ?? outer.TargetRole,
        IsManaged = IsManaged ?? outer.IsManaged,
        AllowsMigration = AllowsMigration ?? outer.AllowsMigration,
        Priority = Priority ?? outer.Priority,
        IsCritical = IsCritical ?? outer.IsCritical,
        Stickiness = Stickiness ?? outer.Stickiness,
        IsOrdered = IsOrdered ?? outer.IsOrdered,
    };
}
