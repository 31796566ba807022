using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides the steps of a database copy that the manager is promoting (paper 4.4.5). The manager's information may be
/// outdated, so the copy holds an election first. It opens the election with a commit, waits for other copies to stop
/// receiving WAL and report their final positions, fetches the WAL that it lacks, and commits itself as the primary
/// before it becomes one. The answers are a "proof" if those copies together have every acknowledged write.
/// </summary>
internal sealed class CandidateRules(CopyInput input, DatabaseState published)
{
    /// <summary>
    /// An attempt ends this long before its action would be killed. The WAL that it has fetched is kept.
    /// </summary>
    public static readonly TimeSpan PromotionMargin = TimeSpan.FromSeconds(5);

    /// <summary>How long a candidate waits for answers that its proof does not need.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a forced candidate waits for the answers of running copies, which could prevent a loss of writes.
    /// </summary>
    private static readonly TimeSpan ForcedTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The minimum duration of an attempt, because the manager may repeat a declined promotion at once.
    /// </summary>
    private static readonly TimeSpan MinAttemptDuration = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How many timelines a forced promotion skips if there is no record, because it cannot know which ones the absent
    /// nodes have used.
    /// </summary>
    private const int TimelinesSkippedWithoutRecord = 32;

    /// <summary>The published state, with this copy's report replaced by the latest observation.</summary>
    private readonly DatabaseState _state =
        published.With(new CopyReport(input.Self, published.Record.Election, input.Local));

    private DatabaseRecord Record => _state.Record;

    private LocalCopy Local => input.Local;

    private NodeSet Reachable => (input.Nodes & input.Members) + input.Self;

    /// <summary>
    /// Declines the promotion, but waits first if the attempt is younger than <see cref="MinAttemptDuration"/>.
    /// </summary>
    public static CopyStep GiveUp(CopyInput input) =>
        input.Age < MinAttemptDuration ? new CopyStep.Wait() : new CopyStep.Decline();

    /// <summary>Returns the candidate's next step. The keeper calls this again after each step.</summary>
    public CopyStep Decide()
    {
        var isOwnElection = Record.Attempt == input.Attempt;
        if (isOwnElection && !Record.IsElecting) return BecomePrimary();

        // Give up if the reachable copies cannot elect this one, unless an operator has forced it.
        var cannotWin = Record.Forced != input.Self
            && (Record.IsForeign(Local) || !Succession.FindMissingNodes(_state, input.Nodes, Reachable).IsEmpty);
        // An attempt holds up other actions on its instance, so it must end.
        var isOverdue = input.IsElectionStalled || input.Age >= input.PromotionTimeout - PromotionMargin;
        if (cannotWin || isOverdue || Record.Procedure is { HoldsElections: true }) return GiveUp(input);

        // Open the election, unless this attempt has already done so.
        if (!isOwnElection)
            return new CopyStep.Commit(
                Record with { Attempt = input.Attempt, Term = Record.Term + 1, IsElecting = true });


        // This copy counts as having answered, because it is frozen (its WAL can no longer grow) before it wins.
        var answered = Reachable.Where(_state.HasAnswered) + input.Self;

        // After the timeout, a forced candidate that is not streaming gives up on the WAL of copies that are ahead.
        if (Record.Forced == input.Self && input.Age >= ForcedTimeout && !Local.IsStreaming)
            answered -= answered.Where(IsAhead);
        var withinReach = Succession.FindNodesWithinReach(_state, answered, input.Self);
        var isForced = Succession.IsForced(_state, input.Nodes, answered, input.Self);
        if (input.Age >= AnswerTimeout && Record.Forced != input.Self && HasBetterCandidate(answered, withinReach))
            return GiveUp(input);

        // Wait for more answers. Even a forced candidate waits a while if running copies could complete a proof.
        var mayGetProof =
            input.Age < ForcedTimeout && HaveEveryWrite(answered | Reachable.Where(_state.IsServerRunning));
        var lacksProof = !HaveEveryWrite(withinReach) && (!isForced || mayGetProof);
        if (lacksProof || AwaitsOptionalAnswer(input.Age, withinReach))
            return FreezeUnlessResuming() ?? new CopyStep.Wait();
        if (!isForced && Succession.IsAmbiguous(_state, answered)) return GiveUp(input);
        if (Local.Data == CopyData.Whole) return CatchUp(withinReach, isForced);
        // This copy has no usable data. It may create the database only if no copy that answered has any.
        return _state.ReportsOf(answered).All(each => each.Copy.Data == CopyData.None)
            ? StandbyRules.NextFreezeStep(Local) ?? new CopyStep.Create()
            : GiveUp(input);
    }

