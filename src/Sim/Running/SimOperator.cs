using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates operators who persist with their commands. A command goes to a node that can handle it, and to another if
/// that node dies, freezes or fails to do it. It is repeated until it is done, or superseded by a later command about
/// the same subject.
/// </summary>
internal sealed class SimOperator(World world, WorldFacts facts, ActionScheduler script)
{
    private static readonly long RetryDelay = TimeSpan.FromSeconds(1).Ticks;

    private readonly Dictionary<(OperatorAction Kind, int Subject), SubjectCommands> _commandsBySubject = [];

    public void Give(OperatorAction action, NodeId node, int subject = 0, TimeSpan lifetime = default)
    {
        var subjectKey = OperatorIntent.GetSettingKey(action, node, subject);
        if (!_commandsBySubject.TryGetValue(subjectKey, out var subjectCommands))
        {
            subjectCommands = new SubjectCommands();
            _commandsBySubject.Add(subjectKey, subjectCommands);
        }
        subjectCommands.Attempts.RemoveAll(attempt => attempt.IsFinished);
        facts.OperatorIntent.RecordCommand(
            action, node, subject, racesEarlierCommand: subjectCommands.Attempts.Count > 0,
            hasLifetime: lifetime != default);
        if (OperatorActionKind.Of(action) is { Change: not null, IsSwitchover: false })
            facts.LostCommands.OnCommandSent(subjectKey);
        var seconds = (long)Math.Ceiling(lifetime.TotalSeconds);
        var until = seconds == 0 ? 0 : world.Nodes[node.Index].Date + seconds;
        var persistent = new Order(new(action, node, subject) { Until = until, Lifetime = seconds }, subjectCommands);
        foreach (var earlier in subjectCommands.InForce.FindAll(each => Supersedes(persistent.Command, each.Command)))
        {
            subjectCommands.InForce.Remove(earlier);
            if (earlier.LastAttempt is null)
                world.Report(node: null, CommandTimelineEntries.Superseded(Describe(earlier)));
        }

        subjectCommands.InForce.Add(persistent);
        if (action is OperatorAction.Enable or OperatorAction.Manage)
            facts.OperatorIntent.RecordEnable(
                subject, () => persistent.IsInForce && persistent.LastAttempt?.Outcome != OperatorOutcome.Done);
        if (FindReceiver(persistent) is null)
            world.Report(node: null, CommandTimelineEntries.WaitingForQuorum(Describe(persistent)));
        Give(persistent);
    }

    /// <summary>
    /// Whether a later command replaces an earlier one. Bans accumulate and only <c>unmove</c> ends them, so a move
    /// replaces neither a ban nor an unmove.
    /// </summary>
    private static bool Supersedes(OperatorCommand later, OperatorCommand earlier) => later.Action switch
    {
        OperatorAction.Ban => earlier.Action == OperatorAction.Ban && earlier.Node == later.Node,
        OperatorAction.Move => earlier.Action == OperatorAction.Move,
        _ => true,
    };

    /// <summary>
    /// Waits for a node that can receive the command, sends it, and then waits for the outcome. It repeats the command
    /// if that failed, or once older attempts at other nodes have ended.
    /// </summary>
    private void Give(Order persistent) => script.When(
        () => !persistent.IsInForce || FindReceiver(persistent) is not null,
        () =>
        {
            var command = persistent.Command;
            var subjectCommands = persistent.SubjectCommands;
            if (!persistent.IsInForce || FindReceiver(persistent) is not { } receiver) return;
            // Since the first attempt the resource may have been removed and added again, which enables it.
            if (command.Action == OperatorAction.Disable && facts.OperatorIntent.ShouldRun(command.Resource))
                facts.OperatorIntent
                    .RecordCommand(command.Action, command.Node, command.Resource, racesEarlierCommand: true);
            var olderAttempts = subjectCommands.Attempts.FindAll(each => !each.IsFinished && each.Receiver != receiver);
            // Only the first attempt is a plain move; the operator forces a retry.
            var isMove = command.Action == OperatorAction.Move && persistent.LastAttempt is null;
            var attempt = world.Operators.SendCommand(receiver, command with { IsMove = isMove });
            attempt.IsRetry = persistent.LastAttempt is not null;
            persistent.LastAttempt = attempt;
            subjectCommands.Attempts.Add(attempt);
            // A switchover is never repeated: it applies only to this moment, and leaves no lasting setting to restore.
            if (OperatorActionKind.Of(command.Action).IsSwitchover) return;
            olderAttempts.RemoveAll(each => each.Command == attempt.Command);
            foreach (var each in olderAttempts)
            {
                attempt.IsAwaited = true;
                each.IsAwaited = true;
            }
            script.When(() => !persistent.IsInForce || attempt.IsFinished || !receiver.IsHealthy, () =>
            {
                if (!persistent.IsInForce || !ReferenceEquals(persistent.LastAttempt, attempt)) return;
                if (attempt.Outcome != OperatorOutcome.Done) script.After(RetryDelay, () => Repeat(persistent));
                // A command that is still pending on another node may take effect later and undo this one.
                else if (olderAttempts.Count > 0)
                    script.When(() => olderAttempts.All(each => each.IsFinished), () => Repeat(persistent));
                else if (subjectCommands.InForce[^1] == persistent)
                    facts.OperatorIntent.RecordCommand(
                        command.Action, command.Node, command.Resource, racesEarlierCommand: false, command.Until != 0);
            });
        });

    /// <summary>
    /// Gives a command again. After an <c>unmove</c> the later moves and bans are repeated too, because a late
    /// <c>unmove</c> also ends them.
    /// </summary>
    private void Repeat(Order persistent)
    {
        var count = persistent.Command.Action == OperatorAction.Unmove ? int.MaxValue : 1;
        foreach (var each in persistent.SubjectCommands.InForce.SkipWhile(each => each != persistent).Take(count)
            .ToArray())
            Give(each);
    }

    private string Describe(Order persistent) =>
        CommandTimelineEntries.FormatCommand(persistent.Command, world.Configuration);

    /// <summary>
    /// Chooses the node that receives a command: first the node that the command is about, and another if that one
    /// lacks quorum.
    /// </summary>
    private SimNode? FindReceiver(Order persistent)
    {
        var isAboutNode = OperatorActionKind.Of(persistent.Command.Action).Subject == OperatorSubject.Node;
        var subjectNode =
            isAboutNode && world.Nodes[persistent.Command.Node.Index] is { IsHealthy: true } node ? node : null;
        if (subjectNode is not null && (persistent.LastAttempt is null || facts.Quorate(subjectNode.Id)))
            return subjectNode;
        foreach (var other in world.Nodes)
            if (other.IsHealthy && facts.Quorate(other.Id))
                return other;
        return subjectNode;
    }

    /// <summary>A command that is repeated until it is done or superseded.</summary>
    private sealed class Order(OperatorCommand command, SubjectCommands subjectCommands)
    {
        public OperatorCommand Command => command;

        public SubjectCommands SubjectCommands => subjectCommands;

        public bool IsInForce => subjectCommands.InForce.Contains(this);

        /// <summary>The last attempt; null before the first.</summary>
        public SentCommand? LastAttempt { get; set; }
    }

    /// <summary>The commands about one subject, such as whether a node is in standby.</summary>
    private sealed class SubjectCommands
    {
        /// <summary>The commands that no later one has superseded, the oldest first.</summary>
        public List<Order> InForce { get; } = [];

        /// <summary>
        /// The attempts that were unanswered when the last command was given, and all attempts since.
        /// </summary>
        public List<SentCommand> Attempts { get; } = [];
    }
}
