using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides the steps of a database copy that the manager is promoting (paper 4.4.5). The manager's information may be
/// outdated, so the copy holds an election first. The keeper, the process that manages the copy, executes the steps.
/// </summary>
/// <remarks>
/// <para>
/// One promotion is an "attempt", and <c>input.Age</c> is the time since it began. It has these steps:
/// (1) The candidate opens an election by a commit to the replicated database record.
/// (2) The other copies "freeze": they stop receiving WAL. Each then "answers" by reporting its final position.
/// (3) The candidate waits for a "proof": answers from copies that together have every acknowledged write.
/// (4) It fetches the WAL that it lacks from those copies.
/// (5) It commits a record that names it as the primary, and only then promotes its server.
/// </para>
/// <para>
/// An operator may force a node (<c>Record.Forced</c>), which can then win without a proof. A copy is "foreign" if its
/// system identifier (<c>System</c>) is not that of the cluster's database. A primary that was stopped cleanly may
/// "resume": it starts as the primary again on its old timeline, instead of being promoted to a new one.
/// </para>
/// </remarks>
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

    /// <summary>The nodes that can take part in the election: this one, and the members that may hold a copy.</summary>
    private NodeSet MemberCopies => (input.Nodes & input.Members) + input.Self;

    /// <summary>
    /// Declines the promotion, but waits first if the attempt is younger than <see cref="MinAttemptDuration"/>.
    /// </summary>
    public static CopyStep GiveUp(CopyInput input) =>
        input.Age < MinAttemptDuration ? new CopyStep.Wait() : new CopyStep.Decline();

    /// <summary>Returns the candidate's next step. The keeper calls this again after each step.</summary>
    public CopyStep Decide()
    {
        // If the record names this attempt and its election is closed, this copy has committed its win.
        var isOwnElection = Record.Attempt == input.Attempt;
        if (isOwnElection && !Record.IsElecting) return BecomePrimary();

        // Give up if the copies on the members cannot elect this one, unless an operator has forced it.
        var cannotWin =
            Record.Forced != input.Self && (Record.IsForeign(Local) || !HaveEveryAcknowledgedWrite(MemberCopies));
        // The manager cannot run another action on this database instance during an attempt, so the attempt must end.
        var isOverdue = input.IsElectionStalled || input.Age >= input.PromotionTimeout - PromotionMargin;
        var isBlockedByProcedure = Record.Procedure is { HoldsElections: true };
        if (cannotWin || isOverdue || isBlockedByProcedure) return GiveUp(input);
        if (isOwnElection) return EvaluateAnswers();

        // Open the election.
        return new CopyStep.Commit(Record with { Attempt = input.Attempt, Term = Record.Term + 1, IsElecting = true });
    }

    /// <summary>Returns the next step while this attempt's election is open.</summary>
    private CopyStep EvaluateAnswers()
    {
        var isChosenByOperator = Record.Forced == input.Self;

        // This copy counts as having answered, because it is frozen before it wins.
        var answered = MemberCopies.Where(_state.HasAnswered) + input.Self;

        // After the timeout, a forced candidate that is not streaming gives up on the WAL of copies that are ahead.
        var ignoresCopiesAhead = isChosenByOperator && input.Age >= ForcedTimeout && !Local.IsStreaming;
        if (ignoresCopiesAhead) answered -= answered.Where(IsAhead);

        // Only the copies whose WAL this one has, or can fetch, count towards its proof.
        var fetchableCopies = Succession.FindNodesWithFetchableWal(_state, answered, input.Self);
        // True only if the operator has forced this node and it could not win otherwise.
        var needsForce = Succession.WinsOnlyByForce(_state, input.Nodes, answered, input.Self);
        if (input.Age >= AnswerTimeout && !isChosenByOperator && HasBetterCandidate(answered, fetchableCopies))
            return GiveUp(input);

        // Wait for more answers. Even a forced candidate waits a while if running copies could complete a proof.
        var mayStillGetProof =
            input.Age < ForcedTimeout
                && HaveEveryAcknowledgedWrite(answered | MemberCopies.Where(_state.IsServerRunning));
        var awaitsProof = !HaveEveryAcknowledgedWrite(fetchableCopies) && (!needsForce || mayStillGetProof);
        if (awaitsProof || AwaitsOptionalAnswer(input.Age, fetchableCopies))
            return FreezeUnlessResuming() ?? new CopyStep.Wait();

        // Only an operator can choose among several databases, or accept a timeline that the record has not assigned.
        if (!needsForce && Succession.IsAmbiguous(_state, answered)) return GiveUp(input);
        var hasUsableData = Local.Data == CopyData.Whole;
        if (hasUsableData) return CatchUp(fetchableCopies, needsForce);

        // This copy has no usable data. It may create the database only if no copy that answered has any.
        var areAllEmpty = _state.ReportsOf(answered).All(each => each.Copy.Data == CopyData.None);
        if (!areAllEmpty) return GiveUp(input);
        return StandbyRules.NextFreezeStep(Local) ?? new CopyStep.Create();
    }

    /// <summary>Whether to wait a little for a copy that the proof does not need, but that may have more WAL.</summary>
    private bool AwaitsOptionalAnswer(TimeSpan age, NodeSet fetchableCopies) =>
        age < AnswerTimeout && !(MemberCopies - fetchableCopies).Where(MayBeAhead).IsEmpty;

    /// <summary>Returns the next step after this copy has won the election: it resumes, or is promoted.</summary>
    private CopyStep BecomePrimary()
    {
        // Resume only if the server is still stopped at exactly the position that the winning record names.
        if (Local is { CanResume: true, Server: ServerState.Down }
            && Local.Position == new WalPosition(Record.Timeline, Record.ResumedAt))
            return new CopyStep.Resume(Record.Rule);

        // The copy may no longer be frozen. While its winning commit was in progress, it may have begun to fetch WAL
        // because of a late answer, or its server may have been killed.
        if (StandbyRules.NextFreezeStep(Local) is { } freeze) return freeze;

        // If the copy was going to resume, the record has assigned it no new timeline. It must then commit one first.
        var hasNewTimeline = Local.Position.Timeline < Record.Timeline;
        return hasNewTimeline
            ? new CopyStep.Promote(Record.Timeline, Record.Rule)
            : new CopyStep.Commit(Record with { Timeline = Local.Position.Timeline + 1 });
    }

    /// <summary>The highest timeline that the record has assigned, or that a copy of this database knows.</summary>
    private int HighestUsedTimeline => _state.Reports.Where(each => each.Copy.System == Local.System)
        .Select(each => Math.Max(each.Copy.NewestTimeline, each.Copy.Position.Timeline)).Append(Record.Timeline).Max();

    /// <summary>Whether this copy, which was stopped cleanly as the primary, continues its timeline.</summary>
    private bool WillResume =>
        StandbyRules.MayResume(Record, input) && Record.Forced != input.Self
            && HighestUsedTimeline == Local.Position.Timeline;

    /// <summary>
    /// Returns the next step that freezes this copy, or null if it will resume: a stopped server is already frozen, and
    /// one that resumes has nothing to replay.
    /// </summary>
    private CopyStep? FreezeUnlessResuming() => WillResume ? null : StandbyRules.NextFreezeStep(Local);

    private bool HaveEveryAcknowledgedWrite(NodeSet copies) =>
        Succession.FindMissingNodes(_state, input.Nodes, copies).IsEmpty;

    private bool IsAhead(NodeId node) =>
        _state.ReportOf(node) is { Copy.Position: var end } && Local.Position.IsBehind(end);

    /// <summary>
    /// Whether another copy should be promoted instead. The manager chose before the copies had answered, and the
    /// answers may show that this copy cannot get the WAL that it needs, or that another has nothing left to replay.
    /// </summary>
    private bool HasBetterCandidate(NodeSet answered, NodeSet fetchableCopies)
    {
        // A copy that the proof needs is ahead of this one, and cannot send its WAL.
        if (HaveEveryAcknowledgedWrite(answered) && !HaveEveryAcknowledgedWrite(fetchableCopies)) return true;

        // This copy is still replaying its own WAL, and another one could serve at once.
        var isOnlyReplaying = Local is { IsReplaying: true, Upstream: null };
        return isOnlyReplaying && _state.ReportsOf(answered)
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

        // Likely to be ahead are the synchronous standbys, the asynchronous ones within the allowed lag (Near), and a
        // last primary that acknowledged writes without any standby.
        if (Record.Rule.Awaited.Contains(name) || Record.Near.Contains(name)) return true;
        return Record.Rule.IsAlone && Record.Primary == name;
    }

    /// <summary>
    /// Fetches missing WAL from the furthest copy that answered, and commits the win once none is ahead.
    /// </summary>
    private CopyStep CatchUp(NodeSet fetchableCopies, bool needsForce)
    {
        // The sources are the other copies of this database, furthest first. A copy on a timeline that the record has
        // not assigned is left out. That test is skipped if the cluster is adopting a database of which it has no
        // record yet.
        var isAdoptingDatabase = Record.Primary is null || Record.IsForeign(Local);
        CopyReport[] sources =
        [
            .. _state.ReportsOf(fetchableCopies - input.Self)
                .Where(each => each.Copy.Data == CopyData.Whole && each.Copy.System == Local.System)
                .Where(each => isAdoptingDatabase || each.Copy.Position.Timeline <= Record.Timeline)
                .OrderByDescending(each => each.Copy.Position.Rank),
        ];
        var isBehind = sources is [var furthest, ..] && Local.Position.IsBehind(furthest.Copy.Position);

        // A forced candidate that cannot follow a source wins with the WAL that it has.
        var skipsCatchUp = needsForce && Local.Obstacle != FollowObstacle.None;
        if (!isBehind || skipsCatchUp)
            return FreezeUnlessResuming() ?? new CopyStep.Commit(BuildWinningRecord(sources, needsForce));

        // Choose the furthest copy that is ahead and accepts sessions (IsSource). There may be none, because until this
        // copy is frozen, fetchableCopies can include a copy that cannot send its WAL.
        var source = Array.Find(sources, each => each.Copy.IsSource && IsAhead(each.Node))?.Node;

        // Freeze before following a new source, or giving up. Until then, this copy's position may be too low, so that
        // it only seems to be behind.
        if (Local.Upstream != source && StandbyRules.NextFreezeStep(Local) is { } freeze) return freeze;
        if (source is not { } node) return StandbyRules.NextFreezeStep(Local) ?? GiveUp(input);

        // If the source cannot be followed, a forced candidate waits until the timeout in EvaluateAnswers drops it.
        if (Local.CannotFollow(node)) return Record.Forced == input.Self ? new CopyStep.Wait() : GiveUp(input);
        return UpstreamRules.ChooseFollowStep(input, _state, node) ?? new CopyStep.Wait(IsUrgent: true);
    }

    /// <summary>
    /// Returns the record that makes this copy the primary. It lists the holders (the copies that together have every
    /// acknowledged write) at once, so that a failover is possible even if this node is lost before any standby follows
    /// it.
    /// </summary>
    private DatabaseRecord BuildWinningRecord(CopyReport[] otherCopies, bool needsForce)
    {
        var isAsync = input.Settings.Mode == ReplicationMode.Async;
        var awaited = otherCopies.Where(each => !input.NeverSyncNodes.Contains(each.Node)).Select(each => each.Name);
        var rule = isAsync ? SyncRule.Alone : SyncRule.Awaiting(awaited);
        var copiesAtSamePosition =
            otherCopies.Where(each => each.Copy.Position == Local.Position).Select(each => each.Name).ToArray();
        var completeCopies = FindCompleteCopies(copiesAtSamePosition, needsForce);

        // A restart procedure that was switching the primary is done with that stage.
        var record =
            Record.Procedure?.Stage == DatabaseStage.Switching ? Record.WithStage(DatabaseStage.Following) : Record;
        // A forced promotion without a record (no primary is known) skips timelines that absent nodes may have used.
        var timelineStep = needsForce && Record.Primary is null ? TimelinesSkippedWithoutRecord : 1;
        var isNewlyCreated = Local.Origin == CopyOrigin.Created && Local.System != Record.System;
        return record with
        {
            System = Local.System, Primary = input.Name, IsElecting = false, Forced = null, Rule = rule,
            Timeline = HighestUsedTimeline + (WillResume ? 0 : timelineStep),
            ResumedAt = WillResume ? Local.Position.Lsn : 0,
            Holders = PrimaryRules.ExtendHolders(completeCopies, rule, _state.HasCopy),
            // Near lists the asynchronous standbys that are within the allowed lag.
            Near = isAsync ? copiesAtSamePosition : [],
            // A new database must not write to the WAL archive until its primary has checked whose archive that is.
            NewSystem = isNewlyCreated ? Local.System : Record.NewSystem,
        };
    }

    /// <summary>Returns other copies that together have every acknowledged write; none if that is unknown.</summary>
    private IReadOnlyList<CopyName> FindCompleteCopies(CopyName[] copiesAtSamePosition, bool needsForce)
    {
        // One copy at the same position has every write.
        if (copiesAtSamePosition.Length > 0) return copiesAtSamePosition[..1];

        // No other copy is known to have them after a forced failover, or an asynchronous one (Near is not empty).
        if (needsForce || Record.Near.Count > 0) return [];

        // Otherwise the previous primary has every write. If this node was the previous primary, the holders have them.
        if (Record.Primary is { } previous && previous.Node != input.Self) return new[] { previous };
        return Record.Holders;
    }
}
