using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Runs the steps of the single open <see cref="Procedure"/> (paper 4.7), as a series of rounds. The member that
/// accepted the procedure drives it; while that member is away, the lowest-numbered one does. A node of an earlier
/// release could not take over, so while one is in the cluster the procedure is kept only in memory.
/// </summary>
/// <remarks>
/// This folder runs the changes that take several steps. <c>ProcedureCalls</c> and <c>CancellationCalls</c> serve the
/// clients, and <c>ProcedureDriver</c> runs one <c>ProcedureRound</c> after another. <c>AdditionRound</c>,
/// <c>RemovalRound</c> and <c>RotationRound</c> have the steps for adding a node, removing one, and rotating the key.
/// </remarks>
internal sealed class ProcedureDriver(ProcedureTools tools)
{
    private static readonly FindingKind Stalled = new(
        "procedure-stalled", "has not finished 'ocf {command}'; {why}", "run it again: ocf {command}");

    internal static readonly FindingKind UnderWay = new(
        "procedure-under-way", "'ocf {command}' is under way; {remedy}",
        "wait for it, or give it up with 'ocf cluster cancel'")
    { Level = HealthLevel.Ok, Form = FindingForm.OfCluster };

    internal static readonly FindingKind Finishing = new(
        "procedure-finishing", "'ocf {command}' is under way, and can no longer be cancelled",
        "wait for it to finish; the status warns if it is stuck")
    { Level = HealthLevel.Ok, Form = FindingForm.OfCluster };

    /// <summary>
    /// A key rotation whose step waits this long for a node is marked as stalled, so that it blocks no other procedure.
    /// </summary>
    private static readonly TimeSpan MaxRotationStep = TimeSpan.FromSeconds(10);

    private readonly ChangeContext _context = tools.Context;
    private ProcedureRound? _round;

    // When this node began to drive the procedure. The timeout counts from then.
    private Instant? _since;

    // The revision that the current step began with, and when.
    private (ulong Revision, Instant Since) _step;

    // The log position at which the procedure's entry was last written.
    private ulong _position;
    private long _timer;
    private NodeSet _draining;

    /// <summary>The latest procedure; null before the first one of this generation.</summary>
    public Procedure? Last { get; private set; }

    /// <summary>Whether this node is writing the procedure to the log.</summary>
    public bool IsStoring { get; private set; }

    /// <summary>Whether a procedure is open, or a node is still reported as draining.</summary>
    public bool IsAtWork => Last is { IsOpen: true } || !_draining.IsEmpty;

    /// <summary>The node that the open procedure removes.</summary>
    public NodeId? Leaving => Last is { IsOpen: true, Goal: { Kind: ProcedureKind.RemoveNode } goal }
        ? _context.Configuration.FindNode(goal.Name)
        : null;

    /// <summary>The finding that a procedure driven by this node is overdue; else null.</summary>
    public Finding? Stall => Last is { State: ProcedureState.Stalled } last && Drives(last)
        ? Stalled.Of(
            last.Goal.Command,
            last.Remarks is [var first, ..] ? $"it was held up because {first.Why}" : "run it again to see why")
        : null;

    /// <summary>The finding that a procedure is under way; null if none is open.</summary>
    public Finding? Notice => Last is { IsOpen: true } last
        ? (CanCancel && _context.Level >= FeatureLevel.Cancellations ? UnderWay : Finishing).Of(last.Goal.Command)
        : null;

    /// <summary>Whether the open procedure has committed no revision yet, as far as this node knows.</summary>
    public bool CanCancel => tools.Follower.Newest == _context.Revision && Last?.Goal switch
    {
        { Kind: ProcedureKind.RemoveNode } => Leaving is not null,
        { Kind: ProcedureKind.AddNode } goal => _context.Configuration.FindNode(goal.Name) is null,
        { Kind: ProcedureKind.RotateKey } goal => tools.Follower.Running?.KeyFiles is [var key] && key == goal.OldKey,
        _ => false,
    };

    /// <summary>Creates a round for the procedure's kind.</summary>
    /// <param name="asked">This node's components if the round is only a check; else null.</param>
    public ProcedureRound RoundOf(Procedure procedure, Stack? asked, bool hasWaited = false) =>
        procedure.Goal.Kind switch
        {
            ProcedureKind.AddNode => new AdditionRound(tools, procedure, asked is not null),
            ProcedureKind.RemoveNode => new RemovalRound(tools, procedure, asked),
            ProcedureKind.RotateKey => new RotationRound(tools, procedure, asked is not null, hasWaited),
            _ => throw new InvariantViolation($"{procedure.Goal.Kind} has no steps"),
        };

