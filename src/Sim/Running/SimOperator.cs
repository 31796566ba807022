using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates operators who persist with their commands. A command goes to a node that can handle it, and to another if
/// that node dies, freezes or fails to do it. It is repeated until it is done, or superseded by a later command about
/// the same subject.
/// </summary>
/// <remarks>
/// Each sending of a command is an attempt. An attempt that is stuck on a frozen node may still take effect after a
/// later command has succeeded elsewhere, and so undo it. The operator therefore gives the later command once more when
/// all such older attempts have ended.
/// <para>The test oracle (<c>facts.OperatorIntent</c>) is told what the operators want, for the checkers.</para>
/// </remarks>
internal sealed class SimOperator(World world, WorldFacts facts, ActionScheduler scheduler)
{
    private static readonly long RetryDelay = TimeSpan.FromSeconds(1).Ticks;

    private readonly Dictionary<(OperatorAction Kind, int Subject), SubjectCommands> _commandsBySubject = [];

    /// <summary>
    /// Gives a new command. <paramref name="subject"/> is the index of its group or resource, if it has one. A zero
    /// <paramref name="lifetime"/> means that its effect does not expire.
    /// </summary>
    public void GiveCommand(OperatorAction action, NodeId node, int subject = 0, TimeSpan lifetime = default)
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
        var changesLastingSetting = OperatorActionKind.Of(action) is { Change: not null, IsSwitchover: false };
        if (changesLastingSetting) facts.LostCommands.OnCommandSent(subjectKey);

        // The expiry is a date in seconds on the node's clock. Zero means that the command does not expire.
        var lifetimeSeconds = (long)Math.Ceiling(lifetime.TotalSeconds);
        var expiryDate = lifetimeSeconds == 0 ? 0 : world.Nodes[node.Index].Date + lifetimeSeconds;

        // Track the new command, in place of the earlier ones that it supersedes.
        var tracked =
            new Order(new(action, node, subject) { Until = expiryDate, Lifetime = lifetimeSeconds }, subjectCommands);
        foreach (var earlier in subjectCommands.InForce.FindAll(each => Supersedes(tracked.Command, each.Command)))
        {
            subjectCommands.InForce.Remove(earlier);
            if (earlier.LastAttempt is null)
                world.Report(node: null, CommandTimelineEntries.Superseded(Describe(earlier)));
        }

        subjectCommands.InForce.Add(tracked);
        // The oracle treats an enable or a manage as pending for as long as the callback returns true.
        if (action is OperatorAction.Enable or OperatorAction.Manage)
            facts.OperatorIntent.RecordEnable(
                subject, () => tracked.IsInForce && tracked.LastAttempt?.Outcome != OperatorOutcome.Done);
        if (FindReceiver(tracked) is null)
            world.Report(node: null, CommandTimelineEntries.WaitingForQuorum(Describe(tracked)));
        SendAttempt(tracked);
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
    /// Waits for a node that can receive the command, sends it there, and then waits for the outcome.
    /// </summary>
    private void SendAttempt(Order tracked) => scheduler.When(
        () => !tracked.IsInForce || FindReceiver(tracked) is not null,
        () =>
        {
            var command = tracked.Command;
            var subjectCommands = tracked.SubjectCommands;
            if (!tracked.IsInForce || FindReceiver(tracked) is not { } receiver) return;

            // Since the first attempt the resource may have been removed and added again, which enables it. The oracle
            // must then learn of the disable again.
            if (command.Action == OperatorAction.Disable && facts.OperatorIntent.ShouldRun(command.Resource))
                facts.OperatorIntent
                    .RecordCommand(command.Action, command.Node, command.Resource, racesEarlierCommand: true);

            // Send the attempt.
            var olderAttempts = subjectCommands.Attempts.FindAll(each => !each.IsFinished && each.Receiver != receiver);
            // The flag IsMove asks the cluster to refuse a move unless the group then runs as intended. Only the first
            // attempt asks for that check. A retry is forced.
            var isCheckedMove = command.Action == OperatorAction.Move && tracked.LastAttempt is null;
            var attempt = world.Operators.SendCommand(receiver, command with { IsMove = isCheckedMove });
            attempt.IsRetry = tracked.LastAttempt is not null;
            tracked.LastAttempt = attempt;
            subjectCommands.Attempts.Add(attempt);

            // A switchover is never repeated: it applies only to this moment, and leaves no lasting setting to restore.
            if (OperatorActionKind.Of(command.Action).IsSwitchover) return;

            // An unfinished attempt at another node can undo this one, unless it is an attempt of the same command.
            // If one can, the operator waits for all their answers, and then repeats this command.
            olderAttempts.RemoveAll(each => each.Command == attempt.Command);
            foreach (var each in olderAttempts)
            {
                attempt.IsAwaited = true;
                each.IsAwaited = true;
            }

            scheduler.When(
                () => !tracked.IsInForce || attempt.IsFinished || !receiver.IsHealthy,
                () => OnAttemptEnded(tracked, attempt, olderAttempts));
        });

