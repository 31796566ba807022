namespace Ocf.Resources;

/// <summary>
/// What a keeper, the process that manages a node's database copy, observes in addition to <see cref="LocalCopy"/> and
/// does not publish (paper 4.4.4).
/// </summary>
internal sealed record CopyDetails
{
    /// <summary>The timeline history up to the copy's position, if that position is final.</summary>
    public TimelineHistory? History { get; init; }

    /// <summary>
    /// The bytes of an unfinished record after the final position. A primary may have reported them as flushed.
    /// </summary>
    public ulong TornBytes { get; init; }

    /// <summary>
    /// How long the server has made no progress with work that is due. A primary has WAL to flush. A standby has WAL
    /// to replay, or is detached and has yet to end its WAL receiver.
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

    /// <summary>Whether an earlier attachment has ended without a stream, and there has been none since.</summary>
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

    /// <summary>Whether a copy from a backup has been made or attempted since this copy last streamed.</summary>
    public bool HasTriedBackup { get; init; }

    /// <summary>Null unless a procedure has begun to replace the data. It is stored with the data.</summary>
    public Replacement? Replacement { get; init; }

    /// <summary>The last check or work that this keeper has begun for a procedure.</summary>
    public ProcedureWork? Work { get; init; }

    /// <summary>On a primary: whether it has verified that the archive contains no other database.</summary>
    public bool OwnsArchive { get; init; }
}

/// <summary>
/// The new data that a restore or an upgrade creates. It counts as partial until the database record names it.
/// </summary>
/// <param name="Procedure">See <see cref="DatabaseProcedure.Id"/>.</param>
/// <param name="Id">See <see cref="CopyName"/>. Zero until the data is complete.</param>
/// <param name="Timeline">The data's last timeline, which no other copy of that system has.</param>
internal sealed record Replacement(ulong Procedure, ulong Id = 0, ulong System = 0, int Timeline = 0)
{
    /// <summary>The folder to which the previous data was moved.</summary>
    public string OldDataFolder { get; init; } = "";

    /// <summary>The result of the restore, once it is complete.</summary>
    public RestoreResult? Result { get; init; }
}

/// <summary>What a keeper does in the background for a <see cref="DatabaseProcedure.Round"/>.</summary>
/// <param name="Failure">Null while it runs, and empty if it has succeeded.</param>
internal sealed record ProcedureWork(ulong Round, string? Failure);

/// <summary>The WAL of an upstream, as its server describes it.</summary>
/// <param name="HasSegment">True if the upstream still has the segment from which the standby would stream.</param>
internal sealed record UpstreamWal(TimelineHistory History, bool HasSegment);
