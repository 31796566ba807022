using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the clients through which operators send commands to daemons, and checks that each command is answered
/// exactly once and in time. A command goes to one incarnation of one node. Its client waits until the answer comes or
/// that incarnation ends.
/// </summary>
internal sealed class OperatorClients(World world) : IWorldPart
{
    /// <summary>The time within which a daemon is asked to answer.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>The extra time allowed for an answer, also after the node has recovered from a fault.</summary>
    private static readonly long GraceTicks = TimeSpan.FromSeconds(2).Ticks;

    private readonly Dictionary<OperatorCommand, SentCommand> _pendingCommands =
        new(ReferenceEqualityComparer.Instance);

    public ConfirmedCommandChecker ConfirmedCommands { get; } = new(world);

    /// <summary>Whether any operator has sent a command in this run.</summary>
    public bool HasSentAny { get; set; }

    /// <summary>Describes the first answer that was missing or unrequested; null if there was none.</summary>
    public string? Violation { get; private set; }

    /// <summary>The nodes whose removal an operator has asked for, unless it was refused.</summary>
    public NodeSet NodesToRemove { get; set; }

    /// <summary>
    /// Records that nodes are being drained. A drain justifies a stop only if an operator asked for the node's removal.
    /// </summary>
    public void OnDraining(NodeSet nodes)
    {
        world.Truth.DryRuns.OnDisturbed();
        world.Exemptions.Commands.OnDraining(nodes & NodesToRemove);
    }

    /// <summary>Records that a node is told to leave for its removal, which an operator must have asked for.</summary>
    public void OnRemovalLeave(NodeId node)
    {
        if (NodesToRemove.Contains(node)) world.Truth.CommandRecorder.Record(OperatorAction.Leave, node, subject: 0);
        else world.ReportWrongAnswer($"{world.Configuration.NameOf(node)} is to leave for a removal that was refused");
    }

    public SentCommand SendCommand(SimNode receiver, OperatorAction action, NodeId node, int subject) =>
        SendCommand(receiver, new OperatorCommand(action, node, subject));

    /// <summary>
    /// Sends a command to a node, and tells the checkers of it. In <paramref name="requested"/>, the resource or group
    /// is an index in the scenario's cluster.
    /// </summary>
    public SentCommand SendCommand(SimNode receiver, OperatorCommand requested)
    {
        var (action, node, subject) = requested;
        // The cluster is quiet if it is at rest and no other command can still be answered. Only then can the command's
        // effect be compared with its dry run.
        var isQuiet = _pendingCommands.Values.All(each => each.IsLost) && world.Truth.DryRuns.IsClusterQuiet();
        var file = receiver.Installation.File;

        // Commands name their subject by id. Translate the scenario's index to the id in the receiver's file, where the
        // resource or group may have been renamed. That file may also have wrapped a single resource in a new group. A
        // disable or an enable then still names the resource, and other commands name the new group.
        var id = OperatorActionKind.Of(action).Subject switch
        {
            OperatorSubject.Node => null,
            OperatorSubject.Resource => ResourceAliases.FindCurrentId(file, world.Configuration.Resources[subject].Id),
            _ when action is OperatorAction.Disable or OperatorAction.Enable =>
                ResourceAliases.FindCurrentId(file, world.Configuration.Groups[subject].Id),
            _ => ResourceAliases.FindCurrentGroupId(file, world.Configuration.Groups[subject].Id),
        };

        // The flag IsMove makes the cluster refuse a move unless the group then runs as intended. Keep that flag only
        // in a quiet cluster. A leave is always forced, as if the node's service manager had stopped the daemon.
        var command = requested with
        {
            Subject = id,
            Patience = Timeout,
            IsMove = requested.IsMove && isQuiet,
            IsForced = action == OperatorAction.Leave,
        };
        var sent = new SentCommand(command, receiver, receiver.SimulatedIncarnation);
        HasSentAny = true;
        _pendingCommands.Add(command, sent);
        ConfirmedCommands.OnCommandSent(sent);
        world.Truth.CommandRecorder.Record(action, node, subject, command.Until);
        world.Truth.Lifetimes.OnCommandSent(sent);
        world.Truth.DryRuns.OnCommandSent(sent, isQuiet);
        receiver.Schedule(delay: 0, NodeInput.Command, number: 0, command);
        StartDeadline(sent);
        return sent;
    }

    public void OnAnswered(NodeId node, OperatorAnswer answer)
    {
        // An answer to a command that is not pending on this node counts as a duplicate.
        if (!_pendingCommands.Remove(answer.Command, out var sent) || sent.Receiver.Id != node)
        {
            RecordViolation(node, answer.Command, "answers a second time to the command");
            return;
        }

        sent.Outcome = answer.Outcome;
        sent.IsDecided = answer.IsDecided;
        ConfirmedCommands.OnAnswered(sent);
        world.Truth.DryRuns.OnAnswered(sent);
        ReportAnswer(sent, answer);

        // Wake the checkers and waiting steps only if the answer matters to them.
        if (answer.Outcome != OperatorOutcome.Done || sent.IsAwaited) world.Truth.ChangedAspects |= Aspect.Operators;
    }

