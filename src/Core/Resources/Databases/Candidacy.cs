using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// A copy that the manager promotes (paper 4.4.5). Its reasons may be outdated, so the copy opens an election,
/// gathers the answers, fetches the WAL that it lacks, and commits itself as the primary before it becomes one.
/// </summary>
internal sealed class Candidacy(CopyInput input, DatabaseState published)
{
    /// <summary>
    /// An attempt ends this long before its action would be killed. The WAL that it has fetched is kept.
    /// </summary>
    public static readonly TimeSpan PromotionMargin = TimeSpan.FromSeconds(5);

    /// <summary>How long a candidate waits for answers that its proof does not need.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    /// <summary>How long a forced candidate waits for copies that run, and could spare it the loss.</summary>
    private static readonly TimeSpan ForcedTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The manager may repeat a declined promotion at once.</summary>
    private static readonly TimeSpan ShortestAttempt = TimeSpan.FromSeconds(1);

    /// <summary>Without a record, a forced promotion cannot know which timelines the absent nodes have used.</summary>
    private const int UnknownTimelines = 32;

    private readonly DatabaseState _state =
        published.With(new CopyReport(input.Self, published.Record.Election, input.Local));

    private DatabaseRecord Record => _state.Record;

    private LocalCopy Local => input.Local;

    private NodeSet Reachable => (input.Nodes & input.Members) + input.Self;

    public static CopyStep GiveUp(CopyInput input) =>
        input.Age < ShortestAttempt ? new CopyStep.Wait() : new CopyStep.Decline();

    public CopyStep Decide()
    {
        var isOwn = Record.Attempt == input.Attempt;
        if (isOwn && !Record.IsElecting) return TakeOffice();
        var isHopeless = Record.Forced != input.Self
            && (Record.IsForeign(Local) || !Succession.Missing(_state, input.Nodes, Reachable).IsEmpty);
        // An attempt holds up other actions on its instance, so it must end.
        var isOverdue = input.IsStandstill || input.Age >= input.PromotionTimeout - PromotionMargin;
        if (isHopeless || isOverdue || Record.Procedure is { HoldsElections: true }) return GiveUp(input);
        if (!isOwn)
            return new CopyStep.Commit(
                Record with { Attempt = input.Attempt, Term = Record.Term + 1, IsElecting = true });

        // This copy counts at once, since it is frozen itself before it wins.
        var answered = Reachable.Those(_state.HasAnswered) + input.Self;
        if (Record.Forced == input.Self && input.Age >= ForcedTimeout && !Local.IsStreaming)
            answered -= answered.Those(IsAhead);
        var usable = Succession.WithinReach(_state, answered, input.Self);
        var isForced = Succession.IsForced(_state, input.Nodes, answered, input.Self);
        if (input.Age >= AnswerTimeout && Record.Forced != input.Self && IsAnotherBetter(answered, usable))
            return GiveUp(input);
        var mayGetProof = input.Age < ForcedTimeout && IsProof(answered | Reachable.Those(_state.Runs));
        if ((!IsProof(usable) && (!isForced || mayGetProof))
            || (input.Age < AnswerTimeout && !(Reachable - usable).Those(MayBeAhead).IsEmpty))
            return Freeze() ?? new CopyStep.Wait();
        if (!isForced && Succession.IsAmbiguous(_state, answered)) return GiveUp(input);
        if (Local.Data == CopyData.Whole) return CatchUp(usable, isForced);
        return _state.ReportsOf(answered).All(each => each.Copy.Data == CopyData.None)
            ? StandbyRules.Freeze(Local) ?? new CopyStep.Create()
            : GiveUp(input);
    }

    /// <summary>
    /// While its commit was under way, the winner may have begun to fetch from a late answer, or been killed. One that
    /// was to resume then needs a timeline after all.
    /// </summary>
    private CopyStep TakeOffice()
    {
        if (Local is { CanResume: true, Server: ServerState.Down }
            && Local.Position == new WalPosition(Record.Timeline, Record.ResumedAt))
            return new CopyStep.Resume(Record.Rule);
        if (StandbyRules.Freeze(Local) is { } freeze) return freeze;
        return Local.Position.Timeline < Record.Timeline
            ? new CopyStep.Promote(Record.Timeline, Record.Rule)
            : new CopyStep.Commit(Record with { Timeline = Local.Position.Timeline + 1 });
    }

    /// <summary>The highest timeline that the record has given out, or that a copy of this database knows.</summary>
    private int UsedTimeline => _state.Reports.Where(each => each.Copy.System == Local.System)
        .Select(each => Math.Max(each.Copy.NewestTimeline, each.Copy.Position.Timeline)).Append(Record.Timeline).Max();