    /// <summary>Replaces <see cref="Last"/>, unless the view changes or another member does so first.</summary>
    public void Store(Procedure next, Effects effects)
    {
        Invariant.That(!IsStoring);
        // Below this protocol level the procedure is kept only in memory.
        IsStoring = _context.Level >= FeatureLevel.Stages;
        var conditions = new List<StateCondition> { new(Procedure.Key, _position) };

        // Give up only if there is no newer revision, because an earlier round may have committed one unknown to this
        // node.
        if (next.State == ProcedureState.Refused || next is { IsCancelled: true, State: ProcedureState.Abandoned })
            conditions.Add(new(ConfigurationChanges.KeyOf(tools.Follower.Newest + 1), Revision: 0));
        var command = new StateCommand(conditions, [EntryText.WriteOf(Procedure.Key, next)]);
        if (IsStoring) effects.Raise(_context.InThisView(command, this));
        else SetLast(next);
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
            case ChangeTimer timer when timer.Id == _timer:
                OnTimer();
                break;
        }
    }

    private void OnTimer()
    {
        _timer = 0;
        // Discard a round that has ended, so that the next one begins.
        if (_round?.End is not null) _round = null;
    }

    /// <summary>
    /// Runs the current round if this node drives the procedure, and stores the new state that its result leads to.
    /// </summary>
    public void Advance(Instant now, Effects effects)
    {
        Drain(effects);
        if (Last is not { IsOpen: true } last || !_context.IsCurrent || !Drives(last)) return;
        if (_timer == 0)
        {
            _timer = _context.NextId();
            effects.After(_context.Configuration.Timing.Heartbeat, new ChangeTimer(_timer));
        }
        if (IsStoring) return;
        if (_since is null || _step.Revision != _context.Revision) _step = (_context.Revision, now);
        _since ??= now;
        var isOverdue = now - _since.Value >= last.Timeout;

        // Wait for the newest revision: an earlier round may have committed it, so the running file does not show the
        // next step.
        if (tools.Follower.Newest != _context.Revision && !IsLeavingNodeBack)
        {
            var why = tools.Follower.Obstacle ?? "a member has yet to apply a change";
            if (isOverdue) Enter(ProcedureState.Stalled, last, [new Objection(why)], effects);
            return;
        }

        if (last.IsCancelled && (CanCancel || tools.Follower.Running is null))
        {
            // A change that an earlier round has queued may yet be committed.
            if (CanCancel && tools.Changes.Count == 0)
                Enter(Failure, last, [new Objection("an administrator has cancelled it")], effects);
            return;
        }

        if (_round is null or { IsOutdated: true })
        {
            // A forced rotation waits for arbiters for a fifth of the timeout.
            var hasWaited = (now - _step.Since).Ticks > last.Timeout.Ticks / 5;
            _round = RoundOf(last, asked: null, hasWaited);
        }
        if (_round.End is not null) return;
        _round.Advance(effects);
        var isSlow = last.Goal.Kind == ProcedureKind.RotateKey && now - _step.Since >= MaxRotationStep;
        if (StateAfter(_round.End, isOverdue, isSlow) is { } state) Enter(state, last, _round.Remarks, effects);
    }

    /// <summary>
    /// Reports the node that is being removed as draining. This runs on every member, since any may be the coordinator.
    /// Unlike a leave, draining can be undone, for example when the node's peer dies
    /// (the-last-node-of-a-pair-stays-despite-its-removal).
    /// </summary>
    private void Drain(Effects effects)
    {
        if (!_context.IsCurrent || _context.Level < FeatureLevel.Stages) return;
        var nodes = Leaving is { } node && _context.CanSpare(node) ? NodeSet.Of(node) : NodeSet.Empty;
        if (nodes == _draining) return;
        _draining = nodes;
        effects.Raise(new NodesDraining(nodes));
    }

    private void OnEntriesChanged(ClusterEntriesChanged changed)
    {
        var entry = changed.Entries.LastOrDefault(each => each.Key == Procedure.Key);
        if ((entry == default && !changed.IsWhole) || entry.Revision == _position) return;
        _position = entry.Revision;
        SetLast(EntryText.Read<Procedure>(entry.Value));
    }

    /// <summary>
    /// Whether the node being removed has rejoined since the commit. The revision then waits until it leaves again.
    /// </summary>
    private bool IsLeavingNodeBack => Leaving is { } node && _context.Present.Contains(node);

    /// <summary>The state in which the procedure ends if it fails. A removal may have made its node leave.</summary>
    private ProcedureState Failure => Leaving is null ? ProcedureState.Refused : ProcedureState.Abandoned;

    /// <summary>Returns the state that the procedure enters after a round, or null to keep its state.</summary>
    private ProcedureState? StateAfter(RoundEnd? end, bool isOverdue, bool isSlow) => end switch
    {
        RoundEnd.Reached => ProcedureState.Done,
        RoundEnd.Refused when tools.Follower.Newest == _context.Revision => Failure,
        RoundEnd.Blocked when isOverdue => Failure,
        not null when isOverdue || isSlow => ProcedureState.Stalled,
        _ => null,
    };

    private void Enter(ProcedureState state, Procedure last, IEnumerable<Objection> remarks, Effects effects)
    {
        if (state == last.State) return;
        Objection[] first = [.. remarks.Take(Procedure.MaxRemarks)];
        Store(last with { State = state, Revision = _context.Revision, Remarks = first }, effects);
    }

    private bool Drives(Procedure procedure)
    {
        // The node being removed drives the procedure only if it is alone, and then only to give it up.
        var all = _context.View?.Nodes ?? NodeSet.Empty;
        var members = all.Count == 1 ? all : all.Where(node => node != Leaving);
        return members.Contains(_context.Self)
            && _context.Self == (members.Contains(procedure.Driver) ? procedure.Driver : members.Lowest);
    }

    private void SetLast(Procedure? next)
    {
        Last = next?.Generation == _context.GenerationNumber ? next : null;
        if (Last?.State != ProcedureState.Stalled) _since = null;
        _round = null;
    }
}
