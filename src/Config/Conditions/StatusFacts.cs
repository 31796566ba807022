using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Implements the facts of <see cref="LiveFacts"/> from one snapshot of a live cluster's status.</summary>
internal sealed class StatusFacts(ClusterSnapshot snapshot)
{
    private readonly ClusterConditions _nodes = new(snapshot);

    public IReadOnlyList<Fact> All =>
    [
        Number("impaired", node => _nodes.Read(PeerReports.ImpairedLinks, node)),
        Fact.Of("members", UsageOf("members"), _ => _nodes.Members),
        Fact.OfNode("members", UsageOf("members("), (_, node) => _nodes.MembersOf(node)),
        Predicate("member", node => _nodes.Members?.Contains(node)),
        Number("level", _nodes.LevelOf),
        Fact.Of("dc", UsageOf("dc"), _ => _nodes.Coordinator),
        Predicate("quorate", _nodes.IsQuorate),
        Number("group_members", node => _nodes.Read(GroupMessaging.MembersGauge, node)),
        Number("revision", node => _nodes.Read(ReplicatedState.RevisionGauge, node)),
        Number("commits", node => _nodes.Read(TransactionMonitor.CommitsGauge, node)),
        Number("attributes", node => _nodes.Read(NodeAttributes.KnownGauge, node)),
        Number("locks", _nodes.LocksOn),
        Number("grants", node => _nodes.Read(LockManager.GrantsGauge, node)),
        Number("deadlocks", node => _nodes.Read(LockManager.DeadlocksGauge, node)),
        Predicate("fenced", _nodes.IsFenced),
        Predicate("has_storage", _nodes.HasStorage),
        Count("active", some => Resources.ActiveOn(some).Count),
        Fact.OfResources("running", UsageOf("running("), (_, some) => Resources.AreRunning(some)),
        Nodes("owner", Resources.ActiveOn),
        Count("promoted", some => Resources.PromotedOn(some).Count),
        Nodes("primary", Resources.PromotedOn),
        Count("failcount", Resources.FailCount),
        Find("active_on(").AnsweredBy(CreateActiveOnNode),
        Predicate("standby", _nodes.IsStandby),
        Fact.Of("stable", UsageOf("stable"), _ => _nodes.IsStable),
        Number("awaited", _nodes.ClientsAwaitedBy),
    ];

    private ResourceConditions Resources => _nodes.Resources;

    /// <summary>
    /// Evaluates a condition. Returns true, false or null for unknown, together with the values of its parts.
    /// </summary>
    /// <exception cref="FormatException">The condition cannot be read.</exception>
    public (bool? Holds, string Explanation) Judge(string condition) =>
        Condition.Of(condition, ClusterOf(snapshot.Status), All).Evaluate();

    /// <summary>Implements <c>active_on(nodes)</c> and <c>active_on(nodes, resource)</c>.</summary>
    private BoundedSum CreateActiveOnNode(Argument[] given, string text)
    {
        var resources = given.Length > 1 ? given[1].Indices : null;
        return new BoundedSum(node => Resources.CountActiveOn(node, resources), given[0].Nodes) { Text = text };
    }

    private static Fact Predicate(string name, Func<NodeId, bool?> ask) =>
        Fact.OfNode(name, UsageOf($"{name}("), (_, node) => ask(node));

    private static Fact Number(string name, Func<NodeId, int?> ask) => Find($"{name}(").AnsweredBy(
        (given, text) => new BoundedSum(node => CountBounds.Of(ask(node)), given[0].Nodes) { Text = text });

    private static Fact Count(string name, Func<int[], CountBounds> ask) =>
        Find($"{name}(").AnsweredBy((given, text) => new BoundedNumber(ask(given[0].Indices)) { Text = text });

    private static Fact Nodes(string name, Func<int[], NodeBounds> ask) =>
        Find($"{name}(").AnsweredBy((given, text) => new BoundedNodes(ask(given[0].Indices)) { Text = text });

    private static string UsageOf(string start) => Find(start).Usage;

    /// <summary>
    /// Finds a fact of <see cref="LiveFacts"/>. A word and a function may have the same name, as <c>members</c> does.
    /// </summary>
    /// <param name="start">The name of a word, or the name of a function followed by an opening parenthesis.</param>
    private static Fact Find(string start) =>
        LiveFacts.All.First(each => each.Name + (each.Parameters.Count > 0 ? "(" : "") == start);

    /// <summary>
    /// Builds a minimal configuration from the status, just enough to resolve the names in a condition.
    /// </summary>
    private static ClusterConfiguration ClusterOf(StatusTold status)
    {
        var nodes = Enumerable.Repeat(NodeConfiguration.Gap, status.Nodes.Max(node => node.Number) + 1).ToArray();
        foreach (var node in status.Nodes)
            nodes[node.Number] = new NodeConfiguration(node.Name) { IsRemote = node.IsRemote };
        var count = 0;
        var groups = new List<ResourceGroup>();
        foreach (var its in status.Resources.GroupBy(one => one.Group))
        {
            Resource[] members =
            [
                .. from one in its
                   select new Resource(
                       count++,
                       one.Id,
                       one.Agent,
                       Parameters: [],
                       Monitor: default,
                       StartTimeout: default,
                       StopTimeout: default,
                       MonitorTimeout: default,
                       MigrationThreshold: 0,
                       FailureTimeout: default),
            ];
            groups.Add(
                new ResourceGroup(groups.Count, its.Key, members, Scores: [], Stickiness: 0, !its.First().IsDisabled));
        }

        return new ClusterConfiguration(
            Name: "",
            nodes,
            new QuorumOptions(),
            TimingOptions.Default,
            ClusterProperties.Default,
            Fencing: [],
            groups);
    }
}
