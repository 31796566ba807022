namespace Ocf.Resources;

/// <summary>The length limits of strings in the network messages of resource management.</summary>
internal static class WireBounds
{
    /// <summary>The maximum length in bytes of the id of a resource, group or device.</summary>
    public const int Id = 63;

    /// <summary>The maximum length in bytes of a human-readable text.</summary>
    public const int Text = 1000;
}
