namespace Ocf.Resources.Scheduling;

/// <summary>
/// Why the planner has ruled a node out for a resource (a "ban"), or has planned a step such as a stop. If a node has
/// several bans, the one declared first here is reported. The "subject" is <see cref="Reason.Subject"/>.
/// <see cref="ScheduleExplainer"/> has the text that operators see for each kind.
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

    /// <summary>The <c>resource-discovery</c> option rules the node out.</summary>
    Discovery,
    Location,

    /// <summary><c>symmetric-cluster</c> is false, and no location constraint allows the node.</summary>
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

    /// <summary>The resource's parameters are invalid.</summary>
    Invalid,
    Health,
    Rule,

    /// <summary>The node still waits for the replicated state.</summary>
    StaleState,

    /// <summary>The node is about to be fenced.</summary>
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

    /// <summary>The resource's definition has changed.</summary>
    Redefined,
    Disabled,

    /// <summary>The resource has failed, and its <c>on-fail</c> is <c>stop</c>.</summary>
    KeptDown,

    /// <summary>The resource runs on several nodes.</summary>
    RunsTwice,

    /// <summary>The resource runs on another node now.</summary>
    Leftover,

    /// <summary>An operator has moved the resource.</summary>
    Move,

    /// <summary>The node is degraded, has a full disk, or was fenced repeatedly.</summary>
    Unsteady,
    BetterScore,

    /// <summary>The clone has enough instances on other nodes.</summary>
    Surplus,
    NotPromotable,
    Dependency,

    /// <summary>The resource is ordered after a resource that has been deleted.</summary>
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

    /// <summary>Returns the reason whose kind is declared first, ignoring <see cref="ReasonKind.None"/>.</summary>
    public Reason OrHigherPrecedence(Reason other) => !Exists || (other.Exists && other.Kind < Kind) ? other : this;
}
