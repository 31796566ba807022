namespace Ocf.Resources;

/// <summary>
/// What an operator may ask of any node; the node passes it on to the coordinator. <see cref="OperatorActionKind"/>
/// says what each is. Messages carry the place in this list, so a new action comes last.
/// </summary>
public enum OperatorAction
{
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

/// <summary>What an action of an operator is about.</summary>
public enum OperatorSubject
{
    Node,
    Resource,
    Group,
    GroupAndNode,
}
