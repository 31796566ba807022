using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Runs the steps of the single open <see cref="Procedure"/> (paper 4.7), as a series of rounds. The member that
/// accepted the procedure drives it; while that member is away, the lowest-numbered one does. The procedure is stored
/// in the replicated log, so that another member can take over. A node of an earlier release could not do that, so
/// while such a node is in the cluster, the procedure is kept only in memory.
/// </summary>
/// <remarks>
/// A procedure adds a node, removes a node, or rotates the key. Each of its steps may commit a revision of the cluster
/// file. A round is one attempt at the next step. A procedure is in one of these states:
/// <list type="bullet">
/// <item><c>Running</c>: open, and within its timeout.</item>
/// <item><c>Stalled</c>: open, but overdue. It continues, but another procedure may replace it.</item>
/// <item><c>Done</c>: it has reached its goal.</item>
/// <item><c>Refused</c>: it has failed, and has changed nothing.</item>
/// <item><c>Abandoned</c>: a removal was given up, and its node may have been drained or have left.</item>
/// </list>
/// <para>
/// This folder runs the procedures. <c>ProcedureRequestHandler</c> and <c>CancellationRequestHandler</c> serve the
/// clients, and <c>ProcedureDriver</c> runs one <c>ProcedureRound</c> after another. <c>NodeAdditionRound</c>,
/// <c>NodeRemovalRound</c> and <c>KeyRotationRound</c> have the steps of the three kinds of procedure.
/// </para>
/// </remarks>
internal sealed class ProcedureDriver(ProcedureDependencies dependencies)
{
    private static readonly FindingKind StalledFinding = new(
        "procedure-stalled", "has not finished 'ocf {command}'; {why}", "run it again: ocf {command}");

    internal static readonly FindingKind UnderWayFinding = new(
        "procedure-under-way", "'ocf {command}' is under way; {remedy}",
        "wait for it, or give it up with 'ocf cluster cancel'")
    { Level = HealthLevel.Ok, Form = FindingForm.OfCluster };

    internal static readonly FindingKind FinishingFinding = new(
        "procedure-finishing", "'ocf {command}' is under way, and can no longer be cancelled",
        "wait for it to finish; the status warns if it is stuck")
    { Level = HealthLevel.Ok, Form = FindingForm.OfCluster };

    private static readonly FindingKind VoteOwedFinding = new(
        "vote-missing-since-addition", "{peer} has no vote, because its addition was interrupted",
        "run: ocf node votes {peer} 1")
    { Level = HealthLevel.Ok, Form = FindingForm.OfCluster };

    /// <summary>
    /// A key rotation whose step waits this long for a node is marked as stalled, so that it blocks no other procedure.
    /// </summary>
    private static readonly TimeSpan MaxRotationStep = TimeSpan.FromSeconds(10);

    private readonly ChangeContext _context = dependencies.Context;

    // The current round. One that has ended stays here until the timer fires, which spaces out the rounds.
    private ProcedureRound? _round;

    // When this node began to drive the procedure. The timeout counts from then.
    private Instant? _drivingSince;

    // The revision that the current step began with, and when.
    private (ulong Revision, Instant Since) _currentStep;

    // The log position at which the procedure's entry was last written; zero if there is no entry.
    private ulong _entryLogPosition;

    // Zero while the timer is not running.
    private long _timerId;

    // The nodes that were last reported as draining, so that resources move off them.
    private NodeSet _drainingNodes;

    /// <summary>The latest procedure; null before the first one of this generation.</summary>
    public Procedure? LatestProcedure { get; private set; }

    /// <summary>Whether this node is writing the procedure to the log.</summary>
    public bool IsStoring { get; private set; }

    /// <summary>Whether a procedure is open, or a node is still reported as draining.</summary>
    public bool IsActive => LatestProcedure is { IsOpen: true } || !_drainingNodes.IsEmpty;

    /// <summary>The node that the open procedure removes.</summary>
    public NodeId? NodeBeingRemoved =>
        LatestProcedure is { IsOpen: true, Goal: { Kind: ProcedureKind.RemoveNode } goal }
            ? _context.Configuration.FindNode(goal.Name)
            : null;

