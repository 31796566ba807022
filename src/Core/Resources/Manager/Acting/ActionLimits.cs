using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Counts the actions in progress, and determines which limit holds a further one back. <c>node-action-limit</c> and
/// <c>batch-limit</c> count only actions that are at least as urgent, so that slow starts do not keep a node from
/// stopping or restarting something else (scenario <c>slow-starts-do-not-delay-a-recovery</c>).
/// </summary>
/// <param name="table">The reported states, which show what has failed on which node.</param>
internal sealed class ActionLimits(ClusterConfiguration configuration, ResourceTable table)
{
    private const int UrgencyCount = (int)Urgency.Normal + 1;

    private readonly List<(PlannedAction Action, Urgency Urgency)> _inProgress = [];

    // A flat table with one row for each node and one column for each urgency. A cell counts the actions in progress
    // that are at least that urgent. An extra last row counts them for the whole cluster.
    private readonly int[] _counts = new int[(configuration.Nodes.Count + 1) * UrgencyCount];

    /// <summary>The urgency of an action, from the most urgent to the least.</summary>
    private enum Urgency
    {
        /// <summary>A stop or a demotion.</summary>
        Stop,

        /// <summary>Any other action on a group of which a resource has failed on that node.</summary>
        Restart,
        Normal,
    }

    private SchedulerModel Model => field ??= SchedulerModel.GetOrCreate(configuration);

    /// <summary>The row of the counts that covers the whole cluster.</summary>
    private int ClusterRow => configuration.Nodes.Count;

    /// <summary>Builds the counts from the members' reports, for a node that is not the coordinator.</summary>
    public static ActionLimits FromSituation(in Situation situation)
    {
        var limits = new ActionLimits(situation.Configuration, situation.Table);
        for (var i = 0; i < situation.Configuration.Resources.Count; i++)
            foreach (var node in situation.Table.ChangingOn(i) & situation.Members)
                if (situation.UnderWay(i, node) is { } action)
                    limits.Add(new PlannedAction(i, node, action), notification: null);
        return limits;
    }

    /// <summary>Sorts stops and demotions first if the limits may not admit all due actions.</summary>
    public List<PlannedAction> PrioritizeStops(List<PlannedAction> dueActions)
    {
        var properties = configuration.Properties;
        // A batch-limit of zero means no limit.
        var lowestLimit =
            Math.Min(properties.NodeActionLimit, properties.BatchLimit > 0 ? properties.BatchLimit : int.MaxValue);
        var mayReachLimit = _inProgress.Count + dueActions.Count > lowestLimit;
        var hasStops = false;
        foreach (var action in dueActions)
        {
            // A resource with an "at-once" limit may be held back however few actions there are.
            mayReachLimit |= configuration.Resources[action.Resource].Process.AtOnce > 0;
            hasStops |= IsStop(action.Action);
        }

        return mayReachLimit && hasStops ? [.. dueActions.OrderBy(static each => !IsStop(each.Action))] : dueActions;
    }

    /// <summary>
    /// Returns the limit that holds the action back. If the action is a clone notification,
    /// <paramref name="notification"/> is its content; otherwise it may be null.
    /// </summary>
    /// <returns>The name of the setting; null if the action may begin.</returns>
    public string? FindReachedLimit(in PlannedAction action, PeerNews? notification)
    {
        var properties = configuration.Properties;
        var urgency = GetUrgency(action, notification);
        if (GetCount(action.Node.Index, urgency) >= properties.NodeActionLimit) return "node-action-limit";
        if (properties.BatchLimit > 0 && GetCount(ClusterRow, urgency) >= properties.BatchLimit) return "batch-limit";
        if (IsAgentClassAtLimit(action.Resource, action.Node)) return "at-once";
        if (properties.MigrationLimit <= 0 || action is not { Action: AgentAction.MigrateTo, Peer: { } target })
            return null;
        // A migration counts against the limit of both its source and its target.
        var migrations = Math.Max(CountMigrations(action.Node), CountMigrations(target));
        return migrations >= properties.MigrationLimit ? "migration-limit" : null;
    }

    public void Add(in PlannedAction action, PeerNews? notification)
    {
        var urgency = GetUrgency(action, notification);
        _inProgress.Add((action, urgency));
        AdjustCounts(action.Node, urgency, change: 1);
    }

    /// <summary>Removes the action on that resource and node, which must have been added.</summary>
    public void Remove(int resource, NodeId node)
    {
        var index = 0;
        while (_inProgress[index].Action.Resource != resource || _inProgress[index].Action.Node != node) index++;
        AdjustCounts(node, _inProgress[index].Urgency, change: -1);
        _inProgress.RemoveAt(index);
    }

    private static bool IsStop(AgentAction action) => action is AgentAction.Stop or AgentAction.Demote;

    /// <summary>Returns the action's urgency. A notification is as urgent as the action that it announces.</summary>
    private Urgency GetUrgency(in PlannedAction action, PeerNews? notification)
    {
        var effectiveAction =
            action.Action == AgentAction.Notify && notification is { } content ? content.Action : action.Action;
        if (IsStop(effectiveAction)) return Urgency.Stop;
        var members = Model.GroupOf(action.Resource).Members;
        for (var i = 0; i < members.Count; i++)
            if (table[action.Node, members[i].Index].FailCount > 0)
                return Urgency.Restart;
        return Urgency.Normal;
    }

    private int GetCount(int row, Urgency urgency) => _counts[row * UrgencyCount + (int)urgency];

    /// <summary>Counts an action in the column of its urgency, and in those of all lower urgencies.</summary>
    private void AdjustCounts(NodeId node, Urgency urgency, int change)
    {
        for (var column = (int)urgency; column < UrgencyCount; column++)
        {
            _counts[node.Index * UrgencyCount + column] += change;
            _counts[ClusterRow * UrgencyCount + column] += change;
        }

        Invariant.That(GetCount(node.Index, urgency) >= 0);
    }

    /// <summary>
    /// Whether the node already runs as many actions of this agent class as <c>at-once</c> allows. Zero means no limit.
    /// </summary>
    private bool IsAgentClassAtLimit(int resource, NodeId node)
    {
        var resources = configuration.Resources;
        var freeSlots = resources[resource].Process.AtOnce;
        if (freeSlots == 0) return false;
        var agentClass = ProcessOptions.GetAgentClass(resources[resource].Agent);
        foreach (var (each, _) in _inProgress)
            if (each.Node == node
                && ProcessOptions.GetAgentClass(resources[each.Resource].Agent).SequenceEqual(agentClass))
                freeSlots--;
        return freeSlots <= 0;
    }

    private int CountMigrations(NodeId node) => _inProgress.Count(each =>
        each.Action is { Action: AgentAction.MigrateTo } move && (move.Node == node || move.Peer == node));
}
