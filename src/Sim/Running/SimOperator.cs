using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates operators who persist with their commands. A command goes to a node that can handle it, and to another if
/// that node dies, freezes or fails to do it. It is repeated until it is done, or superseded by a later command about
/// the same subject.
/// </summary>
internal sealed class SimOperator(World world, WorldFacts facts, Script script)
{
    private static readonly long Pause = TimeSpan.FromSeconds(1).Ticks;

    private readonly Dictionary<(OperatorAction Kind, int Subject), SubjectCommands> _matters = [];

    public void Give(OperatorAction action, NodeId node, int subject = 0, TimeSpan lifetime = default)
    {
        var about = OperatorIntent.SettingKeyOf(action, node, subject);
        if (!_matters.TryGetValue(about, out var matter))
        {
            matter = new SubjectCommands();
            _matters.Add(about, matter);
        }
        matter.Open.RemoveAll(given => given.IsOver);
        facts.OperatorIntent.Add(
            action, node, subject, overtakes: matter.Open.Count > 0, hasLifetime: lifetime != default);
        if (OperatorActionKind.Of(action) is { Change: not null, IsSwitchover: false }) facts.Lost.OnGiven(about);
        var seconds = (long)Math.Ceiling(lifetime.TotalSeconds);
        var until = seconds == 0 ? 0 : world.Nodes[node.Index].Date + seconds;
        var order = new Order(new(action, node, subject) { Until = until, Lifetime = seconds }, matter);
        foreach (var earlier in matter.Wanted.FindAll(each => Supersedes(order.Command, each.Command)))
        {
            matter.Wanted.Remove(earlier);
            if (earlier.Last is null) world.Report(node: null, CommandStory.Superseded(TextOf(earlier)));
        }

        matter.Wanted.Add(order);
        if (action is OperatorAction.Enable or OperatorAction.Manage)
            facts.OperatorIntent.NoteEnable(
                subject, () => order.IsWanted && order.Last?.Outcome != OperatorOutcome.Done);
        if (FindListener(order) is null) world.Report(node: null, CommandStory.Waits(TextOf(order)));
        Give(order);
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
    private void Give(Order order) => script.When(
        () => !order.IsWanted || FindListener(order) is not null,
        () =>
        {
            var command = order.Command;
            var matter = order.SubjectCommands;
            if (!order.IsWanted || FindListener(order) is not { } listener) return;
            // Since the first attempt the resource may have been removed and added again, which enables it.
            if (command.Action == OperatorAction.Disable && facts.OperatorIntent.IsWanted(command.Resource))
                facts.OperatorIntent.Add(command.Action, command.Node, command.Resource, overtakes: true);
            var overtaken = matter.Open.FindAll(each => !each.IsOver && each.Listener != listener);
            // Only the first attempt is a plain move; the operator forces a retry.
            var isMove = command.Action == OperatorAction.Move && order.Last is null;
            var given = world.Operators.Give(listener, command with { IsMove = isMove });
            given.IsRetry = order.Last is not null;
            order.Last = given;
            matter.Open.Add(given);
            // A switchover is never repeated: it applies only to this moment, and leaves no lasting setting to restore.
            if (OperatorActionKind.Of(command.Action).IsSwitchover) return;
            overtaken.RemoveAll(each => each.Command == given.Command);
            foreach (var each in overtaken)
            {
                given.IsAwaited = true;
                each.IsAwaited = true;
            }
            script.When(() => !order.IsWanted || given.IsOver || !listener.IsHealthy, () =>
            {
                if (!order.IsWanted || !ReferenceEquals(order.Last, given)) return;
                if (given.Outcome != OperatorOutcome.Done) script.After(Pause, () => Repeat(order));
                // A command that is still pending on another node may take effect later and undo this one.
                else if (overtaken.Count > 0)
                    script.When(() => overtaken.All(each => each.IsOver), () => Repeat(order));
                else if (matter.Wanted[^1] == order)
                    facts.OperatorIntent.Add(
                        command.Action, command.Node, command.Resource, overtakes: false, command.Until != 0);
            });
        });

    /// <summary>
    /// Gives a command again. After an <c>unmove</c> the later moves and bans are repeated too, because a late
    /// <c>unmove</c> also ends them.
    /// </summary>
    private void Repeat(Order order)
    {
        var count = order.Command.Action == OperatorAction.Unmove ? int.MaxValue : 1;
        foreach (var each in order.SubjectCommands.Wanted.SkipWhile(each => each != order).Take(count).ToArray())
            Give(each);
    }

    private string TextOf(Order order) => CommandStory.TextOf(order.Command, world.Configuration);

    /// <summary>
    /// Chooses the node that receives a command: first the node that the command is about, and another if that one
    /// lacks quorum.
    /// </summary>
    private SimNode? FindListener(Order order)
    {
        var isAboutNode = OperatorActionKind.Of(order.Command.Action).Subject == OperatorSubject.Node;
        var own = isAboutNode && world.Nodes[order.Command.Node.Index] is { IsHealthy: true } node ? node : null;
        if (own is not null && (order.Last is null || facts.Quorate(own.Id))) return own;
        foreach (var other in world.Nodes)
            if (other.IsHealthy && facts.Quorate(other.Id))
                return other;
        return own;
    }

    /// <summary>A command that is repeated until it is done or superseded.</summary>
    private sealed class Order(OperatorCommand command, SubjectCommands matter)
    {
        public OperatorCommand Command => command;

        public SubjectCommands SubjectCommands => matter;

        public bool IsWanted => matter.Wanted.Contains(this);

        /// <summary>The last attempt; null before the first.</summary>
        public GivenCommand? Last { get; set; }
    }

    /// <summary>The commands about one subject, such as whether a node is in standby.</summary>
    private sealed class SubjectCommands
    {
        /// <summary>The commands that no later one has superseded, the oldest first.</summary>
        public List<Order> Wanted { get; } = [];

        /// <summary>
        /// The attempts that were unanswered when the last command was given, and all attempts since.
        /// </summary>
        public List<GivenCommand> Open { get; } = [];
    }
}