    /// <summary>Whether to wait a little for a copy that the proof does not need, but that may have more WAL.</summary>
    private bool AwaitsOptionalAnswer(TimeSpan age, NodeSet withinReach) =>
        age < AnswerTimeout && !(Reachable - withinReach).Where(MayBeAhead).IsEmpty;

    /// <summary>
    /// Returns the next step after this copy has won the election. While its commit was in progress, it may have begun
    /// to fetch WAL because of a late answer, or been killed. A copy that was going to resume its timeline then needs a
    /// new one after all.
    /// </summary>
    private CopyStep BecomePrimary()
    {
        if (Local is { CanResume: true, Server: ServerState.Down }
            && Local.Position == new WalPosition(Record.Timeline, Record.ResumedAt))
            return new CopyStep.Resume(Record.Rule);
        if (StandbyRules.NextFreezeStep(Local) is { } freeze) return freeze;
        return Local.Position.Timeline < Record.Timeline
            ? new CopyStep.Promote(Record.Timeline, Record.Rule)
            : new CopyStep.Commit(Record with { Timeline = Local.Position.Timeline + 1 });
    }

    /// <summary>The highest timeline that the record has assigned, or that a copy of this database knows.</summary>
    private int HighestUsedTimeline => _state.Reports.Where(each => each.Copy.System == Local.System)
        .Select(each => Math.Max(each.Copy.NewestTimeline, each.Copy.Position.Timeline)).Append(Record.Timeline).Max();

    /// <summary>Whether this copy, which was stopped cleanly as the primary, continues its timeline.</summary>
    private bool WillResumeTimeline =>
        StandbyRules.MayResume(Record, input) && Record.Forced != input.Self
            && HighestUsedTimeline == Local.Position.Timeline;

    /// <summary>
    /// Returns the next step that freezes this copy, or null if it will resume: a stopped server is already frozen, and
    /// one that resumes has nothing to replay.
    /// </summary>
    private CopyStep? FreezeUnlessResuming() => WillResumeTimeline ? null : StandbyRules.NextFreezeStep(Local);

    private bool HaveEveryWrite(NodeSet copies) => Succession.FindMissingNodes(_state, input.Nodes, copies).IsEmpty;

    private bool IsAhead(NodeId node) =>
        _state.ReportOf(node) is { Copy.Position: var end } && Local.Position.IsBehind(end);

    /// <summary>
    /// Whether another copy should be promoted instead. The manager chose before the copies had answered, and the
    /// answers may show that this copy cannot get the WAL that it needs, or that another has nothing left to replay.
    /// </summary>
    private bool HasBetterCandidate(NodeSet answered, NodeSet withinReach)
    {
        if (HaveEveryWrite(answered) && !HaveEveryWrite(withinReach)) return true;
        return Local is { IsReplaying: true, Upstream: null } && _state.ReportsOf(answered)
            .Any(each => each.Copy is { Data: CopyData.Whole, IsReplaying: false } && Succession.CanServe(each.Copy));
    }

    /// <summary>
    /// Whether a node's copy may have more WAL than this one. Its answer could then save writes that no synchronous
    /// rule protects, or avoid a rewind. A copy that is down has no keeper that would answer.
    /// </summary>
    private bool MayBeAhead(NodeId node)
    {
        if (Record.Forced == input.Self) return true;
        if (_state.ReportOf(node) is not { Copy.Server: not ServerState.Down, Name: var name }) return false;
        if (Record.Rule.Awaited.Contains(name) || Record.Near.Contains(name)) return true;
        return Record.Rule.IsAlone && Record.Primary == name;
    }