    private bool Resumes =>
        StandbyRules.MayResume(Record, input) && Record.Forced != input.Self && UsedTimeline == Local.Position.Timeline;

    /// <summary>A server that is down is frozen too, and one that resumes has nothing to replay.</summary>
    private CopyStep? Freeze() => Resumes ? null : StandbyRules.Freeze(Local);

    private bool IsProof(NodeSet copies) => Succession.Missing(_state, input.Nodes, copies).IsEmpty;

    private bool IsAhead(NodeId node) =>
        _state.ReportOf(node) is { Copy.Position: var end } && Local.Position.IsBehind(end);

    /// <summary>
    /// The manager chose before the copies had answered. They may show that this one cannot get the WAL that it needs,
    /// or that another has nothing left to replay.
    /// </summary>
    private bool IsAnotherBetter(NodeSet answered, NodeSet usable) => (IsProof(answered) && !IsProof(usable))
        || (Local is { IsReplaying: true, Upstream: null } && _state.ReportsOf(answered)
            .Any(each => each.Copy is { Data: CopyData.Whole, IsReplaying: false } && Succession.CanServe(each.Copy)));

    /// <summary>
    /// Whether an answer may save writes that no rule protects, or a rewind. A copy that is down has no keeper
    /// that would answer.
    /// </summary>
    private bool MayBeAhead(NodeId node) => Record.Forced == input.Self
        || (_state.ReportOf(node) is { Copy.Server: not ServerState.Down, Name: var name }
            && (Record.Rule.Awaited.Contains(name) || Record.Near.Contains(name)
                || (Record.Rule.IsAlone && Record.Primary == name)));

    private CopyStep CatchUp(NodeSet answered, bool isForced)
    {
        var isAdopted = Record.Primary is null || Record.IsForeign(Local);
        CopyReport[] others =
        [
            .. _state.ReportsOf(answered - input.Self)
                .Where(each => each.Copy.Data == CopyData.Whole && each.Copy.System == Local.System)
                .Where(each => isAdopted || each.Copy.Position.Timeline <= Record.Timeline)
                .OrderByDescending(each => each.Copy.Position.Rank),
        ];
        if (others is not [var best, ..] || !Local.Position.IsBehind(best.Copy.Position)
            || (isForced && Local.Obstacle != FollowObstacle.None))
            return Freeze() ?? new CopyStep.Commit(Win(others, isForced));
        // A copy that is ahead of all sources seems within reach only until this one is final.
        var source = Array.Find(others, each => each.Copy.IsSource && IsAhead(each.Node))?.Node;
        // Until it is frozen, a copy may only seem to be behind.
        if (Local.Upstream != source && StandbyRules.Freeze(Local) is { } freeze) return freeze;
        if (source is not { } node) return StandbyRules.Freeze(Local) ?? GiveUp(input);
        if (Local.CannotFollow(node)) return Record.Forced == input.Self ? new CopyStep.Wait() : GiveUp(input);
        return UpstreamRules.Follow(input, _state, node) ?? new CopyStep.Wait(IsUrgent: true);
    }

    /// <summary>It names holders at once, so that this node may be lost before any standby follows.</summary>
    private DatabaseRecord Win(CopyReport[] others, bool isForced)
    {
        var isAsync = input.Settings.Mode == ReplicationMode.Async;
        var awaited = others.Where(each => !input.NeverSync.Contains(each.Node)).Select(each => each.Name);
        var rule = isAsync ? SyncRule.Alone : SyncRule.Awaiting(awaited);
        var level = others.Where(each => each.Copy.Position == Local.Position).Select(each => each.Name).ToArray();
        IReadOnlyList<CopyName> complete = level.Length > 0 ? level[..1]
            : isForced || Record.Near.Count > 0 ? []
            : Record.Primary is { } former && former.Node != input.Self ? new[] { former }
            : Record.Holders;
        return (Record.Procedure?.Stage == DatabaseStage.Switching ? Record.In(DatabaseStage.Following) : Record) with
        {
            System = Local.System, Primary = input.Name, IsElecting = false, Forced = null, Rule = rule,
            Timeline = UsedTimeline + (Resumes ? 0 : isForced && Record.Primary is null ? UnknownTimelines : 1),
            ResumedAt = Resumes ? Local.Position.Lsn : 0,
            Holders = PrimaryRules.Widen(complete, rule, _state.Exists), Near = isAsync ? level : [],
            NewSystem = Local.Origin == CopyOrigin.Created && Local.System != Record.System
                ? Local.System
                : Record.NewSystem,
        };
    }
}
