using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>An operator's command for a database: restart, restore, upgrade, undo or cancel.</summary>
/// <param name="Id">A random id for the procedure that this command begins.</param>
/// <param name="Goal">
/// Null to cancel the open procedure. For an upgrade, its <c>Place</c> holds only the settings that change.
/// </param>
/// <param name="Node">The node that is to be the primary afterwards; empty to let the cluster choose.</param>
/// <param name="Date">Microseconds since 1970.</param>
/// <param name="IsCheckOnly">See <see cref="DatabaseProcedure.IsCheckOnly"/>.</param>
/// <param name="Watch">How the command follows the procedure.</param>
/// <param name="Reported">
/// The id of a restore whose outcome the client has reported. A command with this id requests nothing else.
/// </param>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record DatabaseOrder(
    [Fixed64] ulong Id, [Max(WireBounds.Id)] string Resource, DatabaseGoal? Goal,
    [Max(Nodes.MemberTold.MaxName)] string Node = "", long Date = 0, bool IsCheckOnly = false,
    [Since(FeatureLevel.VerifiedRestores)] CommandWatch Watch = CommandWatch.None,
    [Since(FeatureLevel.VerifiedRestores), Fixed64] ulong Reported = 0);

/// <summary>The result of checking a <see cref="DatabaseOrder"/>.</summary>
/// <param name="Next">The record that begins or cancels the procedure; null if there is nothing to commit.</param>
/// <param name="Consequences">What the command would do, for the operator to read.</param>
/// <param name="Refusal">Why the command is refused; empty if it is accepted.</param>
internal sealed record OrderVerdict(DatabaseRecord? Next, IReadOnlyList<Consequence> Consequences, string Refusal = "")
{
    public static OrderVerdict Refused(string why) => new(Next: null, Consequences: [], why);
}