    /// <summary>The finding that a procedure driven by this node is overdue; else null.</summary>
    public Finding? StallWarning =>
        LatestProcedure is { State: ProcedureState.Stalled } procedure && IsDriverOf(procedure)
            ? StalledFinding.Of(
                procedure.Goal.Command,
                procedure.Remarks is [var first, ..]
                    ? $"it was held up because {first.Why}"
                    : "run it again to see why")
            : null;

    /// <summary>The finding that a procedure is under way; null if none is open.</summary>
    public Finding? ProgressNotice
    {
        get
        {
            if (LatestProcedure is not { IsOpen: true } procedure) return null;
            var isCancellable = CanCancel && _context.Level >= FeatureLevel.Cancellations;
            var kind = isCancellable ? UnderWayFinding : FinishingFinding;
            return kind.Of(procedure.Goal.Command);
        }
    }

    /// <summary>The findings about present members that lack a vote which no procedure is going to give them.</summary>
    public IEnumerable<Finding> OwedVoteNotices =>
        from node in NodeAdditionRound.FindNodesOwedVote(_context.Configuration, LatestProcedure)
        let name = _context.Configuration.NameOf(node)
        let isBeingAdded = LatestProcedure is { IsOpen: true, DefersVote: true } && LatestProcedure.Goal.Name == name
        where _context.PresentNodes.Contains(node) && !isBeingAdded
        select VoteOwedFinding.About(name);

    /// <summary>Whether the open procedure has committed no revision yet, as far as this node knows.</summary>
    public bool CanCancel => RunsNewestRevision && LatestProcedure?.Goal switch
    {
        { Kind: ProcedureKind.RemoveNode } => NodeBeingRemoved is not null,
        { Kind: ProcedureKind.AddNode } goal => _context.Configuration.FindNode(goal.Name) is null,
        { Kind: ProcedureKind.RotateKey } goal =>
            dependencies.Follower.RunningFile?.KeyFiles is [var key] && key == goal.OldKey,
        _ => false,
    };

    private bool RunsNewestRevision => dependencies.Follower.NewestRevision == _context.Revision;

    /// <summary>Creates a round for the procedure's kind.</summary>
    /// <param name="componentsForCheck">
    /// This node's components if the round only checks whether the procedure could run; null for a real round.
    /// </param>
    /// <param name="procedure">The procedure whose next step the round attempts.</param>
    /// <param name="isArbiterWaitOver">Whether a forced key rotation stops waiting for the arbiters.</param>
    public ProcedureRound CreateRound(Procedure procedure, Stack? componentsForCheck, bool isArbiterWaitOver = false) =>
        procedure.Goal.Kind switch
        {
            ProcedureKind.AddNode => new NodeAdditionRound(dependencies, procedure, componentsForCheck is not null),
            ProcedureKind.RemoveNode => new NodeRemovalRound(dependencies, procedure, componentsForCheck),
            ProcedureKind.RotateKey =>
                new KeyRotationRound(dependencies, procedure, componentsForCheck is not null, isArbiterWaitOver),
            _ => throw new InvariantViolation($"{procedure.Goal.Kind} has no steps"),
        };

    /// <summary>
    /// Replaces <see cref="LatestProcedure"/>. The write fails if the view changes, or another member writes first.
    /// </summary>
    public void Store(Procedure next, Effects effects)
    {
        Invariant.That(!IsStoring);
        // Below this protocol level the procedure is kept only in memory.
        var isStoredInLog = _context.Level >= FeatureLevel.Stages;
        IsStoring = isStoredInLog;
        var conditions = new List<StateCondition> { new(Procedure.Key, _entryLogPosition) };

        // Refusing or cancelling promises that no revision was committed, but an earlier round may have committed one
        // that this node has not seen yet. So demand that the entry of the next revision does not exist (Revision: 0).
        var isCancellation = next is { IsCancelled: true, State: ProcedureState.Abandoned };
        if (next.State == ProcedureState.Refused || isCancellation)
            conditions.Add(new(ConfigurationChanges.KeyOf(dependencies.Follower.NewestRevision + 1), Revision: 0));
        var command = new StateCommand(conditions, [EntryCodec.CreateWriteAction(Procedure.Key, next)]);
        if (isStoredInLog) effects.Raise(_context.RestrictToCurrentView(command, this));
        else SetLatestProcedure(next);
    }

