namespace Ocf.Resources;

/// <summary>The resource with that index, either in any role or in the promoted one.</summary>
internal readonly record struct ResourceRole(int Resource, bool IsPromoted = false)
{
    /// <summary>A dense index for tables, with two entries for each resource.</summary>
    public int Index => 2 * Resource + (IsPromoted ? 1 : 0);

    public static ResourceRole At(int index) => new(index / 2, index % 2 == 1);
}
