using System.Text;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Lab;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Tells which pairs of agent actions a configuration puts in order, for the comparison of recorded runs. Unrelated
/// actions may follow each other by chance, so their order is not compared. Resources are named by their ids in the
/// scenario.
/// </summary>
internal sealed class Dependencies
{
    private readonly Dictionary<string, Resource> _resources;
    // Each entry says that Action on the resource First must end before ThenAction on the resource Then begins.
    private readonly HashSet<(string Action, string First, string ThenAction, string Then)> _orders = [];
    // The pairs of resources that must not share a node, each in both directions.
    private readonly HashSet<(string, string)> _antiColocations = [];

    public Dependencies(string clusterFile)
    {
        Cluster = ClusterFileReader.Read(Encoding.UTF8.GetBytes(clusterFile), "cluster.yaml").Value?.Cluster
            ?? throw new CommandFailure(ExitCode.Usage, "a recording is damaged; compare again without --reuse");
        _resources = Cluster.Resources.ToDictionary(LabAgents.GetScenarioId);
        AddGroupOrders();
        AddOrderConstraints();
        AddAntiColocations();
    }

    public ClusterConfiguration Cluster { get; }

    /// <summary>The pairs (A, B) of resources in which an action of B waits for a start or promotion of A.</summary>
    private IEnumerable<(string, string)> StartOrderEdges =>
        _orders.Where(each => !IsStopOrDemote(each.Action)).Select(each => (each.First, each.Then));

    /// <summary>The resource with this id; null if this configuration has none.</summary>
    public Resource? this[string id] => _resources.GetValueOrDefault(id);

    public static bool IsStopOrDemote(string action) => action is "stop" or "demote";

    /// <summary>Returns whether <paramref name="then"/> may have to wait for <paramref name="first"/>.</summary>
    public bool AreOrdered(RecordedCall first, RecordedCall then)
    {
        // In a handover, the first action frees a role or a node, and the second one occupies it.
        var isHandover = IsStopOrDemote(first.Action) && then.Action is "start" or "promote" or "migrate_from";
        if (first.Resource == then.Resource)
        {
            // The actions of one instance are compared as a sequence, and not here.
            if (first.Node == then.Node) return false;
            var isOrderedAcrossNodes = (first.Action, then.Action)
                is ("demote", "stop") or ("start", "promote") or ("migrate_to", "migrate_from");
            return isHandover || isOrderedAcrossNodes;
        }

        // For order constraints, arriving by migration counts as a start.
        var thenAction = then.Action == "migrate_from" ? "start" : then.Action;
        if (_orders.Contains((first.Action, first.Resource, thenAction, then.Resource))) return true;
        return isHandover && first.Node == then.Node && CompeteForNode(first.Resource, then.Resource);
    }

    /// <summary>
    /// Returns whether <c>resource</c> is <c>other</c>, or starts after it through a chain of order constraints.
    /// </summary>
    public bool IsOrderedAfter(string resource, string other) => HasPath(other, resource, StartOrderEdges);

    /// <summary>Like <see cref="IsOrderedAfter"/>, but the chain may also contain colocation constraints.</summary>
    public bool DependsOn(string resource, string other) => HasPath(other, resource, StartOrderEdges.Concat(
        from each in Cluster.Colocations
        from primary in GetPrimitives(each.Primary)
        from dependent in GetPrimitives(each.Dependent)
        select (primary, dependent)));

    /// <summary>Returns the members that come after the resource in its group.</summary>
    public IEnumerable<string> GetLaterGroupMembers(string resource) =>
        Cluster.Groups.SelectMany(group => GetPrimitives(group.Id).SkipWhile(each => each != resource).Skip(1));

    /// <summary>Searches the directed graph breadth first for a path from one resource to another.</summary>
    private static bool HasPath(string from, string to, IEnumerable<(string From, string To)> edges)
    {
        List<string> reached = [from];
        var successors = edges.ToLookup(each => each.From, each => each.To);
        // The list is also the queue: it grows while the loop walks through it.
        for (var i = 0; i < reached.Count; i++)
        {
            var newlyReached = successors[reached[i]].Except(reached).ToList();
            reached.AddRange(newlyReached);
        }

        return reached.Contains(to);
    }

    private static string GetOppositeAction(string action) =>
        action switch { "start" => "stop", "stop" => "start", "promote" => "demote", _ => "promote" };

    /// <summary>Returns whether two resources compete for a node, by an anti-colocation or for its capacity.</summary>
    private bool CompeteForNode(string one, string other) => _antiColocations.Contains((one, other))
        || (this[one] is { Utilization.Count: > 0 } && this[other] is { Utilization.Count: > 0 });

    /// <summary>Orders each member of a group before all later members.</summary>
    private void AddGroupOrders()
    {
        foreach (var members in Cluster.Groups.Select(group => GetPrimitives(group.Id)))
        {
            for (var i = 0; i < members.Length; i++)
            {
                foreach (var later in members.Skip(i + 1))
                {
                    AddOrder("start", members[i], "start", later, isSymmetrical: true);
                    AddOrder("promote", members[i], "promote", later, isSymmetrical: true);
                }
            }
        }
    }

    private void AddOrderConstraints()
    {
        foreach (var order in Cluster.Orders)
            foreach (var first in order.Firsts.SelectMany(GetPrimitives))
                foreach (var then in GetPrimitives(order.Then))
                    AddOrder(order.FirstAction, first, order.ThenAction, then, order.Symmetrical);
    }

    private void AddAntiColocations()
    {
        foreach (var colocation in Cluster.Colocations.Where(each => each.Score <= Score.MinusInfinity))
            foreach (var dependent in GetPrimitives(colocation.Dependent))
                foreach (var primary in GetPrimitives(colocation.Primary))
                    _antiColocations.UnionWith([(dependent, primary), (primary, dependent)]);
    }

    /// <summary>
    /// Adds an order. A symmetrical one also holds in reverse: "start a, then start b" implies "stop b, then stop a".
    /// </summary>
    private void AddOrder(string action, string first, string thenAction, string then, bool isSymmetrical)
    {
        _orders.Add((action, first, thenAction, then));
        if (isSymmetrical) _orders.Add((GetOppositeAction(thenAction), then, GetOppositeAction(action), first));
    }

    /// <summary>Returns the primitive resources that the id of a primitive, a group or a clone stands for.</summary>
    private string[] GetPrimitives(string id) =>
    [
        .. from each in Cluster.Groups
           from member in each.Members
           where member.Id == id || each.Id == id || each.Id + SchedulerModel.CloneSuffix == id
           select LabAgents.GetScenarioId(member),
    ];
}
