namespace Ocf.Resources;

/// <summary>
/// What fencing must at least have cut a lost node off from, before a resource is recovered from that node (paper
/// 4.4.3).
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum Requirement
{
    /// <summary>Its shared storage.</summary>
    Unfencing,

    /// <summary>Its network.</summary>
    Network,

    /// <summary>Its power.</summary>
    Fencing,
}
