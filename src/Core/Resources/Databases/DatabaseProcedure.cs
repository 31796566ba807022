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

    /// <summary>The primary has no promotion score, until the next election is won.</summary>
    Switching,

    /// <summary>An upgrade or its undo waits until the instances run with the target version's parameters.</summary>
    Ready,

    /// <summary>No copy has a promotion score.</summary>
    Stopping,

    /// <summary>One node makes the new data. There is no primary, and no election.</summary>
    Working,

    /// <summary>The procedure cannot fail any more, and waits until the standbys stream.</summary>
    Following,
    Done,

    /// <summary>The database has the data that it had before.</summary>
    Failed,
}

/// <summary>The parameters that locate a server's programs and files. An empty value means not set.</summary>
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
/// The goal of a procedure. A command with the same goal as the running procedure follows that procedure instead of
/// starting another.
/// </summary>
/// <param name="Time">
/// For a restore: the target time in microseconds since 1970, <see cref="Latest"/> or <see cref="NoTime"/>.
/// </param>
/// <param name="Place">For an upgrade or its undo: where the database will run.</param>
/// <param name="Target">For a restore that does not stop at a time: where it stops.</param>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record DatabaseGoal(
    DatabaseTask Task, [Max(DatabaseGoal.Latest)] long Time = 0, ServerPlace? Place = null,
    [Since(FeatureLevel.VerifiedRestores)] RestoreTarget? Target = null)
{
    /// <summary>The last moment of the year 9999, which stands for all WAL that exists.</summary>
    public const long Latest = 253_402_300_799_999_999;

    /// <summary>
    /// The time of a goal with a <see cref="Target"/>. Release 0.4.0 ignores the target, and refuses this time because
    /// it is in the future.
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

    public bool UndoesRestore => Target is { Kind: RestoreTargetKind.SetAside };

    /// <summary>Whether this is a restore that replays all the WAL of its history.</summary>
    public bool TakesAllWal => Time == Latest || UndoesRestore;

    public static DatabaseGoal RestoreTo(RestoreTarget target) => new(DatabaseTask.Restore, NoTime, Target: target);

    /// <summary>
    /// Returns the parameters that the procedure's command must set in a stage, or null. An undo needs them in the
    /// later stages too, because it proceeds as soon as one copy has them, and that copy may never have applied the
    /// parameters of the upgrade.
    /// </summary>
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
/// The nodes that have yet to pass the stage <see cref="DatabaseStage.Checking"/>. While a restore works, those whose
/// final positions it must reach.
/// </param>
/// <param name="IsCheckOnly">True for a dry run, which ends after the checking stage.</param>
/// <param name="Timeline">
/// For a restore: the timeline that a keeper of release 0.4.0 replays. See <see cref="KnownWal"/>.
/// </param>
/// <param name="From">For an upgrade: where the database ran before.</param>
/// <param name="Began">Microseconds since 1970, by the clock of the operator's machine.</param>
/// <param name="Failure">
/// Why the procedure has failed. A failed upgrade stays in its stage, because it cannot roll back by itself.
/// </param>
/// <param name="FormerEnd">For a restore: the position of the furthest copy after the primary had stopped.</param>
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

    public const string Cancelled = "it was cancelled";

    /// <summary>Whether the procedure is still in progress.</summary>
    public bool IsOpen => Stage < DatabaseStage.Done;

    /// <summary>Whether the procedure blocks elections, so that no copy may be promoted.</summary>
    public bool HoldsElections => Stage is DatabaseStage.Stopping or DatabaseStage.Working;

    /// <summary>Identifies this stage of this procedure.</summary>
    public ulong Round => Id + (ulong)Stage;

    /// <summary>
    /// Whether a copy runs the version that the goal names, if any. Any other copy must be left as it is.
    /// </summary>
    public bool AppliesTo(LocalCopy copy) => Goal.Place is not { } place || place.Version == copy.Version;
}

/// <summary>
/// The record from before an upgrade. It still holds for the old data, which nothing has written since.
/// </summary>
/// <param name="Successor">Where the upgraded database ran when an operator last began to undo the upgrade.</param>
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
