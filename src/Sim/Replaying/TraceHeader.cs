namespace Ocf.Sim;

/// <summary>The keywords and limits of the human-readable header of a trace file.</summary>
internal static class TraceHeader
{
    public const string Magic = "ocf-trace";

    public const int FormatVersion = 1;

    public const string Program = "program";
    public const string Scenario = "scenario";
    public const string Seed = "seed";
    public const string Search = "search";
    public const string Slot = "slot";
    public const string Hash = "hash";
    public const string Content = "content";
    public const string Digest = "digest";

    /// <summary>
    /// The value of the search line if the seed made all choices, and of the slot line if nothing was reordered.
    /// </summary>
    public const string None = "none";

    /// <summary>The maximum size of the header.</summary>
    public const int MaxHeaderBytes = 1 << 16;

    /// <summary>
    /// The maximum size of the unpacked content in bytes. No recorded run is that large, so a file that claims more is
    /// damaged.
    /// </summary>
    public const int MaxContentBytes = 1 << 29;
}