    /// <summary>
    /// Handles the end of an attempt. The command is repeated if the attempt has failed. It is also repeated after a
    /// success, once the <paramref name="olderAttempts"/> at other nodes have ended.
    /// </summary>
    private void OnAttemptEnded(Order tracked, SentCommand attempt, List<SentCommand> olderAttempts)
    {
        if (!tracked.IsInForce || !ReferenceEquals(tracked.LastAttempt, attempt)) return;
        var command = tracked.Command;

        // Each repetition would clear the failures again, and so put off the fencing of a node whose stop hangs
        // (scenario `a-node-whose-stop-hangs-is-fenced-after-a-cleanup`).
        var hasClearedFailures =
            attempt.IsDecided && command.Action is OperatorAction.Cleanup or OperatorAction.Refresh;
        if (attempt.Outcome != OperatorOutcome.Done && !hasClearedFailures)
        {
            scheduler.After(RetryDelay, () => Repeat(tracked));
        }
        else if (olderAttempts.Count > 0)
        {
            // A command that is still pending on another node may take effect later and undo this one.
            scheduler.When(() => olderAttempts.All(each => each.IsFinished), () => Repeat(tracked));
        }
        else if (tracked.SubjectCommands.InForce[^1] == tracked)
        {
            // This is the newest command about its subject, and no older attempt can undo it any more.
            var hasLifetime = command.Until != 0;
            facts.OperatorIntent.RecordCommand(
                command.Action, command.Node, command.Resource, racesEarlierCommand: false, hasLifetime);
        }
    }

    /// <summary>
    /// Gives a command again. Repeating an <c>unmove</c> also ends the moves and bans that were given after it, so
    /// those commands are repeated too.
    /// </summary>
    private void Repeat(Order tracked)
    {
        var count = tracked.Command.Action == OperatorAction.Unmove ? int.MaxValue : 1;
        var commandAndLaterOnes = tracked.SubjectCommands.InForce.SkipWhile(each => each != tracked);
        foreach (var each in commandAndLaterOnes.Take(count).ToArray()) SendAttempt(each);
    }

    private string Describe(Order tracked) =>
        CommandTimelineEntries.FormatCommand(tracked.Command, world.Configuration);

    /// <summary>
    /// Chooses the node that receives a command; null if there is none. The first choice is the node that the command
    /// is about, if it is healthy and, for a retry, has quorum. The second is any healthy node with quorum. The last is
    /// the healthy node that the command is about, even without quorum.
    /// </summary>
    private SimNode? FindReceiver(Order tracked)
    {
        var isAboutNode = OperatorActionKind.Of(tracked.Command.Action).Subject == OperatorSubject.Node;
        var subjectNode =
            isAboutNode && world.Nodes[tracked.Command.Node.Index] is { IsHealthy: true } node ? node : null;
        if (subjectNode is not null && (tracked.LastAttempt is null || facts.Quorate(subjectNode.Id)))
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
