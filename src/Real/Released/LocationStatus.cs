namespace Ocf.Real;

/// <summary>A ban of a group from a node, or its move to one.</summary>
/// <param name="Id">
/// The constraint's id in Pacemaker's style. One that an operator created begins with <c>cli-</c>.
/// </param>
/// <param name="Until">When the constraint expires, or null if it never does.</param>
public sealed record LocationStatus(string Id, string Resource, string Node, int Score, DateTimeOffset? Until = null)
{
    /// <summary>Whether the ban applies only to the promoted role.</summary>
    public bool PromotedOnly { get; init; }
}
