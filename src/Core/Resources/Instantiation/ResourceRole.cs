namespace Ocf.Resources;

/// <summary>
/// Identifies a resource by its configuration index, either in any role or only in the promoted role. Dependencies
/// between resources refer to such roles.
/// </summary>
internal readonly record struct ResourceRole(int Resource, bool IsPromoted = false)
{
    /// <summary>A dense index for tables, with two entries for each resource.</summary>
    public int Index => 2 * Resource + (IsPromoted ? 1 : 0);

    public static ResourceRole FromIndex(int index) => new(index / 2, index % 2 == 1);
}
