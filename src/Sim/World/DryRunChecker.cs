using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Checks invariant L9 (true-dry-run): in a quiet cluster, a command does what its dry run predicted. The dry run is
/// read from the coordinator between two events, so it does not affect the run.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>A cluster is quiet if nothing has disturbed it recently. A disturbance is a fault, a failure, an edit or
/// another request. When a command is sent to a quiet cluster, its dry run is stored as a "comparison".</item>
/// <item>If the command ends no daemon, the actual state is compared with the prediction when the answer comes.</item>
/// <item>Otherwise the state is compared after each change, until the result has stayed the same for
/// <see cref="PersistenceTicks"/>.</item>
/// <item>If an instance stops that the dry run left untouched, the comparison ends at once with a difference.</item>
/// <item>A disturbance before the verdict cancels the comparison.</item>
/// </list>
/// </remarks>
internal sealed class DryRunChecker(World world) : IChecker
{
    /// <summary>How long the cluster must have been undisturbed before a command.</summary>
    private static readonly long QuietPeriodTicks = TimeSpan.FromSeconds(3).Ticks;

    /// <summary>
    /// How long a difference must persist to count. When a command makes a node leave, no answer says when all of its
    /// effects are over.
    /// </summary>
    private static readonly long PersistenceTicks = TimeSpan.FromSeconds(45).Ticks;

    // The comparison in progress; null if there is none.
    private Comparison? _comparison;
    private NodeSet _nodesWaitingForClients;

    // When a node that had refused resources was last admitted; null for never.
    private long? _lastAdmissionAt;

    // The last two instants with a disturbance, and the number of disturbances at the last one.
    private long _lastDisturbanceAt;
    private long _previousDisturbanceAt;
    private int _disturbancesAtLastInstant;

    // When a copy of a database last began to stream.
    private long _lastStreamBegunAt;

    // The first violation; null if there is none.
    private string? _violation;

    /// <summary>The kinds of change after which this checker runs: all but the events that components raise.</summary>
    public Aspect Judges => Aspect.All & ~Aspect.Raised;

    /// <summary>Whether a prediction has really been compared with the actual state in this run.</summary>
    public bool IsExercised { get; private set; }

    private long Now => world.Simulation.Now;

    private AdmissionTracker Admissions => field ??= new AdmissionTracker(world.Facts);

    private SimNode? Coordinator =>
        world.Nodes.FirstOrDefault(node => FindPlanningManager(node) is { IsCoordinator: true });

    /// <summary>Whether the cluster is quiet enough to compare a command that is being sent with its dry run.</summary>
    public bool IsClusterQuiet()
    {
        // Sending the command is itself a disturbance. If it is the only one at this instant, use the one before it.
        var isLastDisturbanceTheCommand = _lastDisturbanceAt == Now && _disturbancesAtLastInstant == 1;
        var quietSince = isLastDisturbanceTheCommand ? _previousDisturbanceAt : _lastDisturbanceAt;
        quietSince = Math.Max(quietSince, _lastStreamBegunAt);
        // The coordinator acts on a device's answer a little later
        // (scenario a-dry-run-cannot-know-what-follows-a-fencing).
        if (world.Truth.Fencing.Entries is [.., var lastFencing]) quietSince = Math.Max(quietSince, lastFencing.Time);
        if (Now - quietSince < QuietPeriodTicks || Coordinator is not { } coordinator) return false;
        // The coordinator must be stable, and hold no command that will expire. Its situation is the snapshot of the
        // cluster from which it plans.
        if (FindPlanningManager(coordinator)
            is not { IsStable: true, Decisions.Lifetimes: [], Overview.CurrentSituation: { } situation }) return false;
        var isAnyNodeLeaving = !(situation.Leaving | _nodesWaitingForClients).IsEmpty;
        if (isAnyNodeLeaving || MayMoveByTimer(situation)) return false;
        // A member gets no resources while a request to fence it is open, and no dry run knows when that ends.
        var areFenceDevicesIdle = Enumerable.Range(0, world.FenceDevices.Count)
            .All(i => world.FenceDevices[i] is { IsHealthy: true, IsBusy: false });
        return areFenceDevicesIdle && world.Nodes.All(node => IsNodeSettled(node, situation));
    }