    /// <summary>
    /// Fetches missing WAL from the furthest copy that answered, and commits the win once none is ahead.
    /// </summary>
    private CopyStep CatchUp(NodeSet answered, bool isForced)
    {
        // Without a record of this database, the copies' timelines cannot be checked against an assigned one.
        var isAdopted = Record.Primary is null || Record.IsForeign(Local);
        CopyReport[] others =
        [
            .. _state.ReportsOf(answered - input.Self)
                .Where(each => each.Copy.Data == CopyData.Whole && each.Copy.System == Local.System)
                .Where(each => isAdopted || each.Copy.Position.Timeline <= Record.Timeline)
                .OrderByDescending(each => each.Copy.Position.Rank),
        ];
        var isBehind = others is [var best, ..] && Local.Position.IsBehind(best.Copy.Position);
        var skipsCatchUp = isForced && Local.Obstacle != FollowObstacle.None;
        if (!isBehind || skipsCatchUp)
            return FreezeUnlessResuming() ?? new CopyStep.Commit(BuildWinningRecord(others, isForced));
        // A copy that is ahead of all sources seems reachable only until this copy's position is final.
        var source = Array.Find(others, each => each.Copy.IsSource && IsAhead(each.Node))?.Node;
        // Until it is frozen, a copy may only seem to be behind.
        if (Local.Upstream != source && StandbyRules.NextFreezeStep(Local) is { } freeze) return freeze;
        if (source is not { } node) return StandbyRules.NextFreezeStep(Local) ?? GiveUp(input);
        if (Local.CannotFollow(node)) return Record.Forced == input.Self ? new CopyStep.Wait() : GiveUp(input);
        return UpstreamRules.ChooseFollowStep(input, _state, node) ?? new CopyStep.Wait(IsUrgent: true);
    }

    /// <summary>
    /// Returns the record that makes this copy the primary. It lists the holders (the copies that together have every
    /// acknowledged write) at once, so that a failover is possible even if this node is lost before any standby follows
    /// it.
    /// </summary>
    private DatabaseRecord BuildWinningRecord(CopyReport[] others, bool isForced)
    {
        var isAsync = input.Settings.Mode == ReplicationMode.Async;
        var awaited = others.Where(each => !input.NeverSyncNodes.Contains(each.Node)).Select(each => each.Name);
        var rule = isAsync ? SyncRule.Alone : SyncRule.Awaiting(awaited);
        var copiesAtSamePosition =
            others.Where(each => each.Copy.Position == Local.Position).Select(each => each.Name).ToArray();
        var completeCopies = FindCompleteCopies(copiesAtSamePosition, isForced);
        var record =
            Record.Procedure?.Stage == DatabaseStage.Switching ? Record.WithStage(DatabaseStage.Following) : Record;
        var timelineStep = isForced && Record.Primary is null ? TimelinesSkippedWithoutRecord : 1;
        return record with
        {
            System = Local.System, Primary = input.Name, IsElecting = false, Forced = null, Rule = rule,
            Timeline = HighestUsedTimeline + (WillResumeTimeline ? 0 : timelineStep),
            ResumedAt = WillResumeTimeline ? Local.Position.Lsn : 0,
            Holders = PrimaryRules.ExtendHolders(completeCopies, rule, _state.HasCopy),
            Near = isAsync ? copiesAtSamePosition : [],
            NewSystem = Local.Origin == CopyOrigin.Created && Local.System != Record.System
                ? Local.System
                : Record.NewSystem,
        };
    }

    /// <summary>Returns other copies that together have every acknowledged write; none if that is unknown.</summary>
    private IReadOnlyList<CopyName> FindCompleteCopies(CopyName[] copiesAtSamePosition, bool isForced)
    {
        // One copy at the same position has every write. Without one, no holder is known after a forced or asynchronous
        // failover. Otherwise the previous primary, or else the previous holders, have every write.
        if (copiesAtSamePosition.Length > 0) return copiesAtSamePosition[..1];
        if (isForced || Record.Near.Count > 0) return [];
        if (Record.Primary is { } previous && previous.Node != input.Self) return new[] { previous };
        return Record.Holders;
    }
}
