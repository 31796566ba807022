namespace Ocf.Scenarios;

/// <summary>
/// The physical operations from which the steps of a scenario are built. Each test environment (the simulator or the
/// lab) declares which of them it cannot perform, and why.
/// </summary>
internal enum Act
{
    /// <summary>Drop every packet of a link.</summary>
    CutLinks,

    /// <summary>Answer packets with ICMP "port unreachable" while the daemon runs.</summary>
    RejectPackets,

    /// <summary>Drop some packets of a link: by chance, or those that are large.</summary>
    ThinLinks,

    /// <summary>Delay, duplicate, reorder and corrupt packets, and limit bandwidth.</summary>
    ShapeLinks,

    /// <summary>Kill and start a cluster process.</summary>
    KillProcess,
    KillAgent,

    /// <summary>Cut a machine's power and give it back.</summary>
    SwitchPower,
    PauseProcess,
    SuspendMachine,
    SlowMachine,
    SetClock,
    DriftClock,
    FreezeClock,

    /// <summary>Make a disk slow, or stall it.</summary>
    SlowDisk,
    FillDisk,

    /// <summary>Have writes fail, tear, vanish or land elsewhere.</summary>
    BreakDisk,

    /// <summary>Alter what a disk already holds.</summary>
    DamageStore,

    /// <summary>Put an empty disk in the place of a node's own.</summary>
    ReplaceDisk,
    BreakSwitch,
    BreakWitness,

    /// <summary>Inject faults or commands at the other sites that compete for this cluster's tickets.</summary>
    OtherSites,

    /// <summary>Run a duplicate of the cluster, which can reach the same witnesses as the original.</summary>
    CopyCluster,

    /// <summary>Have an agent's action fail, hang, lie or take long.</summary>
    BreakAgent,

    /// <summary>Make an agent's action hang so that it cannot be killed.</summary>
    BlockAgent,

    /// <summary>Keep an agent from being started, from giving meta-data, or from reporting what it has done.</summary>
    BreakAgentProcess,

    /// <summary>Give the server or the data of a database a fault.</summary>
    BreakDatabase,

    /// <summary>End a resource without its agent's knowledge.</summary>
    EndResource,

    /// <summary>Give an operator's command.</summary>
    Command,

    /// <summary>Run one release of the program, and install another.</summary>
    Upgrade,

    /// <summary>Apply another cluster file.</summary>
    Reconfigure,

    /// <summary>Apply a cluster file that lacks a node, and add that node again.</summary>
    RemoveNode,

    RotateKey,

    /// <summary>Start, stop, promote or demote a resource without the cluster.</summary>
    ByHand,

    /// <summary>Apply a cluster file in which a group has other members, or a clone another limit.</summary>
    ChangeGroups,

    /// <summary>Restart, restore or upgrade a database under Ocf's own agent.</summary>
    OrderDatabase,
}
