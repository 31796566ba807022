using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The faults that the <c>fail-witness</c> step can inject.</summary>
internal enum WitnessFaultKind
{
    /// <summary>The arbiter crashes, and restarts when the fault ends. A disk answers with errors.</summary>
    Down,

    /// <summary>Requests wait, and are executed when the fault ends, even if they have timed out.</summary>
    Hang,

    /// <summary>Requests and answers are lost.</summary>
    Cut,
    Slow,

    /// <summary>Each write succeeds, but then the arbiter restarts, or the disk reports an error.</summary>
    CrashOnWrite,

    /// <summary>The witness loses its stored state.</summary>
    Wipe,

    /// <summary>The heuristics fail.</summary>
    Heuristics,
}

/// <summary>A fault of an arbiter, a quorum disk or the heuristics.</summary>
/// <param name="Name">The host of an arbiter or the path of a disk; empty for all.</param>
/// <param name="AffectedNodes">The nodes that are affected; null for all.</param>
internal sealed record WitnessFault(
    WitnessFaultKind Kind, string Name = "", NodeSet? AffectedNodes = null, SpanDistribution? Delay = null)
{
    /// <summary>
    /// Whether the fault affects the named witness when <paramref name="node"/> uses it. If no node is given, only a
    /// fault that affects all nodes counts.
    /// </summary>
    public bool Affects(string name, NodeId? node = null)
    {
        if (Name != "" && Name != name) return false;
        if (AffectedNodes is not { } nodes) return true;
        return node is { } requester && nodes.Contains(requester);
    }
}
