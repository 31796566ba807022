namespace Ocf.Resources.Scheduling;

/// <summary>
/// Why the planner has ruled a node out, or has planned a step. If there are several bans, the one declared first is
/// reported. <see cref="ScheduleExplainer"/> has the text that operators see for each kind.
/// </summary>
internal enum ReasonKind : byte
{
    None,

    // The node accepts no resources.
    Absent,
    Locked,
    Standby,
    Leaving,
    StandbyByFailure,

    // The configuration never allows the resource there.
    NegativeScore,
    Zone,
    Discovery,
    Location,
    NotAdmitted,

    // The current situation does not allow the resource there.
    ZoneQuorum,
    OperatorBan,

    /// <summary>A setting keeps the resource stopped, such as <c>shutdown-lock</c>. The subject names it.</summary>
    Setting,
    InstanceLimit,
    Ticket,
    Failures,
    RepeatedFailures,
    Invalid,
    Health,
    Rule,
    StaleState,
    ToFence,
    Maintenance,

    // Other resources do not allow the resource there.
    /// <summary>The node has a blocked or unmanaged resource that this one must avoid.</summary>
    Rival,
    Migration,
    Colocation,

    /// <summary>The node is kept for another resource, which this one would otherwise displace.</summary>
    LeftToRival,
    Capacity,
    Prerequisite,
    Cycle,

    /// <summary>The rest of the resource's group or clone rules the node out.</summary>
    Sibling,

    /// <summary>The node is ruled out so that another resource, the subject, can run.</summary>
    Reconsidered,

    // Reasons for steps only.
    Failed,
    Restart,
    Redefined,
    Disabled,

    /// <summary>The resource has failed, and its <c>on-fail</c> is <c>stop</c>.</summary>
    KeptDown,
    RunsTwice,
    Leftover,
    Move,

    /// <summary>The node is degraded, has a full disk, or was fenced repeatedly.</summary>
    Unsteady,
    BetterScore,

    /// <summary>The clone has enough instances on other nodes.</summary>
    Surplus,
    NotPromotable,
    Dependency,
    LostPrerequisite,
}

/// <summary>
/// The reason for a planning decision. It is recorded where the decision is made, and turned into text only on request.
/// </summary>
/// <param name="Subject">The resource, node, constraint, ticket or setting that the kind refers to.</param>
internal readonly record struct Reason(ReasonKind Kind, string? Subject = null)
{
    public bool Exists => Kind != ReasonKind.None;

    /// <summary>Whether the ban comes from the configuration alone, so that it holds in every situation.</summary>
    public bool IsConfigured => Kind is >= ReasonKind.NegativeScore and <= ReasonKind.NotAdmitted;

    /// <summary>Returns whichever of the two reasons takes precedence.</summary>
    public Reason OrHigherPrecedence(Reason other) => !Exists || (other.Exists && other.Kind < Kind) ? other : this;
}
