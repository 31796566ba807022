namespace Ocf.Resources;

/// <summary>
/// The commands that an operator may give on any node, which forwards them to the coordinator.
/// <see cref="OperatorActionKind"/> describes each. Messages carry the numeric value, so a new action must be added at
/// the end.
/// </summary>
public enum OperatorAction
{
    /// <summary>Moves everything off a node, and starts nothing there.</summary>
    Standby,

    /// <summary>Lets a node run resources again.</summary>
    Unstandby,

    /// <summary>Moves everything off a node, and then stops the node.</summary>
    Leave,

    /// <summary>Clears the fail count of a resource.</summary>
    Cleanup,

    /// <summary>Stops a resource or group, and keeps it stopped.</summary>
    Disable,

    /// <summary>Lets a disabled resource or group run.</summary>
    Enable,

    /// <summary>Prefers a node for a resource or group, until <see cref="Unmove"/>.</summary>
    Move,

    /// <summary>Removes the moves and bans of a resource or group.</summary>
    Unmove,

    /// <summary>Neither starts, stops nor monitors anything on a node.</summary>
    Maintenance,

    /// <summary>Ends the maintenance of a node.</summary>
    Unmaintenance,

    /// <summary>Monitors a resource or group, but never starts or stops it.</summary>
    Unmanage,

    /// <summary>Starts and stops a resource or group again as needed.</summary>
    Manage,

    /// <summary>Keeps a resource or group off a node, until <see cref="Unmove"/>.</summary>
    Ban,

    /// <summary>Stops a resource, and starts it again where it runs.</summary>
    Restart,

    /// <summary>Clears the fail count of a resource, and probes it on every node.</summary>
    Refresh,

    /// <summary>Applies changed parameters to a resource without stopping it.</summary>
    Reload,

    /// <summary>Makes a node leave now and after each start, until <see cref="Unlock"/>.</summary>
    Lock,

    /// <summary>Lets a locked node be a member from its next start on.</summary>
    Unlock,

    /// <summary>Makes a standby the primary, without a lasting constraint.</summary>
    Switchover,

    /// <summary>Promotes a copy of a database that has no primary, although it may lack acknowledged writes.</summary>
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
