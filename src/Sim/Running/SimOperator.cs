using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// What operators want. A command is given to a node that can see to it, and to another one if that dies, freezes or
/// cannot do it, until it is done or a later command about the same thing came.
/// </summary>
internal sealed class SimOperator(World world, WorldFacts facts, Script script)
{
    private static readonly long Pause = TimeSpan.FromSeconds(1).Ticks;

    private readonly Dictionary<(OperatorAction Kind, int Subject), Matter> _matters = [];

    public void Give(OperatorAction action, NodeId node, int subject = 0, TimeSpan lifetime = default)
    {
        var about = OperatorWishes.MatterOf(action, node, subject);
        if (!_matters.TryGetValue(about, out var matter)) _matters.Add(about, matter = new Matter());
        matter.Open.RemoveAll(given => given.IsOver);
        facts.Wishes.Add(action, node, subject, overtakes: matter.Open.Count > 0, hasLifetime: lifetime != default);
        if (OperatorActionKind.Of(action) is { Change: not null, IsSwitchover: false }) facts.Lost.OnGiven(about);
        var seconds = (long)Math.Ceiling(lifetime.TotalSeconds);
        var until = seconds == 0 ? 0 : world.Nodes[node.Index].Date + seconds;
        var order = new Order(new(action, node, subject) { Until = until, Lifetime = seconds }, matter);
        foreach (var earlier in matter.Wanted.FindAll(each => Supersedes(order.Command, each.Command)))
        {
            matter.Wanted.Remove(earlier);
            if (earlier.Last is null) world.Report(null, CommandStory.Superseded(TextOf(earlier)));
        }

        matter.Wanted.Add(order);
        if (action is OperatorAction.Enable or OperatorAction.Manage)
            facts.Wishes.NoteEnable(subject, () => order.IsWanted && order.Last?.Outcome != OperatorOutcome.Done);
        if (FindListener(order) is null) world.Report(null, CommandStory.Waits(TextOf(order)));
        Give(order);
    }

    /// <summary>Bans add up, and only <c>unmove</c> ends them: a move does not do the work of either.</summary>
    private static bool Supersedes(OperatorCommand later, OperatorCommand earlier) => later.Action switch
    {
        OperatorAction.Ban => earlier.Action == OperatorAction.Ban && earlier.Node == later.Node,
        OperatorAction.Move => earlier.Action == OperatorAction.Move,
        _ => true,
    };

    private void Give(Order order) => script.When(
        () => !order.IsWanted || FindListener(order) is not null,
        () =>
        {
            var (command, matter) = (order.Command, order.Matter);
            if (!order.IsWanted || FindListener(order) is not { } listener) return;
            // The resource may have been removed and added again since the first attempt, which has enabled it.
            if (command.Action == OperatorAction.Disable && facts.Wishes.IsWanted(command.Resource))
                facts.Wishes.Add(command.Action, command.Node, command.Resource, overtakes: true);
            var overtaken = matter.Open.FindAll(each => !each.IsOver && each.Listener != listener);
            // An operator whose move has failed forces it.
            var isMove = command.Action == OperatorAction.Move && order.Last is null;
            var given = world.Operators.Give(listener, command with { IsMove = isMove });
            (given.IsRetry, order.Last) = (order.Last is not null, given);
            matter.Open.Add(given);
            // It is meant for this moment, and leaves nothing in force that a repetition would have to restore.
            if (OperatorActionKind.Of(command.Action).IsSwitchover) return;
            overtaken.RemoveAll(each => each.Command == given.Command);
            foreach (var each in overtaken) each.IsAwaited = given.IsAwaited = true;
            script.When(() => !order.IsWanted || given.IsOver || !listener.IsHealthy, () =>
            {
                if (!order.IsWanted || !ReferenceEquals(order.Last, given)) return;
                if (given.Outcome != OperatorOutcome.Done) script.After(Pause, () => Repeat(order));
                // What another node still holds may take effect later, and would undo this order.
                else if (overtaken.Count > 0)
                    script.When(() => overtaken.All(each => each.IsOver), () => Repeat(order));
                else if (matter.Wanted[^1] == order)
                    facts.Wishes.Add(
                        command.Action, command.Node, command.Resource, overtakes: false, command.Until != 0);
            });
        });

    /// <summary>A late <c>unmove</c> also ends the moves and bans that followed it.</summary>
    private void Repeat(Order order)
    {
        var count = order.Command.Action == OperatorAction.Unmove ? int.MaxValue : 1;
        foreach (var each in order.Matter.Wanted.SkipWhile(each => each != order).Take(count).ToArray()) Give(each);
    }

    private string TextOf(Order order) => CommandStory.TextOf(order.Command, world.Configuration);

    /// <summary>An operator tries the node that a command is about, and goes to another if that lacks quorum.</summary>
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

    private sealed class Order(OperatorCommand command, Matter matter)
    {
        public OperatorCommand Command => command;

        public Matter Matter => matter;

        public bool IsWanted => matter.Wanted.Contains(this);

        /// <summary>The last attempt; null before the first.</summary>
        public GivenCommand? Last { get; set; }
    }

    /// <summary>What orders may be about: whether a node is on standby, say.</summary>
    private sealed class Matter
    {
        /// <summary>The commands that no later one has superseded, the oldest first.</summary>
        public List<Order> Wanted { get; } = [];

        /// <summary>Those that were not answered when the last one was given, and all since.</summary>
        public List<GivenCommand> Open { get; } = [];
    }
}
