using Ocf.Kernel;

namespace Ocf.Scenarios;

internal enum WitnessFaultKind
{
    Down,
    Hang,
    Cut,
    Slow,
    CrashOnWrite,
    Wipe,
    Heuristics,
}

/// <summary>A fault of an arbiter, a quorum disk or the heuristics.</summary>
/// <param name="Name">The host of an arbiter or the path of a disk; empty for all.</param>
/// <param name="From">The nodes that are affected; null for all.</param>
internal sealed record WitnessFault(
    WitnessFaultKind How, string Name = "", NodeSet? From = null, SpanDistribution? Takes = null)
{
    public bool Affects(string name, NodeId? node = null) =>
        (Name == "" || Name == name) && (From is not { } nodes || (node is { } one && nodes.Contains(one)));
}
