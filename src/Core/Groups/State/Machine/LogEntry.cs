using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// A position in the log, and the term (view) whose leader put an entry there. Two logs that contain the same point are
/// identical up to it.
/// </summary>
/// <param name="Term">The view, as one number. Zero before the first entry.</param>
/// <param name="Position">Counts the entries from one on.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct LogPoint(ulong Term, ulong Position) : IComparable<LogPoint>
{
    /// <summary>An upper bound that no valid position reaches, so that sums of positions do not overflow.</summary>
    internal const ulong PositionLimit = 1UL << 62;

    /// <summary>Compares by term, then by position, as Raft does to find the more up-to-date of two logs.</summary>
    public int CompareTo(LogPoint other) =>
        Term != other.Term ? Term.CompareTo(other.Term) : Position.CompareTo(other.Position);

    public override string ToString() => $"{Position} of {ViewId.FromPacked(Term)}";
}

/// <summary>A command and its position in the log.</summary>
/// <param name="Caller">The request that the command came from; null if the leader added it.</param>
/// <param name="Level">
/// The protocol level of the view that added it. Every member applies it by the rules of that level, however late.
/// </param>
/// <param name="Cluster">
/// The cluster identity proposed by a leader that knows none yet. The first one in the log wins.
/// </param>
[Wire, ReleasedAt(2, 3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LogEntry(
    LogPoint At, ProgramCall? Caller, StateCommand Command, [Since(3), Max(int.MaxValue)] int Level = 2,
    [Since(FeatureLevel.Identity)] ClusterIdentity? Cluster = null);
