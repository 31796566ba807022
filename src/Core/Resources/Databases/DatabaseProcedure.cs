using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>An operation that an operator can run on all copies of a database.</summary>
internal enum DatabaseTask
{
    Restart,
    Restore,
    Upgrade,

    /// <summary>Goes back to the data from before the last upgrade.</summary>
    Undo,
}

/// <summary>
/// The progress of a <see cref="DatabaseProcedure"/>. Each task passes through some of these stages, in this order.
/// </summary>
internal enum DatabaseStage
{
    /// <summary>
    /// The nodes check for anything that would make the procedure fail later. The database keeps serving.
    /// </summary>
    Checking,

    /// <summary>The standbys restart one by one.</summary>
    Standbys,

    /// <summary>
    /// The primary gets no promotion score, so the resource manager demotes it. The stage ends when a copy has won the
    /// next election.
    /// </summary>
    Switching,

    /// <summary>An upgrade or its undo waits until the operator's command has configured the target version.</summary>
    Ready,

    /// <summary>No copy gets a promotion score, so the resource manager demotes the primary before a restore.</summary>
    Stopping,

    /// <summary>One node makes the new data. There is no primary, and no election.</summary>
    Working,

    /// <summary>The procedure cannot fail any more, and waits until the standbys stream.</summary>
    Following,
    Done,

    /// <summary>The database has the data that it had before.</summary>
    Failed,
}

/// <summary>
/// The "place" of a database server: the resource parameters that locate its programs and files. They are its major
/// version, and the paths of its programs, data, configuration and WAL. An empty path means not set.
/// </summary>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record ServerPlace(
    [Max(ServerPlace.MaxVersion)] int Version, [Max(ServerPlace.MaxPath)] string Programs = "",
    [Max(ServerPlace.MaxPath)] string Data = "", [Max(ServerPlace.MaxPath)] string Config = "",
    [Max(ServerPlace.MaxPath)] string Wal = "")
{
    public const int MaxVersion = 999, MaxPath = 1000;

    public const string VersionKey = "version";

    /// <summary>The parameters, each as <c>NAME=value</c>.</summary>
    public string[] Parameters =>
    [
        string.Create(CultureInfo.InvariantCulture, $"{VersionKey}={Version}"), $"bindir={Programs}", $"pgdata={Data}",
        $"config={Config}", $"waldir={Wal}",
    ];

    public static ServerPlace FromParameters(int version, Func<string, string?> parameter) => new(
        version, parameter("bindir") ?? "", parameter("pgdata") ?? "", parameter("config") ?? "",
        parameter("waldir") ?? "");
}

/// <summary>
/// The goal of a procedure. A command with the same goal as the running procedure waits for that procedure instead of
/// starting another.
/// </summary>
/// <param name="Time">
/// For a restore: the target time in microseconds since 1970, <see cref="Latest"/> or <see cref="NoTime"/>.
/// </param>
/// <param name="Place">For an upgrade or its undo: the version and paths with which the database will run.</param>
/// <param name="Target">For a restore that does not stop at a time: where it stops.</param>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record DatabaseGoal(
    DatabaseTask Task, [Max(DatabaseGoal.Latest)] long Time = 0, ServerPlace? Place = null,
    [Since(FeatureLevel.VerifiedRestores)] RestoreTarget? Target = null)
{
    /// <summary>The last moment of the year 9999, which stands for all WAL that exists.</summary>
    public const long Latest = 253_402_300_799_999_999;

    /// <summary>
    /// The time of a goal that has a <see cref="Target"/> instead of a time. Release 0.4.0 does not know targets. It
    /// sees only this time, which is in the future, and so refuses the restore instead of running a wrong one.
    /// </summary>
    public const long NoTime = Latest - 1;

    /// <summary>The name of the goal, for messages and the status.</summary>
    public string Word
    {
        get
        {
            if (Task == DatabaseTask.Undo) return "undo-upgrade";
            return UndoesRestore ? "undo-restore" : Task.ToString().ToLowerInvariant();
        }
    }

    /// <summary>Whether this restore returns to the data that the last restore has set aside.</summary>
    public bool UndoesRestore => Target is { Kind: RestoreTargetKind.SetAside };

    /// <summary>Whether this is a restore that replays all available WAL, instead of stopping at a target.</summary>
    public bool TakesAllWal => Time == Latest || UndoesRestore;

    public static DatabaseGoal RestoreTo(RestoreTarget target) => new(DatabaseTask.Restore, NoTime, Target: target);

    /// <summary>
    /// Returns the resource parameters that the operator's command must set in a stage, or null if there are none.
    /// </summary>
    /// <remarks>
    /// An upgrade needs them only in the stage <c>Ready</c>. An undo needs them in the later stages too, because it
    /// leaves <c>Ready</c> as soon as one copy runs the old version. If a copy never applied the upgrade's parameters,
    /// that can happen before the command has set the old ones again.
    /// </remarks>
    public ServerPlace? GetRequiredParameters(DatabaseStage stage)
    {
        var isLateUndoStage = Task == DatabaseTask.Undo && stage is DatabaseStage.Following or DatabaseStage.Done;
        return stage == DatabaseStage.Ready || isLateUndoStage ? Place : null;
    }
}

