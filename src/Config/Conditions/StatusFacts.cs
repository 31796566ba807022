using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Implements the facts of <see cref="LiveFacts"/> from one snapshot of a live cluster's status. A fact is something
/// that a condition can test: a word such as <c>dc</c>, or a function such as <c>quorate(alice)</c>.
/// </summary>
/// <remarks>
/// The status may lack some nodes, so counts and node sets are "bounded": they have a lower and an upper bound instead
/// of an exact value. In the lookups below, a trailing "(" selects the function of a name, and not the word.
/// </remarks>
internal sealed class StatusFacts(ClusterSnapshot snapshot)
{
    private readonly ClusterConditions _cluster = new(snapshot);

    public IReadOnlyList<Fact> All =>
    [
        DefineNodeCount("impaired", node => _cluster.ReadGauge(PeerReporter.ImpairedLinks, node)),
        Fact.Of("members", GetHelpText("members"), _ => _cluster.Members),
        Fact.OfNode("members", GetHelpText("members("), (_, node) => _cluster.GetMembersSeenBy(node)),
        DefineNodePredicate("member", node => _cluster.Members?.Contains(node)),
        DefineNodeCount("level", _cluster.GetProtocolLevel),
        Fact.Of("dc", GetHelpText("dc"), _ => _cluster.Coordinator),
        DefineNodePredicate("quorate", _cluster.IsQuorate),
        DefineNodeCount("group_members", node => _cluster.ReadGauge(GroupMessaging.MembersGauge, node)),
        DefineNodeCount("revision", node => _cluster.ReadGauge(ReplicatedState.RevisionGauge, node)),
        DefineNodeCount("commits", node => _cluster.ReadGauge(TransactionMonitor.CommitsGauge, node)),
        DefineNodeCount("attributes", node => _cluster.ReadGauge(NodeAttributes.KnownGauge, node)),
        DefineNodeCount("locks", _cluster.CountLocksOn),
        DefineNodeCount("grants", node => _cluster.ReadGauge(LockManager.GrantsGauge, node)),
        DefineNodeCount("deadlocks", node => _cluster.ReadGauge(LockManager.DeadlocksGauge, node)),
        DefineNodePredicate("fenced", _cluster.IsFenced),
        DefineNodePredicate("has_storage", _cluster.HasStorage),
        DefineResourceCount("active", indices => Resources.GetActiveNodes(indices).Count),
        Fact.OfResources("running", GetHelpText("running("), (_, indices) => Resources.AreRunning(indices)),
        DefineResourceNodes("owner", Resources.GetActiveNodes),
        DefineResourceCount("promoted", indices => Resources.GetPromotedNodes(indices).Count),
        DefineResourceNodes("primary", Resources.GetPromotedNodes),
        DefineResourceCount("failcount", Resources.GetFailCount),
        FindLiveFact("active_on(").WithImplementation(CreateActiveOnExpression),
        DefineNodePredicate("standby", _cluster.IsStandby),
        Fact.Of("stable", GetHelpText("stable"), _ => _cluster.IsStable),
        DefineNodeCount("awaited", _cluster.CountAwaitedClients),
    ];

    private ResourceConditions Resources => _cluster.Resources;

    /// <summary>
    /// Evaluates a condition. Returns true, false or null for unknown, together with the values of its parts.
    /// </summary>
    /// <exception cref="FormatException">The condition cannot be read.</exception>
    public (bool? Holds, string Explanation) EvaluateCondition(string condition) =>
        Condition.Of(condition, BuildConfiguration(snapshot.Status), All).Evaluate();

    /// <summary>Implements <c>active_on(nodes)</c> and <c>active_on(nodes, resource)</c>.</summary>
    private BoundedSum CreateActiveOnExpression(Argument[] arguments, string text)
    {
        var resources = arguments.Length > 1 ? arguments[1].Indices : null;
        return new BoundedSum(node => Resources.CountActiveOn(node, resources), arguments[0].Nodes) { Text = text };
    }

    private static Fact DefineNodePredicate(string name, Func<NodeId, bool?> evaluate) =>
        Fact.OfNode(name, GetHelpText($"{name}("), (_, node) => evaluate(node));

    private static Fact DefineNodeCount(string name, Func<NodeId, int?> evaluate) =>
        FindLiveFact($"{name}(").WithImplementation(
            (arguments, text) =>
                new BoundedSum(node => CountBounds.FromCount(evaluate(node)), arguments[0].Nodes) { Text = text });

    private static Fact DefineResourceCount(string name, Func<int[], CountBounds> evaluate) =>
        FindLiveFact($"{name}(")
            .WithImplementation((arguments, text) => new BoundedNumber(evaluate(arguments[0].Indices)) { Text = text });

    private static Fact DefineResourceNodes(string name, Func<int[], NodeBounds> evaluate) =>
        FindLiveFact($"{name}(")
            .WithImplementation((arguments, text) => new BoundedNodes(evaluate(arguments[0].Indices)) { Text = text });

    private static string GetHelpText(string key) => FindLiveFact(key).Usage;

    /// <summary>
    /// Finds a fact of <see cref="LiveFacts"/>. A word and a function may have the same name, as <c>members</c> does.
    /// </summary>
    /// <param name="key">The name of a word, or the name of a function followed by an opening parenthesis.</param>
    private static Fact FindLiveFact(string key) =>
        LiveFacts.All.First(each => each.Name + (each.Parameters.Count > 0 ? "(" : "") == key);

    /// <summary>
    /// Builds a minimal configuration from the status, just enough to resolve the names in a condition.
    /// </summary>
    private static ClusterConfiguration BuildConfiguration(StatusTold status)
    {
        // Nodes are indexed by their numbers. A number that no node has keeps the placeholder Gap.
        var nodes = Enumerable.Repeat(NodeConfiguration.Gap, status.Nodes.Max(node => node.Number) + 1).ToArray();
        foreach (var node in status.Nodes)
            nodes[node.Number] = new NodeConfiguration(node.Name) { IsRemote = node.IsRemote };
        var nextResourceIndex = 0;
        var groups = new List<ResourceGroup>();
        foreach (var groupMembers in status.Resources.GroupBy(resource => resource.Group))
        {
            Resource[] members =
            [
                .. from resource in groupMembers
                   select new Resource(
                       nextResourceIndex++,
                       resource.Id,
                       resource.Agent,
                       Parameters: [],
                       Monitor: default,
                       StartTimeout: default,
                       StopTimeout: default,
                       MonitorTimeout: default,
                       MigrationThreshold: 0,
                       FailureTimeout: default),
            ];
            groups.Add(
                new ResourceGroup(groups.Count, groupMembers.Key, members, Scores: [], Stickiness: 0,
                    !groupMembers.First().IsDisabled));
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
