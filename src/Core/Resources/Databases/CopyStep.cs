using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The input from which the keeper of a database copy decides its next step (paper 4.4.4).</summary>
/// <param name="Nodes">The nodes that may hold a copy.</param>
/// <param name="Members">The members of this node's view. Safety does not depend on them.</param>
/// <param name="State">
/// The database's replicated state, or null while unknown. It never goes back in time on this node, even if the keeper
/// is restarted.
/// </param>
/// <param name="Local">The local copy, observed after the state was read and after the last step ended.</param>
/// <param name="Details">Further observations of the local copy, which are not published.</param>
/// <param name="Attempt">
/// Identifies the promotion attempt; zero for a standby. Each attempt gets a new number, which stays the same after the
/// copy has become the primary.
/// </param>
/// <param name="Age">The time since the promotion began or, on a primary, since the server became the primary.</param>
internal sealed record CopyInput(
    DatabaseSettings Settings, NodeId Self, NodeSet Nodes, NodeSet Members, DatabaseState? State, LocalCopy Local,
    CopyDetails Details, ulong Attempt, TimeSpan Age)
{
    /// <summary>The nodes whose copies must never be synchronous standbys.</summary>
    public NodeSet NeverSyncNodes { get; init; }

    /// <summary>
    /// Whether this attempt has made no progress for too long. See <see cref="ElectionStallDetector"/>.
    /// </summary>
    public bool IsElectionStalled { get; init; }

    /// <summary>After this time the resource manager kills the promotion, and counts that as a failure.</summary>
    public TimeSpan PromotionTimeout { get; init; } = TimeSpan.MaxValue;

    /// <summary>The node's wall clock, in microseconds since 1970. It dates restores, and decides nothing.</summary>
    public long WallClockMicroseconds { get; init; }

    public CopyName Name => new(Self, Local.Id);
}

/// <summary>Why a primary gives up its role.</summary>
internal enum ResignReason
{
    /// <summary>The database record no longer names this copy as the primary.</summary>
    Replaced,

    /// <summary>A part of the data, such as a tablespace, is out of reach.</summary>
    Incomplete,

    /// <summary>The disk has accepted no WAL for too long.</summary>
    CannotFlush,
}

/// <summary>What a keeper does next. After each step, the keeper observes its copy and decides again.</summary>
/// <remarks>
/// A standby's "upstream" is the server from which it gets WAL. Following one takes the steps <see cref="Follow"/>,
/// <see cref="Check"/> if needed, and <see cref="Attach"/>. The "record" is the replicated
/// <see cref="DatabaseRecord"/>. A "procedure" is an operator's restart, restore or upgrade. A "job" is long-running
/// background work on the data, such as a rewind. WAL is PostgreSQL's write-ahead log, and an LSN is a position in it.
/// </remarks>
internal abstract record CopyStep
{
    /// <summary>Does nothing for now.</summary>
    /// <param name="IsUrgent">Whether clients may be waiting for the server, so that the wait should be short.</param>
    public sealed record Wait(bool IsUrgent = false) : CopyStep;

    /// <summary>Creates a database, and leaves its server down.</summary>
    public sealed record Create : CopyStep;

    /// <summary>Starts the server as a standby without an upstream, whatever it was before.</summary>
    public sealed record Start : CopyStep;

    /// <summary>Stops the server in an orderly way.</summary>
    public sealed record Stop : CopyStep;

    /// <summary>Stops the server at once, without its help, and drops the upstream.</summary>
    public sealed record Kill : CopyStep;

    /// <summary>
    /// Gives the copy a new id, so that the record no longer relies on this copy for any write. The data is unchanged.
    /// </summary>
    public sealed record Renew : CopyStep;

    /// <summary>
    /// Chooses the upstream, and forgets the results of earlier <see cref="Check"/> and <see cref="Reject"/> steps. The
    /// server does not stream yet.
    /// </summary>
    /// <param name="Node">The upstream, which may itself be a standby.</param>
    public sealed record Follow(NodeId Node) : CopyStep;

    /// <summary>Asks the upstream's server about its WAL, in the background.</summary>
    public sealed record Check : CopyStep;

    /// <summary>Lets the server stream from the upstream.</summary>
    public sealed record Attach : CopyStep;

    /// <summary>Notes that the copy cannot follow the upstream.</summary>
    /// <param name="Fork">
    /// The LSN from which the copy has WAL that the upstream lacks, or null if it has not diverged.
    /// </param>
    public sealed record Reject(ulong? Fork) : CopyStep
    {
        public FollowObstacle Obstacle => Fork is null ? FollowObstacle.WalMissing : FollowObstacle.Diverged;
    }

    /// <summary>Drops the upstream, and cancels any running job.</summary>
    public sealed record Detach : CopyStep;

    /// <summary>
    /// Starts a background job that undoes the WAL in which this copy has diverged from the given node's. The copy gets
    /// a new id before its data changes.
    /// </summary>
    public sealed record Rewind(NodeId Node) : CopyStep;

    /// <summary>
    /// Starts a background job that replaces all data with the given node's. The copy gets a new id before its data
    /// changes.
    /// </summary>
    /// <param name="IsFromBackup">
    /// If true, the data comes from a backup, and that node supplies only its history and its newest WAL.
    /// </param>
    public sealed record Copy(NodeId Node, bool IsFromBackup = false) : CopyStep;

    /// <summary>
    /// Starts a background job that fetches, from the WAL archive, some of the WAL that the primary has removed. It
    /// fetches only files of that primary's history, so the copy gets nothing that streaming would not have brought.
    /// </summary>
    public sealed record Fetch(NodeId Node) : CopyStep;

    /// <summary>Checks in the background, without changing data, whether this node can run the procedure.</summary>
    public sealed record Examine(DatabaseProcedure Procedure) : CopyStep;

    /// <summary>
    /// Starts a background job that sets the current data aside, and creates the procedure's new data, which is called
    /// the <see cref="Replacement"/>.
    /// </summary>
    public sealed record Replace(DatabaseProcedure Procedure) : CopyStep
    {
        /// <summary>
        /// The last position that the last primary has reported. An upgrade fails if its data has less WAL than that.
        /// </summary>
        public WalPosition PrimaryEnd { get; init; }
    }

    /// <summary>Makes the replacement this node's copy.</summary>
    public sealed record Adopt : CopyStep;

    /// <summary>Deletes the replacement. The data that was set aside returns, with its id.</summary>
    public sealed record PutBack : CopyStep;

    /// <summary>Writes the record, unless its revision has changed since the keeper read it.</summary>
    public sealed record Commit(DatabaseRecord Record) : CopyStep;

    /// <summary>Makes the primary's server load a synchronous replication rule.</summary>
    public sealed record Apply(SyncRule Rule) : CopyStep;

    /// <summary>
    /// Promotes the server to exactly the given timeline. The server acknowledges no write until it has loaded the
    /// synchronous replication rule.
    /// </summary>
    public sealed record Promote(int Timeline, SyncRule Rule) : CopyStep;

    /// <summary>
    /// Starts a cleanly stopped primary directly as the primary again, with the given rule. See
    /// <see cref="LocalCopy.CanResume"/>.
    /// </summary>
    public sealed record Resume(SyncRule Rule) : CopyStep;

    /// <summary>
    /// Ends the promotion attempt, and exits its action with <see cref="DatabaseSettings.DeclinedExitCode"/>.
    /// </summary>
    public sealed record Decline : CopyStep;

    /// <summary>Kills the server of a primary, and lets the instance fail.</summary>
    public sealed record Resign(ResignReason Reason) : CopyStep;
}