    /// <summary>
    /// Makes the dry run of a command, and starts a comparison if the cluster is quiet. The dry run is made in every
    /// state, to check that it never throws.
    /// </summary>
    public void OnCommandSent(SentCommand sent, bool isQuiet)
    {
        if (Coordinator is not { Stack: { } stack } coordinator) return;
        var command = sent.Command;
        var node = world.Configuration.NameOf(sent.Command.Node);
        var request = new PreviewCommand(command.Action, node, command.Subject ?? "")
        {
            Host = new HostFacts(stack, coordinator.Date, MachineFacts.Simulated),
        };
        // The first part of the answer carries the outcome and any objection.
        var answerParts = request.Answer(stack.Context.Configuration).Cast<Previewed>().ToArray();

        // Despite its name, IsMove is false for a forced move, which the cluster carries out over any objection.
        var isForcedMove = command is { Action: OperatorAction.Move, IsMove: false };
        if (isForcedMove) answerParts[0] = answerParts[0] with { Objection = "" };
        if (!isQuiet || answerParts[0].Outcome != OperatorOutcome.Done) return;
        var predicted = new PredictedState(world, answerParts);
        var fingerprint = ComputeInputFingerprint(predicted, coordinator);
        _comparison = new Comparison(sent, Now, predicted, coordinator, fingerprint) { ChangedAt = Now };
    }

    /// <summary>Compares the command's answer with the prediction.</summary>
    public void OnAnswered(SentCommand sent)
    {
        if (_comparison is not { } comparison || !ReferenceEquals(comparison.Sent, sent)) return;
        if (sent.Outcome == OperatorOutcome.Unknown)
        {
            // Nobody knows whether the command was carried out, so there is nothing to compare.
            _comparison = null;
            return;
        }

        var wasRefused = sent.Outcome == OperatorOutcome.Refused;
        if (wasRefused != comparison.Predicted.IsRefused)
        {
            Conclude(comparison, comparison.Predicted.IsRefused ? "it is accepted" : "it is refused");
            return;
        }

        // A command that ends a daemon has effects after its answer. The state is then compared after each change.
        var endsNoDaemon = comparison.Predicted.EndingNodes.IsEmpty;
        if (endsNoDaemon) Conclude(comparison, comparison.Predicted.DescribeDifference());
    }

    /// <summary>Ends the comparison with a difference if the dry run did not predict this stop.</summary>
    public void OnStop(int resource, NodeId node)
    {
        ConcludeIfResultPersisted();
        if (_comparison is not { } comparison || !comparison.Predicted.IsUntouched(resource, node)) return;
        var difference = $"{world.Configuration.Resources[resource].Id} stops on {world.Configuration.NameOf(node)}";
        if (!comparison.Predicted.TryDeferStop(resource, difference)) Conclude(comparison, difference);
    }

    /// <summary>
    /// Tracks the nodes that wait for their clients before leaving. Such a leave is a command in progress, although the
    /// coordinator does not know of it yet (see the scenario a-leave-that-waits-for-clients-outlasts-a-later-command).
    /// </summary>
    public void OnLeave(NodeId node, bool isWaitingForClients) =>
        _nodesWaitingForClients = isWaitingForClients ? _nodesWaitingForClients + node : _nodesWaitingForClients - node;

    public void OnDaemonChanged(NodeId node, bool isRunning)
    {
        _nodesWaitingForClients -= node;
        // During a comparison, the end of a daemon and a predicted restart are not disturbances: they may be effects of
        // the command.
        var mayBeEffectOfCommand =
            _comparison is not null && (!isRunning || _comparison.Predicted.RestartingNodes.Contains(node));
        if (!mayBeEffectOfCommand) OnDisturbed();
    }

    public void OnAdmissionChanged(NodeId node, AdmissionChanged verdict)
    {
        ConcludeIfResultPersisted();
        var hasEndedRefusal = Admissions.Record(node, verdict);
        if (hasEndedRefusal) _lastAdmissionAt = Now;
    }

    /// <summary>
    /// Notes that a copy of a database has begun to stream. The coordinator learns only later that the copy may be
    /// promoted (scenario <c>a-dry-run-cannot-know-a-standby-that-has-just-caught-up</c>). A command may have that
    /// effect itself, so a comparison in progress goes on.
    /// </summary>
    public void OnStreamBegun() => _lastStreamBegunAt = Now;