/// <summary>
/// The most recent restart, restore, upgrade or undo of a database (paper 4.4.5). It is part of the database record, so
/// it survives its client and any node, and no election can overlap a change of its stage.
/// </summary>
/// <param name="Id">A random identifier.</param>
/// <param name="Node">The node that will be the primary afterwards. It creates the new data.</param>
/// <param name="Nodes">The nodes whose copies were running when the procedure began.</param>
/// <param name="Unchecked">
/// The nodes that have yet to pass the stage <see cref="DatabaseStage.Checking"/>. In the stage <c>Working</c> of a
/// restore it has a second use: the nodes whose final WAL positions the restored data must reach.
/// </param>
/// <param name="IsCheckOnly">True for a dry run, which ends after the checking stage.</param>
/// <param name="Timeline">
/// For a restore: the timeline that a keeper of release 0.4.0 replays. See <see cref="KnownWal"/>.
/// </param>
/// <param name="From">For an upgrade: the version and paths with which the database ran before.</param>
/// <param name="Began">When it began, in microseconds since 1970 by the clock of the operator's machine.</param>
/// <param name="Failure">
/// Why the procedure has failed. A failed upgrade stays in its stage, because it cannot roll back by itself.
/// </param>
/// <param name="FormerEnd">
/// For a restore: where the previous data's WAL ended, on the most advanced copy, after the primary had stopped.
/// </param>
/// <param name="Watch">
/// For a restore: whether the command that requested it may have missed its outcome. If so, a repeated command waits
/// for this restore instead of starting another.
/// </param>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record DatabaseProcedure(
    [Fixed64] ulong Id, DatabaseGoal Goal, DatabaseStage Stage, NodeId Node, NodeSet Nodes,
    NodeSet Unchecked = default, bool IsCheckOnly = false, int Timeline = 0, ServerPlace? From = null, long Began = 0,
    [Max(DatabaseProcedure.MaxFailure)] string Failure = "",
    [Since(FeatureLevel.VerifiedRestores)] WalPosition FormerEnd = default,
    [Since(FeatureLevel.VerifiedRestores)] CommandWatch Watch = CommandWatch.None)
{
    /// <summary>The maximum length of the failure text, in bytes. The status embeds it in a sentence.</summary>
    public const int MaxFailure = 800;

    /// <summary>The failure text of a cancelled procedure.</summary>
    public const string Cancelled = "it was cancelled";

    /// <summary>Whether the procedure is still in progress.</summary>
    public bool IsOpen => Stage < DatabaseStage.Done;

    /// <summary>Whether the procedure blocks elections, so that no copy may be promoted.</summary>
    public bool HoldsElections => Stage is DatabaseStage.Stopping or DatabaseStage.Working;

    /// <summary>
    /// A number that identifies the current stage of this procedure; the sum has no other meaning. A keeper stores it
    /// with its background work, to recognize work that belongs to an earlier stage or procedure.
    /// </summary>
    public ulong Round => Id + (ulong)Stage;

    /// <summary>
    /// Whether the procedure may act on a copy. If the goal names a version, only copies of that version qualify.
    /// </summary>
    public bool AppliesTo(LocalCopy copy) => Goal.Place is not { } place || place.Version == copy.Version;
}

/// <summary>
/// The database record from before an upgrade, saved for an undo. It still describes the old data, because that data
/// has not been written since. <c>Holders</c> are the standbys that together have every acknowledged write, and
/// <c>System</c> is PostgreSQL's system identifier of the old data.
/// </summary>
/// <param name="Successor">The upgraded database's version and paths when an operator last began an undo.</param>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record FormerDatabase(
    ServerPlace Place, [Fixed64] ulong System, int Timeline, CopyName Primary,
    [Max(NodeSet.Capacity)] IReadOnlyList<CopyName> Holders, ulong ResumedAt,
    [Since(FeatureLevel.VerifiedRestores)] ServerPlace? Successor = null)
{
    /// <summary>
    /// Returns the old copies that together have every write, and so could elect a primary: the old primary, or else
    /// all holders. Returns none if a needed copy is not on one of the given nodes.
    /// </summary>
    public IReadOnlyList<CopyName> FindCompleteCopies(NodeSet nodes)
    {
        if (nodes.Contains(Primary.Node)) return [Primary];
        return Holders.All(each => nodes.Contains(each.Node)) ? Holders : [];
    }
}
