using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// What operators want. An order is given to a node that can see to it, and to another one if that dies, freezes or
/// cannot do it, until it is done or a later order about the same thing came.
/// </summary>
internal sealed class OperatorOrders(World world, WorldFacts facts, Script script)
{
    private static readonly long Pause = TimeSpan.FromSeconds(1).Ticks;

    private readonly Dictionary<(OperatorAction Kind, int Subject), Matter> _matters = [];

    public void Give(OperatorAction action, NodeId node, int subject = 0, TimeSpan lifetime = default)
    {
        var kind = OperatorActionKind.Of(action);
        NodeId? first = kind.Subject == OperatorSubject.Node ? node : null;
        var about = (kind.Undoes, first?.Index ?? subject);
        if (!_matters.TryGetValue(about, out var matter)) _matters.Add(about, matter = new Matter());
        matter.Open.RemoveAll(given => given.IsLost || given.Outcome is not null);
        facts.Wishes.Add(action, node, subject, overtakes: matter.Open.Count > 0);
        var until = lifetime == default ? 0 : world.Nodes[node.Index].Date + (long)Math.Ceiling(lifetime.TotalSeconds);
        Give(new OperatorCommand(action, node, subject) { Until = until }, first, matter, ++matter.Turn);
    }

    /// <summary>Whether the last order to disable or enable the group is known to be done.</summary>
    public bool IsSwitched(int group) =>
        _matters[(OperatorAction.Disable, group)].Open is [.., { Outcome: OperatorOutcome.Done }];

    private void Give(OperatorCommand order, NodeId? first, Matter matter, int turn) => script.When(
        () => matter.Turn != turn || FindListener(first) is not null,
        () =>
        {
            if (matter.Turn != turn || FindListener(first) is not { } listener) return;
            var given = world.Operators.Give(listener, order.Action, order.Node, order.Resource, order.Until);
            matter.Open.Add(given);
            script.When(
                () => matter.Turn != turn || given.IsLost || !listener.IsWell || given.Outcome is not null,
                () =>
                {
                    if (matter.Turn != turn || given.Outcome == OperatorOutcome.Done) return;
                    script.After(Pause, () => Give(order, first, matter, turn));
                });
        });

    private SimNode? FindListener(NodeId? first)
    {
        if (first is { } node && world.Nodes[node.Index].IsWell) return world.Nodes[node.Index];
        foreach (var other in world.Nodes)
            if (other.IsWell && facts.Quorate(other.Id))
                return other;
        return null;
    }

    /// <summary>What orders may be about: whether a node is on standby, say.</summary>
    private sealed class Matter
    {
        /// <summary>Orders so far; the last one counts.</summary>
        public int Turn { get; set; }

        /// <summary>Those that were not answered when the last one was given, and all since.</summary>
        public List<GivenCommand> Open { get; } = [];
    }
}
