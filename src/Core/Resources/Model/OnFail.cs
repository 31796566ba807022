namespace Ocf.Resources;

/// <summary>
/// The response when an action of a resource fails (Pacemaker's <c>on-fail</c>). The values are in ascending order of
/// severity, and the most severe of several wins.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum OnFail
{
    /// <summary>The resource is treated as healthy.</summary>
    Ignore,

    /// <summary>The resource is stopped, and started again on the same or another node.</summary>
    Restart,

    /// <summary>The instance is demoted, and then an instance is promoted, perhaps the same one.</summary>
    Demote,

    /// <summary>The resource is left as it is until an operator cleans it up.</summary>
    Block,

    /// <summary>The resource is stopped, and starts nowhere until a cleanup or its failure timeout.</summary>
    Stop,

    /// <summary>Everything leaves the node, until a cleanup or the resource's failure timeout.</summary>
    Standby,

    /// <summary>The node is fenced.</summary>
    Fence,
}
