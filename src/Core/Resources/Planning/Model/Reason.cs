namespace Ocf.Resources.Scheduling;

/// <summary>Why the planner has ruled a node out, or has planned a step. Of several bans the first counts.</summary>
internal enum ReasonKind : byte
{
    None,

    // The node takes no resource.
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

    // The situation does not.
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

    // Other resources do not.
    Rival,
    Migration,
    Colocation,
    LeftToRival,
    Capacity,
    Prerequisite,
    Cycle,
    Sibling,
    Reconsidered,

    // Only steps have these.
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

/// <summary>Recorded where the decision is made, and put into words only on request.</summary>
/// <param name="Subject">The resource, node, constraint, ticket or setting that the kind refers to.</param>
internal readonly record struct Reason(ReasonKind Kind, string? Subject = null)
{
    public bool Exists => Kind != ReasonKind.None;

    public bool IsConfigured => Kind is >= ReasonKind.NegativeScore and <= ReasonKind.NotAdmitted;

    /// <summary>The one that counts.</summary>
    public Reason Or(Reason other) => !Exists || (other.Exists && other.Kind < Kind) ? other : this;
}
