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
    Rival,
    Migration,
    Colocation,
    LeftToRival,
    Capacity,
    Prerequisite,
    Cycle,
    Sibling,
    Reconsidered,

    // Reasons for steps only.
    Failed,
    Restart,
    Redefined,
    Disabled,
    KeptDown,
    RunsTwice,
    Leftover,
    Move,
    Unsteady,
    BetterScore,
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