    public void Step(in Input input)
    {
        _round?.Handle(input.Event);
        switch (input.Event)
        {
            case ClusterEntriesChanged changed:
                OnEntriesChanged(changed);
                break;
            case ComponentCommandDone done when done.Purpose == this:
                IsStoring = false;
                break;
            case ChangeTimer timer when timer.Id == _timerId:
                OnTimer();
                break;
        }
    }

    private void OnTimer()
    {
        _timerId = 0;
        // Discard a round that has ended, so that the next one begins.
        if (_round?.Result is not null) _round = null;
    }

    /// <summary>
    /// Runs the current round if this node drives the procedure, and stores the new state that its result leads to.
    /// </summary>
    public void Advance(Instant now, Effects effects)
    {
        UpdateDrainingNodes(effects);
        ReportOwnCatchUp(effects);
        if (LatestProcedure is not { IsOpen: true } procedure || !_context.IsStateCurrent || !IsDriverOf(procedure))
            return;
        if (_timerId == 0)
        {
            _timerId = _context.NextId();
            effects.After(_context.Configuration.Timing.Heartbeat, new ChangeTimer(_timerId));
        }
        if (IsStoring) return;
        if (_drivingSince is null || _currentStep.Revision != _context.Revision)
            _currentStep = (_context.Revision, now);
        _drivingSince ??= now;
        var isOverdue = now - _drivingSince.Value >= procedure.Timeout;

        // Wait until this node runs the newest revision, because until then the running file does not show the next
        // step. Do not wait if the node being removed has rejoined: the revision cannot be applied until that node
        // leaves again, and only a round makes it leave.
        if (!RunsNewestRevision && !IsNodeBeingRemovedPresent)
        {
            var reason = dependencies.Follower.LagReason ?? "a member has yet to apply a change";
            if (isOverdue) EnterState(ProcedureState.Stalled, procedure, [new Objection(reason)], effects);
            return;
        }

        // A cancellation is honoured only while no revision is committed (CanCancel); otherwise the procedure goes on.
        // If the running file has not been read yet, CanCancel may be wrongly false, so wait without running a round.
        if (procedure.IsCancelled && (CanCancel || dependencies.Follower.RunningFile is null))
        {
            // A change that an earlier round has queued may yet be committed.
            if (CanCancel && dependencies.ChangeQueue.Count == 0)
                EnterState(FailureState, procedure, [new Objection("an administrator has cancelled it")], effects);
            return;
        }

        if (_round is null or { IsOutdated: true })
        {
            // A forced rotation waits for arbiters for a fifth of the timeout.
            var isArbiterWaitOver = (now - _currentStep.Since).Ticks > procedure.Timeout.Ticks / 5;
            _round = CreateRound(procedure, componentsForCheck: null, isArbiterWaitOver);
        }
        // A round that has ended waits for the timer to discard it.
        if (_round.Result is not null) return;
        _round.Advance(effects);
        var isRotationStepSlow =
            procedure.Goal.Kind == ProcedureKind.RotateKey && now - _currentStep.Since >= MaxRotationStep;
        if (GetStateAfterRound(_round.Result, isOverdue, isRotationStepSlow) is { } state)
            EnterState(state, procedure, _round.Remarks, effects);
    }

