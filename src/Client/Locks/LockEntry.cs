using System.Text;
using Ocf.Locks;

namespace Ocf.Client;

/// <summary>A lock that a client holds or waits for.</summary>
/// <param name="Name">The name of the lock.</param>
/// <param name="Node">The node of the client.</param>
/// <param name="Program">The client's name and process.</param>
/// <param name="Mode">The granted mode, or null if none is granted yet.</param>
/// <param name="Wanted">The mode that the client waits for, or null.</param>
/// <param name="Token">See <see cref="LockHold.Token"/>.</param>
/// <param name="Waits">How long the client has waited. For a deadlock victim, how long ago it was refused.</param>
/// <param name="Owner">The transaction for which the client acquires the lock, or empty.</param>
public sealed record LockEntry(
    string Name,
    string Node,
    string Program,
    LockMode? Mode,
    LockMode? Wanted,
    ulong Token,
    TimeSpan Waits,
    string Owner)
{
    /// <summary>Its lockspace; empty for the default one.</summary>
    public string Space { get; init; } = "";

    /// <summary>The names of the locks above it, the topmost first.</summary>
    public IReadOnlyList<string> Parents { get; init; } = [];

    /// <summary>Identifies the lock among those of its node.</summary>
    public ulong Number { get; init; }

    /// <summary>Whether the lock's client has ended. Such a lock stays until it is adopted or purged.</summary>
    public bool IsOrphan { get; init; }

    /// <summary>The master node, which grants this lock.</summary>
    public string Master { get; init; } = "";

    /// <summary>The lock's value, as its client last read or wrote it; empty in a restricted lockspace.</summary>
    public string Value => Encoding.UTF8.GetString(ValueBytes.Span);

    /// <summary>The value as bytes, for a value that is not text.</summary>
    public ReadOnlyMemory<byte> ValueBytes { get; init; }

    /// <summary>The range that a range lock covers; null if the lock covers everything under its name.</summary>
    public LockRange? Range { get; init; }

    /// <summary>For the victim of a deadlock, the transactions that waited for each other.</summary>
    public string Cycle { get; init; } = "";

    /// <summary>Whether both have the same name, below the same parents in the same lockspace.</summary>
    public bool HasNameOf(LockEntry other) =>
        Name == other.Name && Space == other.Space && Parents.SequenceEqual(other.Parents);

    /// <summary>Whether the mode of this lock keeps the other one waiting.</summary>
    public bool Blocks(LockEntry other)
    {
        var modesConflict = other.Wanted is { } wanted && Mode?.Allows(wanted) == false;
        return modesConflict && HasNameOf(other) && other != this && LockRange.Compete(Range, other.Range);
    }

    internal static LockEntry FromReport(LockSeen report)
    {
        var (space, path) = report.Locate();
        return new LockEntry(
            path is [.., var name] ? name : "", report.Node, report.Text, report.Mode, report.Wanted, report.Token,
            report.Waits,
            report.Owner)
        {
            Space = space,
            Parents = [.. path.SkipLast(1)],
            Number = report.Number,
            IsOrphan = report.IsOrphan,
            Master = report.Master,
            ValueBytes = report.Value.Content.Bytes,
            Range = report.Range,
            Cycle = report.Cycle,
        };
    }
}

/// <summary>The locks of a cluster.</summary>
/// <param name="Entries">The locks, ordered by name.</param>
/// <param name="AwaitedNodes">Lost nodes that must be known to be off before any lock is granted.</param>
/// <param name="IsTooEarly">
/// Whether no lock is granted yet, because all nodes must first be members at the same time and run this release.
/// </param>
public sealed record LockList(
    IReadOnlyList<LockEntry> Entries, IReadOnlyList<string> AwaitedNodes, bool IsTooEarly = false);
