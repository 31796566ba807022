namespace Ocf.Sim;

/// <summary>
/// The keywords and limits of the human-readable header of a trace file, which records one simulated run for replay.
/// Each line of the header is a keyword and a value, such as <c>seed 42</c>. The packed content follows the header.
/// </summary>
internal static class TraceHeader
{
    /// <summary>The keyword of the first line, whose value is <see cref="FormatVersion"/>.</summary>
    public const string Magic = "ocf-trace";

    public const int FormatVersion = 1;

    public const string Program = "program";
    public const string Scenario = "scenario";
    public const string Seed = "seed";

    /// <summary>The line that names the search strategy, if one made choices in place of the seed.</summary>
    public const string Search = "search";

    /// <summary>The line with the length, in ticks, of the time slots within which inputs were reordered.</summary>
    public const string Slot = "slot";

    /// <summary>The line with the hash of the recorded run.</summary>
    public const string Hash = "hash";

    /// <summary>The line with the packed and the unpacked size of the content.</summary>
    public const string Content = "content";

    /// <summary>The last line, with a checksum of the earlier lines and the packed content.</summary>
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