/// <summary>
/// Decides whether a database procedure may begin, and lists what it would do. The safety of writes does not depend on
/// this check, since the database's agent on each node decides each step from the replicated database record.
/// </summary>
internal sealed class DatabaseOrderCheck(
    Situation now, OperatorState decisions, DatabaseCopies copies, DatabaseOrder order)
{
    /// <summary>The topic of a <see cref="Consequence"/> that concerns the loss of data.</summary>
    private const string Data = "data";
    private const int MaxStandbysListed = 8;
    private const int MaxParameterLength = 180;

    /// <summary>The first PostgreSQL version from which pg_upgrade can carry replication slots over.</summary>
    private const int FirstVersionKeepingSlots = 17;

    private readonly Resource _resource = now.Configuration.Resources[now.Configuration.FindResource(copies.Id)];

    private DatabaseRecord Record => copies.State.Record;

    private NodeId? Primary =>
        copies.State.Serving is { Node: var node } && copies.On(node).Role == CopyRole.Primary ? node : null;

    /// <summary>
    /// The node that the command names, or null. An empty name is not looked up, because it would match an unused node
    /// number.
    /// </summary>
    private NodeId? Named => order.Node == "" ? null : now.Configuration.FindNode(order.Node);

    public OrderVerdict Judge()
    {
        if (now.Currency != StateCurrency.Current) return Refused("the replicated state is not current");
        if (order.Reported != 0) return NoteReported();
        if (order.Goal is not { } asked) return Cancel();
        // A repeated command begins nothing new: repeating a finished restore would discard the commits since then.
        if (Record.Procedure?.Id == order.Id)
            return new(Next: null, [Step($"go on with the {copies.Procedure?.Name}")]);
        if (order.Node != "" && !(Named is { } named && copies.Present.Contains(named)))
            return Refused($"no copy runs on '{order.Node}'");
        if (Record.Procedure is { IsOpen: true, IsCheckOnly: false } open && copies.Stranded is null)
        {
            if (IsSame(asked, open.Goal) && !order.IsCheckOnly) return Continue(open);
            // A procedure that only waits for its standbys may be replaced, and an upgrade may be replaced by its undo.
            var givesWay = open.Stage == DatabaseStage.Following
                || (asked.Task == DatabaseTask.Undo && IsUndoable(open));
            if (!givesWay || order.IsCheckOnly) return Refused($"its {copies.Procedure?.Name} is under way");
        }

        if (Record.Restored is { } restored && IsRepetitionOf(restored.Procedure, asked)) return FollowAgain(restored);
        if (WhyNotNow(asked) is { } why) return OrderVerdict.Refused(why);
        return asked.Task switch
        {
            DatabaseTask.Restart => Restart(asked),
            DatabaseTask.Restore => asked.UndoesRestore ? UndoRestore(asked) : Restore(asked),
            DatabaseTask.Upgrade => Upgrade(asked),
            _ => Undo(),
        };
    }

    private static bool IsSame(DatabaseGoal asked, DatabaseGoal open) => asked.Task == open.Task
        && asked.Time == open.Time && asked.Target == open.Target
        && (asked.Place is not { } place || Over(place, open.Place) == open.Place);

    /// <summary>Returns the given version and paths, with each empty path replaced by that of the fallback.</summary>
    private static ServerPlace Over(ServerPlace given, ServerPlace? other) => new(
        given.Version, Or(given.Programs, other?.Programs), Or(given.Data, other?.Data),
        Or(given.Config, other?.Config), Or(given.Wal, other?.Wal));

    private static string Or(string given, string? other) => given != "" ? given : other ?? "";

    private static bool IsUndoable(DatabaseProcedure procedure) =>
        procedure is { Goal.Task: DatabaseTask.Upgrade, Stage: DatabaseStage.Ready or DatabaseStage.Working };

    private static OrderVerdict Refused(string why) => OrderVerdict.Refused($"{why}; see 'ocf status'");

    private static Consequence Step(string text) => new(Consequence.Node, text, IsHarmful: false);

    /// <summary>Returns why no procedure can begin at present: maintenance, or an outdated agent. Else null.</summary>
    private string? WhyNotNow(DatabaseGoal goal)
    {
        var group = now.Configuration.FindGroupWith(copies.Id);
        if (now.Configuration.Properties.MaintenanceMode || !now.IsManaged[group]) return OperatorCommands.Unmanaged;
        if ((copies.Present & now.Maintenance) is { IsEmpty: false } held) return $"{Names(held)} is in maintenance";
        var level = goal.Target is null ? 0 : FeatureLevel.VerifiedRestores;
        var old = copies.Present.Where(node =>
            copies.State.ReportOf(node) is { Copy: var copy } && (copy.Version == 0 || copy.Level < level));
        return old.IsEmpty ? null
            : $"the agent on {Names(old)} is of an earlier release; restart it by 'ocf node standby' and 'unstandby'";
    }

    /// <summary>Continues the open procedure. A failed upgrade is retried.</summary>
    private OrderVerdict Continue(DatabaseProcedure open) => new(
        open.Failure == "" ? null : Record with { Procedure = open with { Id = order.Id, Failure = "" } },
        [Step($"go on with the {copies.Procedure?.Name}")]);

    /// <summary>
    /// Whether this repeats a command whose client did not see the end of its restore. A second restore would discard
    /// the commits since the first. But a script that requests the same restore each night without waiting gets a new
    /// one.
    /// </summary>
    private bool IsRepetitionOf(DatabaseProcedure restore, DatabaseGoal asked)
    {
        var hasMissedEnd = (restore.Watch, order.Watch)
            is (CommandWatch.Waiting, not CommandWatch.None) or (CommandWatch.Detached, CommandWatch.Waiting);
        var hasData = copies.State.Reports.Any(each => copies.State.Exists(each.Name));
        return hasMissedEnd && hasData && IsSame(asked, restore.Goal);
    }

    /// <summary>
    /// Repeats only the last stage of a finished restore, so that the command reports the copies' current state.
    /// </summary>
    private OrderVerdict FollowAgain(FinishedRestore restored)
    {
        var again = restored.Procedure with { Id = order.Id, Stage = DatabaseStage.Following, Nodes = copies.Present };
        var age = Span(order.Date - again.Began);
        var followed = Record with { Procedure = again, Restored = restored with { Procedure = again } };
        return new(
            order.IsCheckOnly ? null : followed,
            [Step($"follow the restore that was ordered {age} ago and has its data, and restore nothing again")]);
    }

    /// <summary>
    /// Records that a client has reported the outcome of the last restore, so that the same command is no longer
    /// mistaken for a repetition.
    /// </summary>
    private OrderVerdict NoteReported()
    {
        if (Record.Restored is not { Procedure.Watch: not CommandWatch.None } restored
            || restored.Procedure.Id != order.Reported)
            return new(Next: null, Consequences: []);
        var unwatched = restored.Procedure with { Watch = default };
        return new(Record with { Restored = restored with { Procedure = unwatched } }, Consequences: []);
    }

    private OrderVerdict Cancel()
    {
        if (copies.UndoneInPart is { } place) return new(Next: null, [Step($"set {place.Parameters[0]} again")]);
        if (Record.Procedure is { Stage: DatabaseStage.Failed, IsCheckOnly: false } && Primary is not null)
            return new(Record with { Procedure = null }, [Step($"forget the failed {copies.Procedure?.Name}")]);
        if (Record.Procedure is not { IsOpen: true } open) return new(Next: null, Consequences: []);
        if (open.Stage == DatabaseStage.Following)
            return new(Record.In(DatabaseStage.Done), [Step("stop waiting for the standbys, and undo nothing")]);
        if (open.Stage != DatabaseStage.Checking && NeedsUndo(open))
            return OrderVerdict.Refused(
                $"the database would be left without a primary; run 'ocf database undo-upgrade {copies.Id}'");
        var cancelled = open with { Stage = DatabaseStage.Failed, Failure = DatabaseProcedure.Cancelled };
        return new(
            Record with { Procedure = cancelled },
            [Step($"cancel the {copies.Procedure?.Name}, and keep the data from before it")]);
    }

    /// <summary>Whether only <c>undo-upgrade</c> can make the parameters and the data match again.</summary>
    private bool NeedsUndo(DatabaseProcedure open) => open.Goal switch
    {
        { Task: DatabaseTask.Upgrade, Place: { } place } => open.HoldsElections || copies.IsConfiguredFor(place),
        { Task: DatabaseTask.Undo, Place: { } place } =>
            Record.Former is not { } previous || (previous.Successor is null && copies.IsConfiguredFor(place)),
        _ => false,
    };

    private OrderVerdict Restart(DatabaseGoal goal)
    {
        if (Primary is not { } primary) return Refused("it has no primary");
        if (WhyNotStreaming(copies.Present - primary) is { } why)
            return Refused($"{why}; 'ocf resource restart {copies.Id}' restarts all copies at once");
        var check = new SwitchoverCheck(now, decisions, OperatorAction.Switchover, copies.Id);
        var lowers = copies.CopyOn(primary).Facts is { LowersLimits: true };
        var next = Named ?? (lowers ? primary : check.Choose());
        if (next != primary && lowers)
            return OrderVerdict.Refused($"a limit can be lowered only in place; name {NameOf(primary)} or no node");
        if (next != primary && check.WhyRefused(next) is { } refusal)
        {
            if (Named is not null) return OrderVerdict.Refused(refusal);
            next = primary;
        }

        var standbys = (copies.Present - primary).Select(node => Step($"restart the standby on {NameOf(node)}"));
        return Begin(new(order.Id, goal, DatabaseStage.Checking, next, copies.Present),
        [
            .. standbys.Take(MaxStandbysListed),
            Step(next == primary
                ? $"restart the primary on {NameOf(primary)}, which ends its sessions"
                : $"switch over to {NameOf(next)}, which ends the sessions and restarts {NameOf(primary)}"),
            .. lowers && standbys.Length > 0 ? new[] { Step("restart the standbys again, for the lower limits") } : [],
            .. check.SlotsLostTo(next),
        ]);
    }

    private OrderVerdict Restore(DatabaseGoal goal)
    {
        if (!copies.Settings.HasBackups)
            return OrderVerdict.Refused(
                $"it has no backups; set '{DatabaseSettings.StanzaKey}' or '{DatabaseSettings.BackupKey}'");
        var isTime = goal is { Target: null, Time: not DatabaseGoal.Latest };
        if (isTime && goal.Time > order.Date)
            return OrderVerdict.Refused($"{goal.Moment()} is in the future; check the time zone");
        if (goal.TakesAllWal
            && KnownWal.MayBeAheadOf(copies.State, copies.Nodes, copies.Present) is { IsEmpty: false } away)
            return OrderVerdict.Refused(
                $"the copy on {Names(away)} may have commits that the archive and the other copies lack; bring it "
                + "back, or accept their loss by restoring to the present time");
        string loss;
        if (goal.TakesAllWal) loss = "replace the present data by the newest backup and all WAL since";
        else if (isTime) loss = $"lose all commits after {goal.Moment()}, which is {Span(order.Date - goal.Time)} ago";
        else loss = $"lose all commits after {goal.Moment()}";
        return BeginRestore(goal, Named, loss);
    }

    private OrderVerdict UndoRestore(DatabaseGoal goal)
    {
        if (Record.Restored is not { Procedure: var last })
            return OrderVerdict.Refused("the cluster knows of no restore whose former data it could return to");
        if (last.Goal.UndoesRestore) return new(Next: null, Consequences: []);
        if (last.FormerEnd.Timeline == 0) return OrderVerdict.Refused("no copy had data before the last restore");
        // Prefer the node of the last restore. Another node recreates the same data from a backup.
        var isUsable = copies.Present.Contains(last.Node) && WhyNotRestoring(last.Node) is null;
        var node = Named ?? (isUsable ? last.Node : null);
        var age = Span(order.Date - last.Began);
        return BeginRestore(
            goal, node,
            $"lose all commits since the restore that was ordered {age} ago, and the rows of unlogged tables");
    }

    /// <summary>Begins a restore.</summary>
    /// <param name="chosen">
    /// The node that restores; null for the primary or, if there is none, the node whose copy has the most WAL.
    /// </param>
    private OrderVerdict BeginRestore(DatabaseGoal goal, NodeId? chosen, string loss)
    {
        if (copies.Present.IsEmpty) return Refused("no copy runs");
        var node = chosen ?? Primary ?? copies.Present.Select(each => each)
            .MaxBy(each => (PositionOn(each).Rank, each == Record.Primary?.Node));
        if (WhyNotRestoring(node) is { } why) return OrderVerdict.Refused(why);
        var procedure = new DatabaseProcedure(
            order.Id, goal, DatabaseStage.Checking, node, copies.Present, NodeSet.Of(node), Watch: order.Watch);
        var history = KnownWal.Of(copies.State, procedure, copies.Nodes);
        var timeline = history.End.Timeline == 0 ? Record.Timeline : history.End.Timeline;
        return Begin(
            procedure with { Timeline = timeline },
            [
                new(Consequence.Outage, $"take no writes while {NameOf(node)} replays the WAL", IsHarmful: true),
                new(Data, loss, IsHarmful: true), .. AllSlotsLost(),
                Step($"set the present data aside on {NameOf(node)}, and rewind or copy the standbys"),
            ]);
    }

    /// <summary>
    /// Returns why the node cannot restore, or null. It becomes the primary, so the checks of a switchover apply.
    /// </summary>
    private string? WhyNotRestoring(NodeId node) => Primary is { } primary && node != primary
        ? new SwitchoverCheck(now, decisions, OperatorAction.Switchover, copies.Id).WhyRefused(node)
        : null;

    private WalPosition PositionOn(NodeId node) =>
        copies.State.ReportOf(node) is { } report && copies.State.Exists(report.Name) ? report.Copy.Position : default;

    private OrderVerdict Upgrade(DatabaseGoal asked)
    {
        if (asked.Place is not { } given) return OrderVerdict.Refused("an upgrade needs a version");
        if (Primary is not { } primary) return Refused("it has no primary; enable it if it is disabled");
        var from = ServerPlace.Of(copies.CopyOn(primary).Version, DatabaseSettings.ParametersOf(_resource));
        if (given.Version == from.Version) return new(Next: null, Consequences: []);
        if (given.Version < from.Version)
            return OrderVerdict.Refused($"it runs version {from.Version}, and only 'undo-upgrade' leads back");
        var to = Over(given, from);
        // Both versions may share the configuration, but no other path. Each parameter has the form "key=value".
        var shared = to.Parameters.Intersect(from.Parameters).Select(each => each.Split('=', 2))
            .FirstOrDefault(each => each is [not "config", not ""]);
        if (shared is [var key, _])
            return OrderVerdict.Refused($"the old version keeps its '{key}' for the way back; add {key}=PATH");
        var standbys = (copies.Nodes - primary).Where(copies.State.Runs) | (copies.Present - primary);
        if (WhyNotStreaming(standbys) is { } why) return Refused(why);
        var procedure = new DatabaseProcedure(
            order.Id, asked with { Place = to }, DatabaseStage.Checking, primary, copies.Present, copies.Present,
            From: from);
        return Begin(
            procedure,
            [
                Step($"set {Changes(from, to)}"),
                new(
                    Consequence.Outage,
                    $"stop the database until pg_upgrade has copied it on {NameOf(primary)}",
                    IsHarmful: true),
                .. from.Version < FirstVersionKeepingSlots ? AllSlotsLost() : [],
                Step($"copy the standbys anew, and keep the data of version {from.Version} on all nodes"),
            ]);
    }

    private OrderVerdict Undo()
    {
        // The version and paths of the data from before an unfinished upgrade; null if there is no such upgrade.
        var unfinished = Record.Procedure is { } last && IsUndoable(last) ? last.From : copies.Stranded;
        if (unfinished is null && Record.Former is { } previous) return UndoFinished(previous);
        // An unfinished upgrade has no new data, so no write is at stake, and nothing may block the undo.
        if (unfinished is not null)
            return Begin(UndoTo(unfinished, Record.Primary?.Node ?? default), [RestartWith(unfinished)]);
        return Record.Procedure is { Goal.Task: DatabaseTask.Undo, Stage: DatabaseStage.Done }
            ? new(Next: null, Consequences: [])
            : OrderVerdict.Refused("the cluster knows of no upgrade");
    }

    private OrderVerdict UndoFinished(FormerDatabase previous)
    {
        if (previous.ProofOn(copies.Present) is [])
            return OrderVerdict.Refused(
                $"only the copy of version {previous.Place.Version} on {NameOf(previous.Primary.Node)} is sure to "
                    + $"have all "
                + "commits from before the upgrade; bring that node back, with its copy running");
        var verdict = Begin(
            UndoTo(previous.Place, previous.Primary.Node) with { Unchecked = copies.Present },
            [RestartWith(previous.Place), new(Data, "lose all commits since the upgrade", IsHarmful: true)]);
        if (copies.IsConfiguredFor(previous.Place) || verdict.Next is not { } next) return verdict;

        // A cancellation returns to these parameters.
        var version = copies.Present.Select(node => copies.CopyOn(node).Version).Max();
        var present = ServerPlace.Of(version, DatabaseSettings.ParametersOf(_resource));
        return verdict with { Next = next with { Former = previous with { Successor = present } } };
    }

    private DatabaseProcedure UndoTo(ServerPlace place, NodeId primary) =>
        new(order.Id, new(DatabaseTask.Undo, Place: place), DatabaseStage.Checking, primary, copies.Present);

    private static Consequence RestartWith(ServerPlace place) =>
        Step($"restart all copies with the data and the parameters of version {place.Version}");

    /// <summary>Accepts the command. A check-only command commits nothing unless a copy has to run a check.</summary>
    private OrderVerdict Begin(DatabaseProcedure procedure, Consequence[] consequences)
    {
        if (order.IsCheckOnly && procedure.Unchecked.IsEmpty) return new(Next: null, consequences);
        var begun = procedure with { IsCheckOnly = order.IsCheckOnly, Began = order.Date };
        return new(ProcedureRules.AfterCheck(Record, begun), consequences);
    }

    private static string Changes(ServerPlace from, ServerPlace to) =>
        string.Join(
            ' ',
            to.Parameters.Except(from.Parameters).Select(each => each[..Math.Min(each.Length, MaxParameterLength)]));

    /// <summary>Formats a duration in the largest unit of which it has at least two.</summary>
    private static string Span(long microseconds) => (microseconds / 1_000_000) switch
    {
        < 120 and var seconds => $"{seconds} s",
        < 7200 and var seconds => $"{seconds / 60} min",
        < 172_800 and var seconds => $"{seconds / 3600} h",
        var seconds => $"{seconds / 86_400} days",
    };

    private Consequence[] AllSlotsLost() => copies.State.Serving is { Copy.Slots: [_, ..] slots }
        ? [new Consequence(Data, $"lose {CopyWords.Slots(slots)}", IsHarmful: true)]
        : [];

    private string? WhyNotStreaming(NodeSet nodes) => nodes.Select(copies.On)
        .Where(copy => copy.Phase != CopyPhase.Streaming)
        .Select(copy => $"the copy on {copy.Node} does not stream: it is {copy.Activity}").FirstOrDefault();

    private string NameOf(NodeId node) => now.Configuration.NameOf(node);

    private string Names(NodeSet nodes) => NameOf(nodes.Lowest) + (nodes.Count > 1 ? " and others" : "");
}
