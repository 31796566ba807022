using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>Asks for the locks that clients on all nodes hold or wait for.</summary>
/// <param name="After">
/// Lists only locks with a greater key. This allows paging, because an answer is limited in size.
/// </param>
/// <param name="Filter">Which locks to list; absent for all.</param>
[Wire(13, 19), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ListLocks([Max(LockLimits.Key)] string After, LockFilter? Filter) : ClientRequest
{
    /// <summary>The most locks that one node contributes to an answer.</summary>
    public const int MaxLocks = 64;
}

/// <summary>Selects the locks that <see cref="ListLocks"/> returns.</summary>
/// <param name="Name">If not empty, only locks with this name are listed, whatever their parent.</param>
/// <param name="Space">If present, only locks in this lockspace are listed; empty means the default lockspace.</param>
/// <param name="Range">If present, only locks whose range competes with this range are listed.</param>
[Wire]
public sealed partial record LockFilter(
    LockSelection Selection = LockSelection.All,
    [Max(LockLimits.Name)] string Name = "",
    [Max(LockLimits.Space)] string? Space = null,
    LockRange? Range = null);

/// <summary>Which kind of locks is listed.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum LockSelection
{
    All,

    /// <summary>Locks that wait, and locks that have blocked another.</summary>
    Contended,

    /// <summary>The last requests on each node that were refused to end a deadlock of transactions.</summary>
    Victims,

    /// <summary>In place of locks, an entry for each client that has a lockspace open.</summary>
    Spaces,
}

/// <summary>
/// A page of locks, ordered by name. All locks of one name are in the same answer, as far as they fit.
/// </summary>
/// <param name="IsMore">Whether more names may follow after the last one.</param>
/// <param name="AwaitedNodes">No lock is granted before these nodes are known to be off.</param>
/// <param name="IsTooEarly">
/// The cluster's protocol level has no locks yet: none is granted before all nodes have been members at once, with a
/// release that supports locks. The list then has only the requests of this node's clients.
/// </param>
[Wire(13, 20), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LocksListed(
    [Max(LocksListed.MaxLocks)] IReadOnlyList<LockSeen> Locks,
    bool IsMore,
    [Max(NodeSet.Capacity, 255)] IReadOnlyList<string> AwaitedNodes,
    bool IsTooEarly = false) : ClientAnswer
{
    /// <summary>The most locks in one answer, from all nodes together.</summary>
    public const int MaxLocks = 800;
}

/// <summary>One row of a list of locks: a lock that one client holds or waits for.</summary>
/// <param name="Key">The same for all locks of one name under the same parents in one lockspace.</param>
/// <param name="Node">The node of the client.</param>
/// <param name="Number">Identifies the lock within its node.</param>
/// <param name="Mode">The granted mode; null if the lock has not been granted yet.</param>
/// <param name="Token">The fencing token of the lock.</param>
/// <param name="IsOrphan">Whether the lock's client has ended. Such a lock stays until it is adopted or purged.</param>
/// <param name="Wanted">The mode that the lock waits for; null if it is not waiting.</param>
/// <param name="Waits">How long the lock has waited. For a deadlock victim, how long ago it was refused.</param>
/// <param name="Text">The client's description of itself.</param>
/// <param name="Owner">The transaction that the lock belongs to, or empty.</param>
/// <param name="Master">The node that grants the locks of this name.</param>
/// <param name="Value">The lock's value as its client knows it.</param>
/// <param name="Cycle">For a deadlock victim, the transactions in the cycle, as many as fit.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LockSeen(
    [Max(LockLimits.Key)] string Key,
    [Max(255)] string Node,
    ulong Number,
    LockMode? Mode,
    LockMode? Wanted,
    ulong Token,
    TimeSpan Waits,
    [Max(LockLimits.Text)] string Text,
    [Max(LockLimits.Text)] string Owner,
    bool IsOrphan,
    [Max(LockLimits.Text)] string Master,
    LockValue Value,
    LockRange? Range,
    [Max(DeadlockFound.MaxCycle)] string Cycle = "")
{
    /// <summary>
    /// Returns the lock's lockspace (empty for the default one), and the names from its topmost parent down to its own.
    /// </summary>
    public (string Space, string[] Path) Locate() => LockKey.Split(Key);
}
