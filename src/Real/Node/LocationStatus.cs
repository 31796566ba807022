namespace Ocf.Real;

/// <summary>A ban of a group from a node, or its move to one.</summary>
/// <param name="Id">As Pacemaker calls the constraint: that of an operator begins with <c>cli-</c>.</param>
/// <param name="Until">When it ends by itself; null for never.</param>
public sealed record LocationStatus(string Id, string Resource, string Node, int Score, DateTimeOffset? Until = null)
{
    /// <summary>The ban keeps the promoted role off the node, and no other.</summary>
    public bool PromotedOnly { get; init; }
}
