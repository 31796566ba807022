using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What the data directory of a copy holds.</summary>
internal enum CopyData
{
    None,

    /// <summary>A rewind or a copy has begun, and the data is not consistent yet; or a part is missing.</summary>
    Partial,

    /// <summary>The data is complete and consistent.</summary>
    Whole,
}

/// <summary>The state of the database server that runs on a copy.</summary>
internal enum ServerState
{
    Down,

    /// <summary>The server runs as a standby but accepts no sessions. It can still stream, and be promoted.</summary>
    Starting,
    Standby,
    Primary,
}

/// <summary>Why a standby cannot follow its upstream.</summary>
internal enum FollowObstacle
{
    None,

    /// <summary>The standby has WAL that is not in the history of the upstream.</summary>
    Diverged,

    /// <summary>The upstream has removed WAL that the standby needs, or a rewind cannot work.</summary>
    WalMissing,
}

/// <summary>The background job that is repairing or replacing a copy's data.</summary>
internal enum CopyJob
{
    None,
    Rewind,
    Copy,

    /// <summary>Adds WAL from the archive. The data stays whole, and the server runs.</summary>
    Fetch,
    Restore,
    Upgrade,
}

/// <summary>Where the data of a copy came from, which matters for the first election.</summary>
internal enum CopyOrigin
{
    None,

    /// <summary>The agent has created the database.</summary>
    Created,

    /// <summary>The data was that of a primary when the agent adopted it.</summary>
    AdoptedPrimary,
}

/// <summary>How much room a disk has left.</summary>
internal enum DiskRoom
{
    Enough,

    /// <summary>Writes succeed, but a primary would soon fill it.</summary>
    Low,

    /// <summary>Writes fail.</summary>
    Full,
}

/// <summary>The end of a copy's flushed WAL.</summary>
/// <param name="Timeline">The timeline of the copy's last record, not the one that it is about to follow.</param>
[Wire]
internal readonly partial record struct WalPosition(int Timeline, ulong Lsn)
{
    /// <summary>
    /// The sort key. A later timeline always ranks higher, even if an earlier timeline has grown to a higher LSN,
    /// because the later one began with all acknowledged writes.
    /// </summary>
    public (int, ulong) Rank => (Timeline, Lsn);

    public bool IsBehind(WalPosition other) => Rank.CompareTo(other.Rank) < 0;

    /// <summary>Whether a copy whose WAL ends here has lost WAL since it reported that position.</summary>
    /// <param name="tornBytes">
    /// The bytes of an unfinished last record, which the reported position may have included.
    /// </param>
    public bool IsRolledBackFrom(WalPosition reported, ulong tornBytes) =>
        // IsBehind compares timelines first, which is not enough: a standby may have reported a timeline of which it
        // had no WAL record yet. So the LSN must be lower too.
        IsBehind(reported) && Lsn + tornBytes < reported.Lsn;
}

/// <summary>A standby that streams from the primary, and how far it has flushed.</summary>
/// <param name="Replayed">The LSN up to which the standby's readers see the WAL; zero if unknown.</param>
[Wire]
internal readonly partial record struct WalStream(CopyName Copy, ulong Flushed, ulong Replayed = 0);