    public void OnReplayReported(int database, NodeId node) => _comparison?.Predicted.OnReplayReported(database, node);

    /// <summary>Records a disturbance, which cancels a comparison that has not yet settled.</summary>
    public void OnDisturbed()
    {
        ConcludeIfResultPersisted();
        if (_lastDisturbanceAt != Now)
        {
            _previousDisturbanceAt = _lastDisturbanceAt;
            _lastDisturbanceAt = Now;
            _disturbancesAtLastInstant = 0;
        }
        _comparison = null;
        _disturbancesAtLastInstant++;
    }

    /// <summary>
    /// Called after each change. Updates the difference between the actual state and the prediction, if the command has
    /// been answered. Returns the first violation, or null.
    /// </summary>
    public string? Look()
    {
        Admissions.Update();
        ConcludeIfResultPersisted();
        if (_comparison is not { Sent.IsFinished: true } comparison) return _violation;
        // While an agent acts, the state is in transit: nothing is compared, and the wait for a lasting result
        // restarts.
        var isBusy = world.Nodes.Any(node => node.Agents.IsRunningNonMonitorAction);
        var difference = isBusy ? null : comparison.Predicted.DescribeDifference();
        if (isBusy || difference != comparison.Difference)
        {
            comparison.Difference = difference;
            comparison.ChangedAt = Now;
        }
        IsExercised |= !isBusy && difference is null;
        return _violation;
    }

    /// <summary>
    /// Returns what the cluster must still do to match the dry run, or else the first violation, or null.
    /// </summary>
    public string? Missing()
    {
        ConcludeIfResultPersisted();
        return _comparison is { Difference: { } difference } ? Describe(_comparison, difference) : _violation;
    }

    private static IPlanningManager? FindPlanningManager(SimNode node) =>
        node.HasManager ? node.Stack?.Of<IManager>() as ResourceManager : null;

    /// <summary>
    /// Whether resources may move by themselves: a rule depends on the date, a node is avoided for a while because it
    /// was fenced often (<c>Unsteady</c>), or a failure will expire.
    /// </summary>
    /// <remarks><c>Situation.Date</c> is zero unless a rule depends on the date.</remarks>
    private static bool MayMoveByTimer(Situation situation) => situation.Date != 0 || !situation.Unsteady.IsEmpty
        || situation.Configuration.Resources.Any(
            each => each.FailureTimeout > TimeSpan.Zero && !situation.Table.FailedOn(each.Index).IsEmpty);

    /// <summary>
    /// Whether the node is either a healthy member whose state the coordinator knows, or down and not about to return.
    /// </summary>
    private bool IsNodeSettled(SimNode node, Situation situation) => node.IsRunning
        ? situation.Members.Contains(node.Id) && IsHealthy(node) && IsStateKnownToCoordinator(node, situation)
        : !situation.Members.Contains(node.Id) && !node.IsBooting;

    private bool IsHealthy(SimNode node) =>
        node is { IsHealthy: true, IsImpaired: false, Agents.IsRunningNonMonitorAction: false }
        && world.Truth.Machines[node.Id.Index] is { IsDiskHealthy: true, LinksHealthySince: not null }
        && world.Truth.Beliefs.IsQuorate(node.Id) && world.FenceDevices.HasStorage(node.Id)
        && !world.FenceDevices.HasPendingPill(node);

    /// <summary>
    /// Whether the coordinator knows the node's actual state: no agent is broken there, and no failure awaits a
    /// monitor.
    /// </summary>
    private bool IsStateKnownToCoordinator(SimNode node, Situation situation) =>
        world.Configuration.Resources.All(each =>
            !IsBroken(node, each.Index) && world.Truth.Promotion(each.Index).UnnoticedChangeOn.IsEmpty
            && !IsCatchingUp(each.Index)
            && world.Truth.IsPresent(each.Index, node.Id) == IsBelievedRunning(situation, each.Id, node.Id));

    private static bool IsBelievedRunning(Situation situation, string resourceId, NodeId node)
    {
        if (situation.Orphans.Any(each => each.Id == resourceId && each.Node == node && each.Status.State.IsRunning()))
            return true;
        var index =
            situation.Configuration.FindResource(ResourceAliases.FindCurrentId(situation.Configuration, resourceId));
        return index >= 0 && situation.Table[node, index].State.IsRunning();
    }

