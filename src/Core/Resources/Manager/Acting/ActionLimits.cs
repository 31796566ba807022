using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Counts the actions in progress, and determines which limit holds a further one back. <c>node-action-limit</c> and
/// <c>batch-limit</c> count only actions that are at least as urgent, so that slow starts do not keep a node from
/// stopping or restarting something else (slow-starts-do-not-delay-a-recovery).
/// </summary>
/// <param name="table">The reported states, which show what has failed on which node.</param>
internal sealed class ActionLimits(ClusterConfiguration configuration, ResourceTable table)
{
    private const int Urgencies = (int)Urgency.Normal + 1;

    private readonly List<(PlannedAction Action, Urgency Urgency)> _underWay = [];

    // By node and urgency: the number of actions that are at least that urgent. The last row is for the whole cluster.
    private readonly int[] _counts = new int[(configuration.Nodes.Count + 1) * Urgencies];

    private enum Urgency
    {
        Stop,
        Restart,
        Normal,
    }

    private SchedulerModel Model => field ??= SchedulerModel.Of(configuration);

    /// <summary>The row of the counts that covers the whole cluster.</summary>
    private int OfCluster => configuration.Nodes.Count;

    /// <summary>Builds the counts from the members' reports, for a node that is not the coordinator.</summary>
    public static ActionLimits In(in Situation situation)
    {
        var limits = new ActionLimits(situation.Configuration, situation.Table);
        for (var i = 0; i < situation.Configuration.Resources.Count; i++)
            foreach (var node in situation.Table.ChangingOn(i) & situation.Members)
                if (situation.UnderWay(i, node) is { } action)
                    limits.Add(new PlannedAction(i, node, action), update: null);
        return limits;
    }

    /// <summary>Sorts stops and demotions first if the limits may not admit all due actions.</summary>
    public List<PlannedAction> InTurn(List<PlannedAction> due)
    {
        var limits = configuration.Properties;
        var most = Math.Min(limits.NodeActionLimit, limits.BatchLimit > 0 ? limits.BatchLimit : int.MaxValue);
        var isTight = _underWay.Count + due.Count > most;
        var hasStops = false;
        foreach (var action in due)
        {
            isTight |= configuration.Resources[action.Resource].Process.AtOnce > 0;
            hasStops |= IsStop(action.Action);
        }

        return isTight && hasStops ? [.. due.OrderBy(static each => !IsStop(each.Action))] : due;
    }

    /// <summary>Returns the limit that holds the action back.</summary>
    /// <returns>The name of the setting; null if the action may begin.</returns>
    public string? Reached(in PlannedAction action, PeerNews? update)
    {
        var limits = configuration.Properties;
        var urgency = UrgencyOf(action, update);
        if (CountOf(action.Node.Index, urgency) >= limits.NodeActionLimit) return "node-action-limit";
        if (limits.BatchLimit > 0 && CountOf(OfCluster, urgency) >= limits.BatchLimit) return "batch-limit";
        if (IsClassBusy(action.Resource, action.Node)) return "at-once";
        if (limits.MigrationLimit <= 0 || action is not { Action: AgentAction.MigrateTo, Peer: { } target })
            return null;
        var migrations = Math.Max(MigrationsOf(action.Node), MigrationsOf(target));
        return migrations >= limits.MigrationLimit ? "migration-limit" : null;
    }

    public void Add(in PlannedAction action, PeerNews? update)
    {
        _underWay.Add((action, UrgencyOf(action, update)));
        Count(action.Node, _underWay[^1].Urgency, change: 1);
    }

    public void Remove(int resource, NodeId node)
    {
        var at = 0;
        while (_underWay[at].Action.Resource != resource || _underWay[at].Action.Node != node) at++;
        Count(node, _underWay[at].Urgency, change: -1);
        _underWay.RemoveAt(at);
    }

    private static bool IsStop(AgentAction action) => action is AgentAction.Stop or AgentAction.Demote;

    /// <summary>A notification is as urgent as the action that waits for it.</summary>
    private Urgency UrgencyOf(in PlannedAction action, PeerNews? update)
    {
        var what = action.Action == AgentAction.Notify && update is { } peerUpdate ? peerUpdate.Action : action.Action;
        if (IsStop(what)) return Urgency.Stop;
        var members = Model.GroupOf(action.Resource).Members;
        for (var i = 0; i < members.Count; i++)
            if (table[action.Node, members[i].Index].FailCount > 0)
                return Urgency.Restart;
        return Urgency.Normal;
    }

    private int CountOf(int row, Urgency urgency) => _counts[row * Urgencies + (int)urgency];

    private void Count(NodeId node, Urgency urgency, int change)
    {
        for (var each = (int)urgency; each < Urgencies; each++)
        {
            _counts[node.Index * Urgencies + each] += change;
            _counts[OfCluster * Urgencies + each] += change;
        }

        Invariant.That(CountOf(node.Index, urgency) >= 0);
    }

    /// <summary>
    /// Whether the node already runs as many actions of this agent class as <c>at-once</c> allows. Zero means no limit.
    /// </summary>
    private bool IsClassBusy(int resource, NodeId node)
    {
        var resources = configuration.Resources;
        var room = resources[resource].Process.AtOnce;
        if (room == 0) return false;
        var own = ProcessOptions.ClassOf(resources[resource].Agent);
        foreach (var (each, _) in _underWay)
            if (each.Node == node && ProcessOptions.ClassOf(resources[each.Resource].Agent).SequenceEqual(own))
                room--;
        return room <= 0;
    }

    private int MigrationsOf(NodeId node) => _underWay.Count(each =>
        each.Action is { Action: AgentAction.MigrateTo } move && (move.Node == node || move.Peer == node));
}
