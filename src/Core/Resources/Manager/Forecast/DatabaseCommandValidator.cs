using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>An operator's command for a database: restart, restore, upgrade, undo or cancel.</summary>
/// <param name="Id">A random id for the procedure that this command begins.</param>
/// <param name="Goal">
/// The procedure to begin; null to cancel the open one. For an upgrade, its <c>Place</c> holds the new version, and
/// only the paths that change.
/// </param>
/// <param name="Node">The node that is to be the primary afterwards; empty to let the cluster choose.</param>
/// <param name="Date">When the command was given, in microseconds since 1970.</param>
/// <param name="IsCheckOnly">True for a dry run, which ends after the procedure's checks.</param>
/// <param name="Watch">Whether the client waits for the outcome of a restore.</param>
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
internal sealed record DatabaseCommandResult(
    DatabaseRecord? Next, IReadOnlyList<Consequence> Consequences, string Refusal = "")
{
    public static DatabaseCommandResult Refused(string why) => new(Next: null, Consequences: [], why);
}

/// <summary>
/// Decides whether a database procedure may begin, and lists what it would do. The safety of writes does not depend on
/// this check, since the database's agent on each node decides each step from the replicated database record.
/// </summary>
/// <remarks>
/// A "procedure" is a restart, restore, upgrade or undo of an upgrade. It is stored in the database's record, and is
/// "open" until it is done or has failed. It begins in the stage <c>Checking</c>, and ends with <c>Following</c>, in
/// which it only waits for the standbys to stream. A "place" (<see cref="ServerPlace"/>) is a PostgreSQL version with
/// the paths of its programs and files, which the resource's parameters set.
/// <para>
/// <see cref="Validate"/> first handles the commands that begin nothing: a report, a cancellation or a repetition. It
/// then calls the <c>Plan</c> method for the requested procedure. A result without a record, consequences or a refusal
/// means that the command is accepted, and there is nothing to do.
/// </para>
/// </remarks>
internal sealed class DatabaseCommandValidator(
    Situation situation, OperatorState operatorState, DatabaseCopies copies, DatabaseOrder command)
{
    /// <summary>The topic of a <see cref="Consequence"/> that concerns the loss of data.</summary>
    private const string DataTopic = "data";
    private const int MaxStandbysListed = 8;
    private const int MaxParameterLength = 180;

    /// <summary>The first PostgreSQL version from which pg_upgrade can carry replication slots over.</summary>
    private const int FirstVersionKeepingSlots = 17;

    private readonly Resource _resource =
        situation.Configuration.Resources[situation.Configuration.FindResource(copies.Id)];

    private DatabaseRecord Record => copies.State.Record;

    /// <summary>The node of the serving primary, if its copy has that role now; otherwise null.</summary>
    private NodeId? Primary =>
        copies.State.ServingPrimary is { Node: var node } && copies.SummarizeCopy(node).Role == CopyRole.Primary
            ? node
            : null;

    /// <summary>
    /// The node that the command names, or null. An empty name is not looked up, because it would match an unused node
    /// number.
    /// </summary>
    private NodeId? RequestedNode => command.Node == "" ? null : situation.Configuration.FindNode(command.Node);

    /// <summary>Checks the command, and returns its refusal, or its consequences and the record to commit.</summary>
    public DatabaseCommandResult Validate()
    {
        if (situation.StateFreshness != StateFreshness.Current)
            return RefuseWithStatusHint("the replicated state is not current");
        var onlyReportsOutcome = command.Reported != 0;
        if (onlyReportsOutcome) return MarkRestoreReported();
        if (command.Goal is not { } requested) return PlanCancel();

        // A repeated command begins nothing new: repeating a finished restore would discard the commits since then.
        if (Record.Procedure?.Id == command.Id)
            return new(Next: null, [HarmlessStep($"go on with the {copies.Procedure?.Name}")]);
        if (command.Node != "" && !(RequestedNode is { } requestedNode && copies.RunningNodes.Contains(requestedNode)))
            return RefuseWithStatusHint($"no copy runs on '{command.Node}'");

        // An open procedure blocks another one, unless data is "stranded", which an undo must be able to repair. Data
        // is stranded if an upgrade has set the new version's parameters, but has ended without creating new data.
        if (Record.Procedure is { IsOpen: true, IsCheckOnly: false } openProcedure && copies.StrandedDataPlace is null)
        {
            if (IsSameGoal(requested, openProcedure.Goal) && !command.IsCheckOnly)
                return ContinueProcedure(openProcedure);
            // A procedure that only waits for its standbys may be replaced, and an upgrade may be replaced by its undo.
            var isReplaceable = openProcedure.Stage == DatabaseStage.Following
                || (requested.Task == DatabaseTask.Undo && IsUndoable(openProcedure));
            if (!isReplaceable || command.IsCheckOnly)
                return RefuseWithStatusHint($"its {copies.Procedure?.Name} is under way");
        }

        // Record.Restored describes the last restore that has replaced the data.
        if (Record.Restored is { } restored && IsRepetitionOf(restored.Procedure, requested))
            return FollowFinishedRestore(restored);
        if (FindObstacle(requested) is { } why) return DatabaseCommandResult.Refused(why);
        return requested.Task switch
        {
            DatabaseTask.Restart => PlanRestart(requested),
            DatabaseTask.Restore => requested.UndoesRestore ? PlanUndoRestore(requested) : PlanRestore(requested),
            DatabaseTask.Upgrade => PlanUpgrade(requested),
            _ => PlanUndoUpgrade(),
        };
    }

    /// <summary>Whether the goals are equal. A path that the request leaves empty matches any.</summary>
    private static bool IsSameGoal(DatabaseGoal requested, DatabaseGoal openProcedure) =>
        requested.Task == openProcedure.Task
        && requested.Time == openProcedure.Time && requested.Target == openProcedure.Target
        && (requested.Place is not { } place || FillEmptyPaths(place, openProcedure.Place) == openProcedure.Place);

    /// <summary>Returns the given version and paths, with each empty path replaced by that of the fallback.</summary>
    private static ServerPlace FillEmptyPaths(ServerPlace requested, ServerPlace? fallback) => new(
        requested.Version, ValueOrFallback(requested.Programs, fallback?.Programs),
        ValueOrFallback(requested.Data, fallback?.Data),
        ValueOrFallback(requested.Config, fallback?.Config), ValueOrFallback(requested.Wal, fallback?.Wal));

    private static string ValueOrFallback(string requestedValue, string? fallback) =>
        requestedValue != "" ? requestedValue : fallback ?? "";

    /// <summary>Whether this is an unfinished upgrade that is past its checks, so that an undo applies.</summary>
    private static bool IsUndoable(DatabaseProcedure procedure) =>
        procedure is { Goal.Task: DatabaseTask.Upgrade, Stage: DatabaseStage.Ready or DatabaseStage.Working };

    private static DatabaseCommandResult RefuseWithStatusHint(string why) =>
        DatabaseCommandResult.Refused($"{why}; see 'ocf status'");

    private static Consequence HarmlessStep(string text) => new(Consequence.Node, text, IsHarmful: false);

    /// <summary>Returns why no procedure can begin at present: maintenance, or an outdated agent. Else null.</summary>
    private string? FindObstacle(DatabaseGoal goal)
    {
        var group = situation.Configuration.FindGroupWith(copies.Id);
        if (situation.Configuration.Properties.MaintenanceMode || !situation.IsManaged[group])
            return OperatorCommandForwarder.UnmanagedMessage;
        if ((copies.RunningNodes & situation.Maintenance) is { IsEmpty: false } inMaintenance)
            return $"{FormatNodes(inMaintenance)} is in maintenance";
        // An agent is outdated if it reports no version, because it knows no procedures. A restore to a target other
        // than a time also needs an agent of a later protocol level.
        var requiredLevel = goal.Target is null ? 0 : FeatureLevel.VerifiedRestores;
        var outdatedNodes = copies.RunningNodes.Where(node =>
            copies.State.ReportOf(node) is { Copy: var copy } && (copy.Version == 0 || copy.Level < requiredLevel));
        return outdatedNodes.IsEmpty ? null
            : $"the agent on {FormatNodes(outdatedNodes)} is of an earlier release; restart it by 'ocf node standby' "
                + $"and 'unstandby'";
    }

    /// <summary>Continues the open procedure. A failed upgrade is retried.</summary>
    private DatabaseCommandResult ContinueProcedure(DatabaseProcedure openProcedure)
    {
        var hasFailed = openProcedure.Failure != "";
        var nextRecord =
            hasFailed ? Record with { Procedure = openProcedure with { Id = command.Id, Failure = "" } } : null;
        return new(nextRecord, [HarmlessStep($"go on with the {copies.Procedure?.Name}")]);
    }

    /// <summary>
    /// Whether this repeats a command whose client did not see the end of its restore. A second restore would discard
    /// the commits since the first. But a script that requests the same restore each night without waiting gets a new
    /// one.
    /// </summary>
    private bool IsRepetitionOf(DatabaseProcedure restore, DatabaseGoal requested)
    {
        // Watch is None once a client has reported the outcome, Detached for --no-wait, and Waiting otherwise. The end
        // was missed if the first command was interrupted while waiting, or did not wait and this command does.
        var hasMissedEnd = (restore.Watch, command.Watch)
            is (CommandWatch.Waiting, not CommandWatch.None) or (CommandWatch.Detached, CommandWatch.Waiting);
        var hasData = copies.State.Reports.Any(each => copies.State.HasCopy(each.Name));
        return hasMissedEnd && hasData && IsSameGoal(requested, restore.Goal);
    }

    /// <summary>
    /// Repeats only the last stage of a finished restore, so that the command reports the copies' current state.
    /// </summary>
    private DatabaseCommandResult FollowFinishedRestore(FinishedRestore restored)
    {
        var repeated =
            restored.Procedure with { Id = command.Id, Stage = DatabaseStage.Following, Nodes = copies.RunningNodes };
        var age = FormatDuration(command.Date - repeated.Began);
        var nextRecord = Record with { Procedure = repeated, Restored = restored with { Procedure = repeated } };
        return new(
            command.IsCheckOnly ? null : nextRecord,
            [HarmlessStep(
                $"follow the restore that was ordered {age} ago and has its data, and restore nothing again")]);
    }

    /// <summary>
    /// Records that a client has reported the outcome of the last restore, so that the same command is no longer
    /// mistaken for a repetition.
    /// </summary>
    private DatabaseCommandResult MarkRestoreReported()
    {
        if (Record.Restored is not { Procedure.Watch: not CommandWatch.None } restored
            || restored.Procedure.Id != command.Reported)
            return new(Next: null, Consequences: []);
        var unwatched = restored.Procedure with { Watch = CommandWatch.None };
        return new(Record with { Restored = restored with { Procedure = unwatched } }, Consequences: []);
    }

    /// <summary>Cancels the open procedure, or cleans up after one that has failed or was cancelled in part.</summary>
    private DatabaseCommandResult PlanCancel()
    {
        // If the parameters of a cancelled procedure were set, the record needs no change. The client sets them back.
        if (copies.PlaceToReturnTo is { } place)
            return new(Next: null, [HarmlessStep($"set {place.Parameters[0]} again")]);
        if (Record.Procedure is { Stage: DatabaseStage.Failed, IsCheckOnly: false } && Primary is not null)
            return new(Record with { Procedure = null }, [HarmlessStep($"forget the failed {copies.Procedure?.Name}")]);
        if (Record.Procedure is not { IsOpen: true } openProcedure) return new(Next: null, Consequences: []);
        if (openProcedure.Stage == DatabaseStage.Following)
            return new(Record.WithStage(DatabaseStage.Done),
                [HarmlessStep("stop waiting for the standbys, and undo nothing")]);
        if (openProcedure.Stage != DatabaseStage.Checking && IsTooLateToCancel(openProcedure))
            return DatabaseCommandResult.Refused(
                $"the database would be left without a primary; run 'ocf database undo-upgrade {copies.Id}'");
        var cancelled = openProcedure with { Stage = DatabaseStage.Failed, Failure = DatabaseProcedure.Cancelled };
        return new(
            Record with { Procedure = cancelled },
            [HarmlessStep($"cancel the {copies.Procedure?.Name}, and keep the data from before it")]);
    }

    /// <summary>
    /// Whether the procedure has gone too far to be cancelled, so that only <c>undo-upgrade</c> can make the parameters
    /// and the data match again.
    /// </summary>
    private bool IsTooLateToCancel(DatabaseProcedure openProcedure) => openProcedure.Goal switch
    {
        // Too late if the upgrade already prevents the election of a primary, or has set the new version's parameters.
        { Task: DatabaseTask.Upgrade, Place: { } place } =>
            openProcedure.HoldsElections || copies.IsConfiguredFor(place),
        // Record.Former describes the data from before the upgrade, and its Successor holds the parameters to which a
        // cancelled undo returns. Too late if Former is missing, or if the old version's parameters are already set and
        // no Successor was recorded.
        { Task: DatabaseTask.Undo, Place: { } place } =>
            Record.Former is not { } previous || (previous.Successor is null && copies.IsConfiguredFor(place)),
        _ => false,
    };

    private DatabaseCommandResult PlanRestart(DatabaseGoal goal)
    {
        if (Primary is not { } primary) return RefuseWithStatusHint("it has no primary");
        if (DescribeNonStreamingCopy(copies.RunningNodes - primary) is { } why)
            return RefuseWithStatusHint($"{why}; 'ocf resource restart {copies.Id}' restarts all copies at once");
        var switchoverValidator =
            new SwitchoverValidator(situation, operatorState, OperatorAction.Switchover, copies.Id);
        // LowersLimits means that the restart reduces a PostgreSQL limit, such as max_connections. A standby can lower
        // a limit only after its primary has, so the primary must restart in place, without a switchover.
        var lowersLimits = copies.GetReportedCopy(primary).Facts is { LowersLimits: true };
        var nextPrimary = RequestedNode ?? (lowersLimits ? primary : switchoverValidator.ChooseCandidate());
        if (nextPrimary != primary && lowersLimits)
            return DatabaseCommandResult.Refused(
                $"a limit can be lowered only in place; name {NameOf(primary)} or no node");
        if (nextPrimary != primary && switchoverValidator.WhyRefused(nextPrimary) is { } refusal)
        {
            // Refuse only if the operator has named the node. Otherwise fall back to a restart in place.
            if (RequestedNode is not null) return DatabaseCommandResult.Refused(refusal);
            nextPrimary = primary;
        }

        var standbySteps =
            (copies.RunningNodes - primary).Select(node => HarmlessStep($"restart the standby on {NameOf(node)}"));
        return BeginProcedure(new(command.Id, goal, DatabaseStage.Checking, nextPrimary, copies.RunningNodes),
        [
            .. standbySteps.Take(MaxStandbysListed),
            HarmlessStep(nextPrimary == primary
                ? $"restart the primary on {NameOf(primary)}, which ends its sessions"
                : $"switch over to {NameOf(nextPrimary)}, which ends the sessions and restarts {NameOf(primary)}"),
            .. lowersLimits && standbySteps.Length > 0
                ? new[] { HarmlessStep("restart the standbys again, for the lower limits") }
                : [],
            .. switchoverValidator.GetSlotLoss(nextPrimary),
        ]);
    }

    private DatabaseCommandResult PlanRestore(DatabaseGoal goal)
    {
        if (!copies.Settings.HasBackups)
            return DatabaseCommandResult.Refused(
                $"it has no backups; set '{DatabaseSettings.StanzaKey}' or '{DatabaseSettings.BackupKey}'");
        var isPointInTime = goal is { Target: null, Time: not DatabaseGoal.Latest };
        if (isPointInTime && goal.Time > command.Date)
            return DatabaseCommandResult.Refused($"{goal.FormatRestoreTarget()} is in the future; check the time zone");

        // A restore of all WAL is meant to lose no commit, so no absent copy may be ahead of the available WAL.
        if (goal.TakesAllWal
            && KnownWal.FindAbsentCopiesPossiblyAhead(copies.State, copies.Nodes, copies.RunningNodes)
                is { IsEmpty: false } absent)
            return DatabaseCommandResult.Refused(
                $"the copy on {FormatNodes(absent)} may have commits that the archive and the other copies "
                + $"lack; bring it "
                + "back, or accept their loss by restoring to the present time");

        string lossDescription;
        if (goal.TakesAllWal) lossDescription = "replace the present data by the newest backup and all WAL since";
        else if (isPointInTime)
            lossDescription =
                $"lose all commits after {goal.FormatRestoreTarget()}, which is "
                + $"{FormatDuration(command.Date - goal.Time)} ago";
        else lossDescription = $"lose all commits after {goal.FormatRestoreTarget()}";
        return BeginRestore(goal, RequestedNode, lossDescription);
    }

    private DatabaseCommandResult PlanUndoRestore(DatabaseGoal goal)
    {
        if (Record.Restored is not { Procedure: var last })
            return DatabaseCommandResult.Refused(
                "the cluster knows of no restore whose former data it could return to");
        // The last restore was itself an undo, so there is nothing to do.
        if (last.Goal.UndoesRestore) return new(Next: null, Consequences: []);
        // FormerEnd is the position of the furthest copy before that restore. Timeline zero means that there was none.
        if (last.FormerEnd.Timeline == 0)
            return DatabaseCommandResult.Refused("no copy had data before the last restore");
        // Prefer the node of the last restore. Another node recreates the same data from a backup.
        var isUsable = copies.RunningNodes.Contains(last.Node) && FindRestoreRefusal(last.Node) is null;
        var node = RequestedNode ?? (isUsable ? last.Node : null);
        var age = FormatDuration(command.Date - last.Began);
        return BeginRestore(
            goal, node,
            $"lose all commits since the restore that was ordered {age} ago, and the rows of unlogged tables");
    }

    /// <summary>Begins a restore.</summary>
    /// <param name="chosenNode">
    /// The node that restores; null for the primary or, if there is none, the node whose copy has the most WAL.
    /// </param>
    private DatabaseCommandResult BeginRestore(DatabaseGoal goal, NodeId? chosenNode, string lossDescription)
    {
        if (copies.RunningNodes.IsEmpty) return RefuseWithStatusHint("no copy runs");
        // Among copies with equal WAL, the last primary wins.
        var node = chosenNode ?? Primary ?? copies.RunningNodes.Select(each => each)
            .MaxBy(each => (GetWalPosition(each).Rank, each == Record.Primary?.Node));
        if (FindRestoreRefusal(node) is { } why) return DatabaseCommandResult.Refused(why);
        var procedure = new DatabaseProcedure(
            command.Id, goal, DatabaseStage.Checking, node, copies.RunningNodes, NodeSet.Of(node),
            Watch: command.Watch);
        var history = KnownWal.ForRestore(copies.State, procedure, copies.Nodes);
        // The timeline to replay: the one on which the known WAL ends or, if that is unknown (zero), the record's.
        var timeline = history.End.Timeline == 0 ? Record.Timeline : history.End.Timeline;
        return BeginProcedure(
            procedure with { Timeline = timeline },
            [
                new(Consequence.Outage, $"take no writes while {NameOf(node)} replays the WAL", IsHarmful: true),
                new(DataTopic, lossDescription, IsHarmful: true), .. DescribeLossOfAllSlots(),
                HarmlessStep($"set the present data aside on {NameOf(node)}, and rewind or copy the standbys"),
            ]);
    }

    /// <summary>
    /// Returns why the node cannot restore, or null. It becomes the primary, so the checks of a switchover apply.
    /// </summary>
    private string? FindRestoreRefusal(NodeId node) => Primary is { } primary && node != primary
        ? new SwitchoverValidator(situation, operatorState, OperatorAction.Switchover, copies.Id).WhyRefused(node)
        : null;

    private WalPosition GetWalPosition(NodeId node) =>
        copies.State.ReportOf(node) is { } report && copies.State.HasCopy(report.Name) ? report.Copy.Position : default;

    private DatabaseCommandResult PlanUpgrade(DatabaseGoal requested)
    {
        if (requested.Place is not { } requestedPlace)
            return DatabaseCommandResult.Refused("an upgrade needs a version");
        if (Primary is not { } primary) return RefuseWithStatusHint("it has no primary; enable it if it is disabled");
        var oldPlace = ServerPlace.FromParameters(
            copies.GetReportedCopy(primary).Version, DatabaseSettings.CreateParameterLookup(_resource));
        // The database already runs the requested version, so there is nothing to do.
        if (requestedPlace.Version == oldPlace.Version) return new(Next: null, Consequences: []);
        if (requestedPlace.Version < oldPlace.Version)
            return DatabaseCommandResult.Refused(
                $"it runs version {oldPlace.Version}, and only 'undo-upgrade' leads back");
        var newPlace = FillEmptyPaths(requestedPlace, oldPlace);
        // Both versions may share the configuration directory, but no other path. Each parameter has the form
        // "key=value", and an empty value is no path.
        var sharedParameters =
            newPlace.Parameters.Intersect(oldPlace.Parameters).Select(parameter => parameter.Split('=', 2));
        var sharedPath = sharedParameters.FirstOrDefault(keyAndValue => keyAndValue is [not "config", not ""]);
        if (sharedPath is [var key, _])
            return DatabaseCommandResult.Refused($"the old version keeps its '{key}' for the way back; add {key}=PATH");
        // The standbys are the other nodes whose copy reports a running server, or runs as a resource.
        var standbyNodes =
            (copies.Nodes - primary).Where(copies.State.IsServerRunning) | (copies.RunningNodes - primary);
        if (DescribeNonStreamingCopy(standbyNodes) is { } why) return RefuseWithStatusHint(why);
        var procedure = new DatabaseProcedure(
            command.Id, requested with { Place = newPlace }, DatabaseStage.Checking, primary, copies.RunningNodes,
            copies.RunningNodes,
            From: oldPlace);
        return BeginProcedure(
            procedure,
            [
                HarmlessStep($"set {FormatChangedParameters(oldPlace, newPlace)}"),
                new(
                    Consequence.Outage,
                    $"stop the database until pg_upgrade has copied it on {NameOf(primary)}",
                    IsHarmful: true),
                .. oldPlace.Version < FirstVersionKeepingSlots ? DescribeLossOfAllSlots() : [],
                HarmlessStep($"copy the standbys anew, and keep the data of version {oldPlace.Version} on all nodes"),
            ]);
    }

    private DatabaseCommandResult PlanUndoUpgrade()
    {
        // The version and paths of the data from before an unfinished upgrade; null if there is no such upgrade.
        var placeBeforeUnfinishedUpgrade =
            Record.Procedure is { } last && IsUndoable(last) ? last.From : copies.StrandedDataPlace;
        // Record.Former describes the data from before the last finished upgrade.
        if (placeBeforeUnfinishedUpgrade is null && Record.Former is { } previous)
            return PlanUndoFinishedUpgrade(previous);
        // An unfinished upgrade has no new data, so no write is at stake, and nothing may block the undo.
        if (placeBeforeUnfinishedUpgrade is not null)
            return BeginProcedure(
                CreateUndoProcedure(placeBeforeUnfinishedUpgrade, Record.Primary?.Node ?? default),
                [DescribeRestart(placeBeforeUnfinishedUpgrade)]);

        // There is no upgrade to undo. That is no error if the last procedure has just undone it.
        return Record.Procedure is { Goal.Task: DatabaseTask.Undo, Stage: DatabaseStage.Done }
            ? new(Next: null, Consequences: [])
            : DatabaseCommandResult.Refused("the cluster knows of no upgrade");
    }

    private DatabaseCommandResult PlanUndoFinishedUpgrade(FormerDatabase previous)
    {
        if (previous.FindCompleteCopies(copies.RunningNodes) is [])
            return DatabaseCommandResult.Refused(
                $"only the copy of version {previous.Place.Version} on {NameOf(previous.Primary.Node)} is sure to "
                    + $"have all "
                + "commits from before the upgrade; bring that node back, with its copy running");
        var result = BeginProcedure(
            CreateUndoProcedure(previous.Place, previous.Primary.Node) with { Unchecked = copies.RunningNodes },
            [DescribeRestart(previous.Place), new(DataTopic, "lose all commits since the upgrade", IsHarmful: true)]);
        var isAlreadyConfigured = copies.IsConfiguredFor(previous.Place);
        if (isAlreadyConfigured || result.Next is not { } next) return result;

        // The undo is going to change the parameters. Record the present ones as Successor, so that cancelling the undo
        // can return to them.
        var version = copies.RunningNodes.Select(node => copies.GetReportedCopy(node).Version).Max();
        var currentPlace = ServerPlace.FromParameters(version, DatabaseSettings.CreateParameterLookup(_resource));
        return result with { Next = next with { Former = previous with { Successor = currentPlace } } };
    }

    private DatabaseProcedure CreateUndoProcedure(ServerPlace place, NodeId primary) =>
        new(command.Id, new(DatabaseTask.Undo, Place: place), DatabaseStage.Checking, primary, copies.RunningNodes);

    private static Consequence DescribeRestart(ServerPlace place) =>
        HarmlessStep($"restart all copies with the data and the parameters of version {place.Version}");

    /// <summary>Accepts the command. A check-only command commits nothing unless a copy has to run a check.</summary>
    private DatabaseCommandResult BeginProcedure(DatabaseProcedure procedure, Consequence[] consequences)
    {
        // Unchecked holds the nodes whose copies must pass a check before the procedure goes on.
        if (command.IsCheckOnly && procedure.Unchecked.IsEmpty) return new(Next: null, consequences);
        var begun = procedure with { IsCheckOnly = command.IsCheckOnly, Began = command.Date };
        return new(ProcedureRules.AdvanceIfAllChecked(Record, begun), consequences);
    }

    private static string FormatChangedParameters(ServerPlace oldPlace, ServerPlace newPlace) =>
        string.Join(
            ' ',
            newPlace.Parameters.Except(oldPlace.Parameters)
                .Select(parameter => parameter[..Math.Min(parameter.Length, MaxParameterLength)]));

    /// <summary>Formats a duration in the largest unit of which it has at least two.</summary>
    private static string FormatDuration(long microseconds) => (microseconds / 1_000_000) switch
    {
        < 120 and var seconds => $"{seconds} s",
        < 7200 and var seconds => $"{seconds / 60} min",
        < 172_800 and var seconds => $"{seconds / 3600} h",
        var seconds => $"{seconds / 86_400} days",
    };

    private Consequence[] DescribeLossOfAllSlots() => copies.State.ServingPrimary is { Copy.Slots: [_, ..] slots }
        ? [new Consequence(DataTopic, $"lose {DatabaseCopyFormatter.FormatSlots(slots)}", IsHarmful: true)]
        : [];

    private string? DescribeNonStreamingCopy(NodeSet nodes) => nodes.Select(copies.SummarizeCopy)
        .Where(copy => copy.Phase != CopyPhase.Streaming)
        .Select(copy => $"the copy on {copy.Node} does not stream: it is {copy.Activity}").FirstOrDefault();

    private string NameOf(NodeId node) => situation.Configuration.NameOf(node);

    private string FormatNodes(NodeSet nodes) => NameOf(nodes.Lowest) + (nodes.Count > 1 ? " and others" : "");
}