    private bool IsBroken(SimNode node, int resource) => node.Agents.Faults.IsBroken(resource)
        || world.Truth.Replication(resource)?.Servers[node.Id.Index] is { IsBroken: true } or { HasChangedData: true };

    /// <summary>
    /// Whether a copy of the database is catching up, and so may become eligible for promotion by itself. That is so if
    /// there is a primary, and some other active copy does not stream from it yet.
    /// </summary>
    private bool IsCatchingUp(int resource) => world.Truth.Replication(resource) is { } replication
        && world.Truth.Promotion(resource).ActiveOn is { IsEmpty: false } primary
        && !(replication.Streaming | primary).Contains(world.Truth.Resource(resource).ActiveOn);

    /// <summary>
    /// Returns a fingerprint of the planning inputs that may change without an operator's command: the revision of the
    /// cluster file, the attributes and the tickets. If it changes during a comparison, the prediction is out of date.
    /// It is read from a node that the command leaves running. The coordinator is preferred, because it answers before
    /// the others know of a change (scenario <c>a-dry-run-cannot-know-the-score-of-a-new-instance</c>).
    /// </summary>
    private string ComputeInputFingerprint(PredictedState predicted, SimNode coordinator)
    {
        var source = world.Nodes.Prepend(coordinator)
            .FirstOrDefault(node => node.IsRunning && !predicted.EndingNodes.Contains(node.Id));
        if (source?.Stack is not { } stack) return "";
        var endingNodeNames = predicted.EndingNodes.Select(world.Configuration.NameOf);
        var attributes = stack.Of<IAttributes>().All.Changes
            .Where(
                each => !endingNodeNames.Contains(each.Name.Owner) && each.Name.Scope != AttributeName.DatabaseScope);
        var tickets = string.Join(' ', stack.StatusOf("tickets")?.Values ?? []);
        return $"{stack.Context.Configuration.Agreed.Number} {string.Join(' ', attributes)} {tickets}";
    }

    /// <summary>Ends the comparison if its result has not changed for <see cref="PersistenceTicks"/>.</summary>
    private void ConcludeIfResultPersisted()
    {
        if (_comparison is { Sent.IsFinished: true } comparison && Now - comparison.ChangedAt >= PersistenceTicks)
            Conclude(comparison, comparison.Difference);
    }

    /// <summary>Ends the comparison. A difference is a violation, unless it is excused.</summary>
    private void Conclude(Comparison comparison, string? difference)
    {
        _comparison = null;
        if (difference is not null && IsDifferenceExcused(comparison)) return;
        IsExercised = true;
        if (difference is null) return;
        _violation ??= Describe(comparison, difference);
        // Mark a change, so that the checkers run again and the violation is reported.
        world.Truth.ChangedAspects |= Aspect.Operators;
    }

    /// <summary>Whether the command has expired, the inputs have changed, or a node was admitted meanwhile.</summary>
    private bool IsDifferenceExcused(Comparison comparison)
    {
        var command = comparison.Sent.Command;
        if (world.Truth.Lifetimes.MayHaveExpired(command.Resource, command.Until)) return true;
        var fingerprint = ComputeInputFingerprint(comparison.Predicted, comparison.Coordinator);
        if (fingerprint != comparison.InputFingerprint) return true;

        // The coordinator may not yet have known of an admission shortly before the command.
        var wasNodeAdmitted = _lastAdmissionAt > comparison.SentAt - QuietPeriodTicks;
        return wasNodeAdmitted && NotAdmittedExemption.ExcusesDryRun(world.Exemptions);
    }

    private string Describe(Comparison comparison, string difference) =>
        $"'{CommandTimelineEntries.FormatCommand(comparison.Sent.Command, world.Configuration)}' differs from its dry "
        + $"run: {difference}";

    private sealed record Comparison(
        SentCommand Sent, long SentAt, PredictedState Predicted, SimNode Coordinator, string InputFingerprint)
    {
        /// <summary>
        /// How the actual state last differed from the prediction; null if it did not, or was in transit.
        /// </summary>
        public string? Difference { get; set; }

        /// <summary>When <see cref="Difference"/> last changed, or an agent was last seen acting.</summary>
        public long ChangedAt { get; set; }
    }
}