    /// <summary>
    /// Reports the node that is being removed as draining. This runs on every member, since any may be the coordinator.
    /// Unlike a leave, draining can be undone, for example when the node's peer dies
    /// (scenario `the-last-node-of-a-pair-stays-despite-its-removal`).
    /// </summary>
    private void UpdateDrainingNodes(Effects effects)
    {
        if (!_context.IsStateCurrent || _context.Level < FeatureLevel.Stages) return;
        var nodes =
            NodeBeingRemoved is { } node && _context.KeepsQuorumWithout(node) ? NodeSet.Of(node) : NodeSet.Empty;
        if (nodes == _drainingNodes) return;
        _drainingNodes = nodes;
        effects.Raise(new NodesDraining(nodes));
    }

    /// <summary>Reports that this node has caught up, if the open procedure has deferred its vote.</summary>
    private void ReportOwnCatchUp(Effects effects)
    {
        if (LatestProcedure is not { IsOpen: true, DefersVote: true, HasCaughtUp: false } procedure) return;
        if (procedure.Goal.Node?.Id == _context.Self && _context.IsStateCurrent && !IsStoring)
            Store(procedure with { HasCaughtUp = true }, effects);
    }

    private void OnEntriesChanged(ClusterEntriesChanged changed)
    {
        var entry = changed.Entries.LastOrDefault(each => each.Key == Procedure.Key);
        // A complete list (IsWhole) without the entry means that there is no procedure. A partial one says nothing.
        var isUnaffected = entry == default && !changed.IsWhole;
        if (isUnaffected || entry.Revision == _entryLogPosition) return;
        _entryLogPosition = entry.Revision;
        SetLatestProcedure(EntryCodec.Read<Procedure>(entry.Value));
    }

    /// <summary>
    /// Whether the node being removed is in the cluster, for example because it rejoined after its removal committed.
    /// </summary>
    private bool IsNodeBeingRemovedPresent => NodeBeingRemoved is { } node && _context.PresentNodes.Contains(node);

    /// <summary>
    /// The state in which the procedure ends if it fails. <c>Refused</c> promises that nothing has changed. A removal
    /// cannot promise that, because its node may have been drained or have left.
    /// </summary>
    private ProcedureState FailureState => NodeBeingRemoved is null ? ProcedureState.Refused : ProcedureState.Abandoned;

    /// <summary>
    /// Returns the state that the procedure enters after a round, or null to keep its state.
    /// <paramref name="roundResult"/> is null while the round is still running.
    /// </summary>
    private ProcedureState? GetStateAfterRound(RoundResult? roundResult, bool isOverdue, bool isRotationStepSlow) =>
        roundResult switch
        {
            RoundResult.Reached => ProcedureState.Done,
            RoundResult.Refused when RunsNewestRevision => FailureState,
            RoundResult.Blocked when isOverdue => FailureState,
            not null when isOverdue || isRotationStepSlow => ProcedureState.Stalled,
            _ => null,
        };

    private void EnterState(ProcedureState state, Procedure procedure, IEnumerable<Objection> remarks, Effects effects)
    {
        if (state == procedure.State) return;
        Objection[] keptRemarks = [.. remarks.Take(Procedure.MaxRemarks)];
        Store(procedure with { State = state, Revision = _context.Revision, Remarks = keptRemarks }, effects);
    }

    /// <summary>Whether this node drives the procedure in the current view.</summary>
    private bool IsDriverOf(Procedure procedure)
    {
        // The node being removed drives the procedure only if it is alone, and then only to give it up.
        var viewMembers = _context.View?.Nodes ?? NodeSet.Empty;
        var candidates = viewMembers.Count == 1 ? viewMembers : viewMembers.Where(node => node != NodeBeingRemoved);
        if (!candidates.Contains(_context.Self)) return false;
        var driver = candidates.Contains(procedure.Driver) ? procedure.Driver : candidates.Lowest;
        return driver == _context.Self;
    }

    private void SetLatestProcedure(Procedure? next)
    {
        // A recovery or restore ends the procedures of earlier generations.
        LatestProcedure = next?.Generation == _context.GenerationNumber ? next : null;
        // A stalled procedure keeps its start time, so that it stays overdue.
        if (LatestProcedure?.State != ProcedureState.Stalled) _drivingSince = null;
        _round = null;
    }
}
