using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The rules that a higher-level component runs inside the replicated state machine, as a stored procedure runs inside
/// a database. A procedure owns some keys, which are changed by "calls": actions in the log that the procedure
/// executes. Every member executes a call at the same position of the log, so all members get the same result.
/// </summary>
/// <remarks>
/// A procedure keeps no state outside its entries, and what it writes depends only on those entries and the call. Its
/// rules are part of the protocol, so changing them needs a new protocol level.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class StateProcedure
{
    /// <summary>
    /// Whether its component keeps a copy of its entries (<see cref="MirroredEntriesChanged"/>). Such a procedure never
    /// removes its last entry, because an empty copy is not announced.
    /// </summary>
    internal virtual bool IsMirrored => false;

    /// <summary>Whether this procedure owns the key. Clients can only read such entries.</summary>
    internal abstract bool Owns(string key);

    /// <summary>Carries out a call on one of the procedure's keys.</summary>
    internal abstract StateResult Execute(StateEditor state, StateAction call);

    /// <summary>
    /// Whether a correct node could have made the call, whatever the state. Other calls never enter the log.
    /// </summary>
    internal abstract bool IsValidCall(StateAction call);

    /// <summary>
    /// Whether a correct node could have made this ordinary write. The check is for entries that no procedure owns, but
    /// that this procedure's component reads.
    /// </summary>
    internal virtual bool IsWriteAllowed(StateAction write) => true;

    /// <summary>
    /// Returns the reserved space that the entry counts against; null if it uses the space that all entries share.
    /// </summary>
    internal virtual StateReserve? GetReserve(string key) => null;

    /// <summary>
    /// Whether the group with this key has quorum, for <see cref="StateCommand.QuorumOf"/>. Must change nothing.
    /// </summary>
    internal virtual bool HasQuorum(StateEditor state, string key) => false;

    /// <summary>
    /// Returns the timeout of one of the procedure's entries, or null for none. If the entry stays unchanged for that
    /// long, the log's leader makes a call on the entry's key. The call's <c>Number</c> is the revision of the entry's
    /// last change. The call must change or remove the entry.
    /// </summary>
    internal virtual TimeSpan? GetTimeout(StateEntry entry) => null;

    /// <summary>Returns the values that the procedure adds to the status of the replicated state.</summary>
    internal virtual IEnumerable<StatusValue> GetStatus(StateEditor state) => [];

    /// <inheritdoc cref="IFindingSource.Findings"/>
    internal virtual IEnumerable<Finding> GetFindings(StateEditor state) => [];

    /// <summary>
    /// Called after a command has changed any entries. The procedure may add changes to its own entries.
    /// </summary>
    internal virtual void OnChanged(StateEditor state, StateAuthor? author)
    {
    }

    /// <summary>Called after entries that clients held have been released because their node was lost.</summary>
    internal virtual void OnHoldersLost(StateEditor state, IEnumerable<StateEntry> lost)
    {
    }
}