/// <summary>
/// The state of a node's database copy, as observed by its keeper, the process that manages it (paper 4.4.4).
/// </summary>
/// <param name="Streams">On a primary: the standbys that stream from it.</param>
/// <param name="System">PostgreSQL's system identifier, which all copies of one database share.</param>
/// <param name="Id">A random id of this copy's data, which changes when it is wiped, rewound or copied again.</param>
/// <param name="NewestTimeline">The highest timeline for which the copy has a history file.</param>
/// <param name="IsFinal">
/// Whether the copy's WAL cannot grow: the server is down, or is a standby that may not connect to an upstream and has
/// no WAL receiver. <c>Position</c> is then the end of the WAL on disk, replayed or not. Otherwise it may be too low.
/// </param>
/// <param name="Upstream">The node that the copy is set to follow, or from which its job reads.</param>
/// <param name="Obstacle">Why the copy could not follow its last upstream. It remains set after a detach.</param>
/// <param name="Percent">The progress of the background job.</param>
/// <param name="Fault">A description of the last error, for an operator.</param>
/// <param name="Rule">On a primary: the synchronous replication rule that was applied last.</param>
/// <param name="Barrier">
/// A position that the primary reached after <c>Rule</c> took effect, so every write acknowledged under an earlier rule
/// lies before it. Null until it is known.
/// </param>
/// <param name="IsReplaying">Whether a promotion would have to wait while the standby replays received WAL.</param>
/// <param name="IsUnreachable">Whether the server listens on none of its node's addresses.</param>
/// <param name="IsIncomplete">
/// Whether a part of the data, such as a tablespace, is out of reach. The data counts as partial, but is not copied
/// again, because the new files would fill the folder on which the missing disk is to be mounted.
/// </param>
/// <param name="Forks">The timeline switches that lead to the copy's position.</param>
/// <param name="CannotFlush">On a primary: its disk accepts no WAL, so commits wait.</param>
/// <param name="IgnoresReload">
/// Whether the server fails to load its settings. As a new primary, it would then acknowledge no commit.
/// </param>
/// <param name="Version">
/// The major version of PostgreSQL; zero if the keeper is from an older release of Ocf, which does not report it.
/// </param>
/// <param name="StartedIn">
/// Identifies the procedure (a planned restart, restore or upgrade) and its stage during which the server was started.
/// See <see cref="DatabaseProcedure.Round"/>.
/// </param>
/// <param name="CanResume">
/// True if the copy should restart directly as the primary: it was stopped cleanly as one, and a start as a standby
/// would empty its unlogged tables or prevent a lowered server limit from taking effect.
/// </param>
/// <param name="Facts">Further details of the server, such as its logical slots and differing settings.</param>
/// <param name="Level">The newest protocol level of the keeper; zero if its release lacks this field.</param>
/// <param name="Origin">Where the data came from. It is reported only until the copy has run under the cluster.</param>
/// <param name="Room">The free space on the fullest disk that holds a part of the data.</param>
[Wire]
internal sealed partial record LocalCopy(
    [Max(NodeSet.Capacity)] IReadOnlyList<WalStream> Streams, CopyData Data = CopyData.None,
    [Fixed64] ulong System = 0, [Fixed64] ulong Id = 0, ServerState Server = ServerState.Down,
    WalPosition Position = default, int NewestTimeline = 0, bool IsFinal = false, NodeId? Upstream = null,
    bool IsStreaming = false, FollowObstacle Obstacle = FollowObstacle.None, CopyJob Job = CopyJob.None,
    [Max(100)] int Percent = 0, [Max(LocalCopy.MaxFault)] string Fault = "", SyncRule? Rule = null,
    ulong? Barrier = null, [Since(FeatureLevel.CopyConditions)] bool IsReplaying = false,
    [Since(FeatureLevel.CopyConditions)] bool IsUnreachable = false,
    [Since(FeatureLevel.CopyConditions)] bool IsIncomplete = false,
    [Since(FeatureLevel.CopyConditions)] TimelineForks? Forks = null,
    [Since(FeatureLevel.CopyConditions)] bool CannotFlush = false,
    [Since(FeatureLevel.CopyConditions)] bool IgnoresReload = false,
    [Since(FeatureLevel.DatabaseProcedures), Max(ServerPlace.MaxVersion)] int Version = 0,
    [Since(FeatureLevel.DatabaseProcedures), Fixed64] ulong StartedIn = 0,
    [Since(FeatureLevel.DatabaseProcedures)] bool CanResume = false,
    [Since(FeatureLevel.DatabaseProcedures)] ServerFacts? Facts = null,
    [Since(FeatureLevel.VerifiedRestores)] int Level = 0,
    [Since(FeatureLevel.VerifiedRestores)] CopyOrigin Origin = CopyOrigin.None,
    [Since(FeatureLevel.FullDatabaseDisks)] DiskRoom Room = DiskRoom.Enough)
{
    /// <summary>The maximum length of the fault text, in bytes.</summary>
    public const int MaxFault = 1024;

    public static LocalCopy Empty { get; } = new(Streams: []);

    /// <summary>Whether another copy can fetch WAL from this one, whose server must accept sessions for that.</summary>
    public bool IsSource => Server >= ServerState.Standby && !IsUnreachable;

    /// <summary>The names of the first few logical replication slots that the server would have as primary.</summary>
    public IReadOnlyList<string> Slots => Facts?.Slots ?? [];

    public bool CannotFollow(NodeId node) => Upstream == node && Obstacle != FollowObstacle.None;
}

/// <summary>The last report that a keeper has published. It outlives the keeper.</summary>
/// <param name="Election">
/// Identifies the last election of a primary that the keeper knew of before it observed the copy.
/// </param>
[Wire, Since(FeatureLevel.Databases)]
internal sealed partial record CopyReport(
    NodeId Node, [Fixed64] ulong Election, LocalCopy Copy,
    [Since(FeatureLevel.DisplacedCopies)] DisplacedCopies? Displaced = null)
{
    /// <summary>Each report is a commit on all nodes, so mere progress is published only this often.</summary>
    public static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(2);

    public CopyName Name => new(Node, Copy.Id);

    /// <summary>The last positions of this copy and of the displaced ones.</summary>
    public IEnumerable<ReportedPosition> Positions => (Displaced?.All ?? []).Prepend(new(Copy.Id, Copy.Position));

    /// <summary>
    /// Whether this report must be published. Until <see cref="ProgressInterval"/> has passed, mere progress does not
    /// count as a difference.
    /// </summary>
    public bool NeedsPublishing(CopyReport? published, TimeSpan timeSincePublished) =>
        timeSincePublished >= ProgressInterval ? this != published : WithoutProgress() != published?.WithoutProgress();

    /// <summary>
    /// Returns the part of this report that stays true after the instance has stopped. <c>IsFinal</c> is dropped, so an
    /// election cannot rely on the position of a stopped copy.
    /// </summary>
    public CopyReport AfterStop() => this with
    {
        Copy = new LocalCopy(
            Streams: [], Copy.Data, Copy.System, Copy.Id, ServerState.Down, Copy.Position, Copy.NewestTimeline,
            IsIncomplete: Copy.IsIncomplete, Forks: Copy.Forks, Version: Copy.Version),
    };

    public string ToText() => DatabaseKeys.Encode(this);

    /// <summary>Returns this report with its continuously changing positions and percentage set to zero.</summary>
    private CopyReport WithoutProgress() => this with
    {
        Copy = Copy with
        {
            Position = Copy.IsFinal ? Copy.Position : Copy.Position with { Lsn = 0 }, Percent = 0,
            Streams = [.. Copy.Streams.Select(each => each with { Flushed = 0, Replayed = 0 })],
        },
    };
}
