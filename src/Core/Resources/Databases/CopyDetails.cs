namespace Ocf.Resources;

/// <summary>
/// What a keeper observes about its copy in addition to <see cref="LocalCopy"/>, and does not publish (paper 4.4.4).
/// </summary>
/// <remarks>
/// <list type="bullet">
/// <item>A standby's "upstream" is the server from which it gets WAL.</item>
/// <item>A standby is "attached" while it may connect to its upstream. To "detach" it here means to forbid that.</item>
/// <item>A copy's position in the WAL is "final" once its WAL cannot grow.</item>
/// <item>A "procedure" is a restart, restore or upgrade of the database that an operator has requested.</item>
/// </list>
/// </remarks>
internal sealed record CopyDetails
{
    /// <summary>The timeline history up to the copy's position, if that position is final.</summary>
    public TimelineHistory? History { get; init; }

    /// <summary>
    /// The bytes of an unfinished record after the final position. A primary may have reported them as flushed.
    /// </summary>
    public ulong TornBytes { get; init; }

    /// <summary>
    /// How long the server has had work to do, and made no progress. On a primary, the work is WAL to flush. On a
    /// standby, it is WAL to replay, or a WAL receiver that must end after a detach.
    /// </summary>
    public TimeSpan StallDuration { get; init; }

    /// <summary>How often the server was killed since it last streamed, or was promoted.</summary>
    public int KillCount { get; init; }

    /// <summary>
    /// Whether the standby has fetched the history of a timeline but none of its WAL. If that timeline is abandoned,
    /// the server follows no other until it restarts.
    /// </summary>
    public bool HasHistoryWithoutWal { get; init; }

    /// <summary>Whether the server may connect to its upstream, and so acknowledge commits.</summary>
    public bool IsAttached { get; init; }

    /// <summary>Whether the standby was attached and detached without streaming, and has not streamed since.</summary>
    public bool HasFailedToStream { get; init; }

    /// <summary>How long an attached standby has neither streamed nor replayed.</summary>
    public TimeSpan IdleDuration { get; init; }

    /// <summary>
    /// The time since the upstream's WAL was last checked. Null before the first check, and zero while one runs.
    /// </summary>
    public TimeSpan? TimeSinceUpstreamCheck { get; init; }

    /// <summary>The result of the last check of this upstream; null unless it has ended and succeeded.</summary>
    public UpstreamWal? CheckedUpstream { get; init; }

    /// <summary>
    /// Whether the archive has failed to supply the WAL that this copy needs, since the copy last streamed.
    /// </summary>
    public bool HasFetchFailed { get; init; }

    /// <summary>Whether a rebuild from a backup has been attempted since this copy last streamed.</summary>
    public bool HasTriedBackup { get; init; }

    /// <summary>
    /// The new data that a procedure is creating; null if there is none. This is stored on disk with the data.
    /// </summary>
    public Replacement? Replacement { get; init; }

    /// <summary>The last check or work that this keeper has begun for a procedure.</summary>
    public ProcedureWork? Work { get; init; }

    /// <summary>On a primary: whether it has verified that the archive contains no other database.</summary>
    public bool OwnsArchive { get; init; }
}

/// <summary>
/// The new data that a restore or an upgrade creates. The data counts as partial until the database's record in the
/// replicated state names the new copy.
/// </summary>
/// <param name="Procedure">The id of the procedure that creates the data.</param>
/// <param name="Id">The random id of the new copy (see <see cref="CopyName"/>). Zero until the data is whole.</param>
/// <param name="System">PostgreSQL's system identifier of the new data.</param>
/// <param name="Timeline">The data's last timeline, which no other copy of the same database has.</param>
internal sealed record Replacement(ulong Procedure, ulong Id = 0, ulong System = 0, int Timeline = 0)
{
    /// <summary>The folder to which the previous data was moved.</summary>
    public string OldDataFolder { get; init; } = "";

    /// <summary>The result of the restore, once it is complete.</summary>
    public RestoreResult? Result { get; init; }
}

/// <summary>A check or job that a keeper runs in the background for one stage of a procedure.</summary>
/// <param name="Round">Identifies the procedure and its stage. See <see cref="DatabaseProcedure.Round"/>.</param>
/// <param name="Failure">Why the work has failed. Null while it runs, and empty if it has succeeded.</param>
internal sealed record ProcedureWork(ulong Round, string? Failure);

/// <summary>The WAL of an upstream, as its server describes it.</summary>
/// <param name="HasSegment">True if the upstream still has the segment from which the standby would stream.</param>
internal sealed record UpstreamWal(TimelineHistory History, bool HasSegment);
