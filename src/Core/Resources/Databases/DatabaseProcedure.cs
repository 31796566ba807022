using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What an operator can have done to all copies of a database.</summary>
internal enum DatabaseTask
{
    Restart,
    Restore,
    Upgrade,

    /// <summary>Goes back to the data from before the last upgrade.</summary>
    Undo,
}

/// <summary>How far a <see cref="DatabaseProcedure"/> has come. Each task has some of these, in this order.</summary>
internal enum DatabaseStage
{
    /// <summary>Nodes check what would make it fail later. The database serves.</summary>
    Checking,

    /// <summary>The standbys restart one by one.</summary>
    Standbys,

    /// <summary>The primary has no promotion score, until the next election is won.</summary>
    Switching,

    /// <summary>It waits until the instances run with the parameters of the other version.</summary>
    Ready,

    /// <summary>No copy has a promotion score.</summary>
    Stopping,

    /// <summary>One node makes the new data. There is no primary, and no election.</summary>
    Working,

    /// <summary>It cannot fail any more, and waits until the standbys stream.</summary>
    Following,
    Done,

    /// <summary>The database has the data that it had before.</summary>
    Failed,
}

/// <summary>The parameters that say where a server's programs and files are. An empty one is not set.</summary>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record ServerPlace(
    [Max(ServerPlace.MaxVersion)] int Version, [Max(ServerPlace.MaxPath)] string Programs = "",
    [Max(ServerPlace.MaxPath)] string Data = "", [Max(ServerPlace.MaxPath)] string Config = "",
    [Max(ServerPlace.MaxPath)] string Wal = "")
{
    public const int MaxVersion = 999, MaxPath = 1000;

    public const string VersionKey = "version";

    /// <summary>As <c>NAME=value</c>.</summary>
    public string[] Parameters =>
    [
        string.Create(CultureInfo.InvariantCulture, $"{VersionKey}={Version}"), $"bindir={Programs}", $"pgdata={Data}",
        $"config={Config}", $"waldir={Wal}",
    ];

    public static ServerPlace Of(int version, Func<string, string?> parameter) => new(
        version, parameter("bindir") ?? "", parameter("pgdata") ?? "", parameter("config") ?? "",
        parameter("waldir") ?? "");
}

/// <summary>What a procedure is to bring about. A command with the goal of the open procedure follows that.</summary>
/// <param name="Time">Of a restore: microseconds since 1970, <see cref="Latest"/> or <see cref="NoTime"/>.</param>
/// <param name="Place">Of an upgrade and its undoing: where the database is to run.</param>
/// <param name="Target">Of a restore that does not stop at a time.</param>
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

    public string Word => Task == DatabaseTask.Undo ? "undo-upgrade"
        : UndoesRestore ? "undo-restore"
        : Task.ToString().ToLowerInvariant();

    public bool UndoesRestore => Target is { Kind: RestoreTargetKind.SetAside };

    /// <summary>Whether this is a restore that replays all the WAL of its history.</summary>
    public bool TakesAllWal => Time == Latest || UndoesRestore;

    public static DatabaseGoal RestoreTo(RestoreTarget target) => new(DatabaseTask.Restore, NoTime, Target: target);

    /// <summary>
    /// The parameters that its command is to set in that stage. An undoing goes on as soon as one copy has them, which
    /// may be a copy that has yet to take the parameters of the upgrade.
    /// </summary>
    public ServerPlace? DueIn(DatabaseStage stage) => stage == DatabaseStage.Ready
        || (Task == DatabaseTask.Undo && stage is DatabaseStage.Following or DatabaseStage.Done)
            ? Place
            : null;
}

/// <summary>
/// The last procedure of a database (paper 4.4.5). It is part of the record, so it outlasts its client and any node,
/// and no election can overlap a change of its stage.
/// </summary>
/// <param name="Id">Random.</param>
/// <param name="Node">The one that is to be the primary afterwards. It makes the new data.</param>
/// <param name="Nodes">Those whose copies ran when it began.</param>
/// <param name="Unchecked">
/// The nodes that have yet to pass the stage <see cref="DatabaseStage.Checking"/>. While a restore works, those whose
/// final positions it must reach.
/// </param>
/// <param name="IsCheckOnly">It is part of a dry run, and ends after that stage.</param>
/// <param name="Timeline">Of a restore: the one that a keeper of 0.4.0 replays. See <see cref="KnownWal"/>.</param>
/// <param name="From">Of an upgrade: where the database ran before.</param>
/// <param name="Began">Microseconds since 1970, by the clock of the operator's machine.</param>
/// <param name="Failure">Why it has failed. An upgrade then stays in its stage, since it has no way back alone.</param>
/// <param name="FormerEnd">Of a restore: how far the furthest copy had come when the primary had stopped.</param>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record DatabaseProcedure(
    [Fixed64] ulong Id, DatabaseGoal Goal, DatabaseStage Stage, NodeId Node, NodeSet Nodes,
    NodeSet Unchecked = default, bool IsCheckOnly = false, int Timeline = 0, ServerPlace? From = null, long Began = 0,
    [Max(DatabaseProcedure.MaxFailure)] string Failure = "",
    [Since(FeatureLevel.VerifiedRestores)] WalPosition FormerEnd = default,
    [Since(FeatureLevel.VerifiedRestores)] CommandWatch Watch = CommandWatch.None)
{
    /// <summary>In bytes. The status puts it into a sentence.</summary>
    public const int MaxFailure = 800;

    public const string Cancelled = "it was cancelled";

    public bool IsOpen => Stage < DatabaseStage.Done;

    public bool HoldsElections => Stage is DatabaseStage.Stopping or DatabaseStage.Working;

    /// <summary>Names this stage of this procedure.</summary>
    public ulong Round => Id + (ulong)Stage;

    /// <summary>Whether that copy runs the version that is wanted. Any other is to be left as it is.</summary>
    public bool Concerns(LocalCopy copy) => Goal.Place is not { } place || place.Version == copy.Version;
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
    /// <summary>The old copies on those nodes that could elect a primary; empty if a needed one is elsewhere.</summary>
    public IReadOnlyList<CopyName> ProofOn(NodeSet nodes) => nodes.Contains(Primary.Node) ? [Primary]
        : Holders.All(each => nodes.Contains(each.Node)) ? Holders
        : [];
}
