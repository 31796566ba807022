namespace Ocf.Resources;

/// <summary>
/// What follows when an action of a resource fails (Pacemaker's <c>on-fail</c>), in ascending order: the gravest of
/// several decides.
/// </summary>
public enum OnFail
{
    /// <summary>The resource counts as well.</summary>
    Ignore,

    /// <summary>It is stopped, and started again here or elsewhere.</summary>
    Restart,

    /// <summary>It is demoted, and then an instance is promoted, perhaps the same.</summary>
    Demote,

    /// <summary>It is left as it is until an operator cleans it up.</summary>
    Block,

    /// <summary>It is stopped, and starts nowhere until an operator cleans it up.</summary>
    Stop,

    /// <summary>Everything leaves the node, until an operator cleans the resource up.</summary>
    Standby,

    /// <summary>The node is fenced.</summary>
    Fence,
}
