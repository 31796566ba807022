namespace Ocf.Resources;

/// <summary>
/// The commands that an operator may give on any node, which forwards them to the coordinator.
/// <see cref="OperatorActionKind"/> describes each. Messages carry the numeric value, so a new action must be added at
/// the end.
/// </summary>
public enum OperatorAction
{
    // The Summary of each OperatorActionKind says what the action does.
    Standby,
    Unstandby,
    Leave,
    Cleanup,
    Disable,
    Enable,
    Move,
    Unmove,
    Maintenance,
    Unmaintenance,
    Unmanage,
    Manage,
    Ban,
    Restart,
    Refresh,
    Reload,
    Lock,
    Unlock,
    Switchover,
    ForcePromote,
}

/// <summary>The kind of target that an <see cref="OperatorAction"/> applies to.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum OperatorSubject
{
    Node,
    Resource,
    Group,
    GroupAndNode,
}