    /// <summary>Checks whether an answer is overdue, by the clock of the node that must answer.</summary>
    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Content is not SentCommand sent || !_pendingCommands.ContainsKey(sent.Command)) return;
        var receiver = sent.Receiver;
        if (sent.IsLost)
        {
            _pendingCommands.Remove(sent.Command);
        }
        else if (sent.Deadline is not { } deadline)
        {
            // The node was frozen when the command was sent, so the deadline has not started yet.
            StartDeadline(sent);
        }
        else if (!receiver.IsHealthy || receiver.Now.Ticks < deadline)
        {
            // The node is unhealthy or its clock is slow, so it is not overdue yet.
            sent.WasImpaired = true;
            ScheduleDeadlineCheck(sent, GraceTicks);
        }
        else if (sent.WasImpaired
            || world.Simulation.Now - world.Truth.Machines[receiver.Id.Index].DaemonHealthChangedAt < GraceTicks)
        {
            // The node has only just recovered, so it gets one more grace period.
            sent.WasImpaired = false;
            ScheduleDeadlineCheck(sent, GraceTicks);
        }
        else
        {
            _pendingCommands.Remove(sent.Command);
            RecordViolation(receiver.Id, sent.Command, "has not answered in time to the command");
        }
    }

    /// <summary>
    /// Reports the answer in the run's timeline. Of a command's retries, only the successful one is reported.
    /// </summary>
    private void ReportAnswer(SentCommand sent, OperatorAnswer answer)
    {
        var (command, outcome, reason, wasAlreadyInEffect) = answer;
        var text = CommandTimelineEntries.FormatCommand(command, world.Configuration);
        Told? report = null;
        if (!sent.IsRetry)
        {
            var missingEffect = DescribeMissingEffect(command);
            report = CommandTimelineEntries.ForOutcome(text, outcome, reason, wasAlreadyInEffect, missingEffect);
        }
        else if (outcome == OperatorOutcome.Done)
        {
            report = new Told("command", $"'{text}' is done after a retry");
        }

        if (report is not null) world.Report(node: null, report);
    }

    /// <summary>Describes how the command's intended effect is still missing; null if it is not.</summary>
    private string? DescribeMissingEffect(OperatorCommand command)
    {
        var subjectKind = OperatorActionKind.Of(command.Action).Subject;
        if (subjectKind == OperatorSubject.Node) return null;
        var resource = subjectKind == OperatorSubject.Resource
            ? world.Configuration.Resources[command.Resource]
            : world.Configuration.Groups[command.Resource].Members[0];
        var active = world.Truth.Resource(resource.Index).ActiveOn;
        return command.Action switch
        {
            OperatorAction.Move when !active.Contains(command.Node) => $"{resource.Id} does not run there",
            OperatorAction.Ban when active.Contains(command.Node) => $"{resource.Id} still runs there",
            OperatorAction.Disable when !active.IsEmpty => $"{resource.Id} still runs",
            OperatorAction.Enable or OperatorAction.Restart or OperatorAction.Reload when active.IsEmpty =>
                $"{resource.Id} does not run",
            _ => null,
        };
    }

    /// <summary>
    /// Starts the deadline for an answer if the node can receive the command. A frozen node cannot, so it is checked
    /// again after the grace period.
    /// </summary>
    private void StartDeadline(SentCommand sent)
    {
        if (sent.Receiver.IsHealthy) sent.Deadline = sent.Receiver.Now.Ticks + Timeout.Ticks + GraceTicks;
        ScheduleDeadlineCheck(sent, sent.Deadline is null ? GraceTicks : Timeout.Ticks + GraceTicks);
    }

    private void ScheduleDeadlineCheck(SentCommand sent, long delay) =>
        world.Simulation.Schedule(delay, new ScheduledEvent(this, Code: 0, Incarnation: 0, Number: 0, sent));

    private void RecordViolation(NodeId node, OperatorCommand command, string description)
    {
        Violation ??=
            $"{world.Configuration.NameOf(node)} {description} '{command.Action.ToString().ToLowerInvariant()}'";
        world.Truth.ChangedAspects |= Aspect.Operators;
    }
}

/// <summary>A command that was sent to a node, and its outcome so far.</summary>
/// <param name="Incarnation">The incarnation of the node that the command was sent to.</param>
internal sealed record SentCommand(OperatorCommand Command, SimNode Receiver, int Incarnation)
{
    /// <summary>
    /// The deadline for the answer, by the receiving node's clock. Null until the node can receive the command.
    /// </summary>
    public long? Deadline { get; set; }

    /// <summary>Null while there is no answer.</summary>
    public OperatorOutcome? Outcome { get; set; }

    /// <inheritdoc cref="OperatorAnswer.IsDecided"/>
    public bool IsDecided { get; set; }

    /// <summary>The daemon has ended: no answer will come.</summary>
    public bool IsLost => Receiver.SimulatedIncarnation != Incarnation;

    public bool IsFinished => IsLost || Outcome is not null;

    /// <summary>Whether the operator has sent the same command before.</summary>
    public bool IsRetry { get; set; }

    /// <summary>Whether the operator's next action waits for this answer.</summary>
    public bool IsAwaited { get; set; }

    /// <summary>Whether the node was unhealthy, or its clock behind, at the last check of the deadline.</summary>
    public bool WasImpaired { get; set; }
}
