namespace Ocf.Tests.Operator;

internal enum HoldKind
{
    Disable,
    Unmanage,
    Ban,
    Drain,
    Revoke,
    Standby,
    Lock,
    Maintenance,
    MaintenanceMode,
    StopAll,
    Disarm,
}

/// <summary>What a command has set. It binds the cluster until another command ends it.</summary>
/// <param name="Subject">Empty for all services.</param>
/// <param name="Node">Empty for all nodes.</param>
internal sealed record Hold(HoldKind Kind, string Subject = "", string Node = "")
{
    /// <summary>The cluster fences no lost node meanwhile.</summary>
    public bool Freezes => Kind is HoldKind.MaintenanceMode or HoldKind.Disarm;

    private bool LeavesAlone => Freezes || Kind is HoldKind.Unmanage or HoldKind.Maintenance;

    public bool Forbids(Act act) =>
        Covers(act.Service, act.Node) && (LeavesAlone ? act.IsOfAgent : act.Action == "start");

    /// <summary>An attribute, a ticket or a property is set even if its services cannot be stopped.</summary>
    public bool IsReachedIn(Services now) =>
        Kind is not (HoldKind.Disable or HoldKind.Ban or HoldKind.Standby or HoldKind.Lock)
        || !now.All.Any(each => Covers(each.Service, each.Node));

    public override string ToString() =>
        string.Join(' ', $"{Kind} {Subject} {Node}".Split(' ', StringSplitOptions.RemoveEmptyEntries));

    private bool Covers(string service, string node) =>
        (Subject == "" || Services.Covers(Subject, service)) && (Node == "" || Node == node);
}
