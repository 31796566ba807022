using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// What a test environment provides to check invariant L10 (true conditions): the checker, and the true state of
/// fencing. Only an environment that requests status snapshots from its nodes implements it.
/// </summary>
internal interface IConditionTruth
{
    ConditionComparison Conditions { get; }

    /// <summary>Whether some running node has begun a fencing that has not succeeded yet.</summary>
    bool IsFencingPending { get; }

    bool IsFenceDeviceBusy { get; }
}

/// <summary>
/// Checks invariant L10 (true conditions): what a node's status says must agree with the ground truth.
/// </summary>
/// <remarks>
/// A "fact" is a function that conditions can call, such as <c>failcount(n1, vip)</c> or <c>stable</c>.
/// <list type="number">
/// <item>When a status snapshot is requested, <see cref="ReadTruth"/> notes the true value of every fact.</item>
/// <item>When the node answers, <see cref="Compare"/> evaluates every fact on the snapshot and on the ground truth. The
/// node's value must equal the truth, or be unknown with bounds that contain the truth.</item>
/// </list>
/// A fact that changes between the request and the answer is skipped, because it has two correct values.
/// </remarks>
internal sealed class ConditionComparison(IServiceTruth truth, IConditionTruth world) : IChecker
{
    private string? _violation;

    public Aspect Judges => Aspect.Scenario;

    public bool IsExercised { get; private set; }

    /// <summary>Returns the first violation that was found, or null.</summary>
    public string? Look() => _violation;

    /// <summary>Returns the true value of each fact. Called at the moment of a request.</summary>
    public IReadOnlyDictionary<string, object?> ReadTruth() =>
        ListQueries().ToDictionary(
            each => each.Text, each => Evaluate(LiveFacts.All[each.FactIndex], each.BuildArguments(each.Resource)));

    /// <summary>Compares a node's snapshot with the ground truth, and records the first difference.</summary>
    /// <param name="queriedNode">The node that has answered the request.</param>
    /// <param name="snapshot">Its answer.</param>
    /// <param name="truthAtRequest">What <see cref="ReadTruth"/> returned when the request was sent.</param>
    public void Compare(
        NodeId queriedNode, ClusterSnapshot snapshot, IReadOnlyDictionary<string, object?> truthAtRequest)
    {
        var snapshotFacts = new StatusFacts(snapshot).All;
        var snapshotResourceIds = snapshot.Status.Resources.Select(each => each.Id).ToList();
        foreach (var query in ListQueries())
        {
            var isAboutResource = query.Resource >= 0;
            var snapshotResourceIndex =
                isAboutResource ? snapshotResourceIds.IndexOf(truth.Cluster.Resources[query.Resource].Id) : -1;
            // The queried node's cluster file may lack the resource or the node that the query is about.
            if (isAboutResource && snapshotResourceIndex < 0) continue;
            if (query.Node is { } node && snapshot.Status.Nodes.All(each => each.Number != node.Index)) continue;
            var actual = Evaluate(LiveFacts.All[query.FactIndex], query.BuildArguments(query.Resource));
            // A fact that the node reports as unknown, without bounds, is never wrong.
            if (Evaluate(snapshotFacts[query.FactIndex], query.BuildArguments(snapshotResourceIndex))
                is not { } reported)
                continue;
            var hasChangedSinceRequest = !Equals(actual, truthAtRequest.GetValueOrDefault(query.Text));
            if (hasChangedSinceRequest) continue;
            IsExercised = true;
            var hasWaitingPlan = snapshot.Details.Waits.Count > 0;
            if (MatchesTruth(query, reported, actual, hasWaitingPlan)) continue;
            if (IsExcused(query, queriedNode, snapshot, reported)) continue;
            _violation ??=
                $"{truth.Cluster.NameOf(queriedNode)} says that {query.Text} is {FormatValue(reported)}, and it is "
                + $"{FormatValue(actual)}";
        }
    }

    private bool MatchesTruth(
        FactQuery query, object reported, object? actual, bool hasWaitingPlan) => (query.Name, reported) switch
    {
        // The ground truth counts all failures, but a node only those since its start and the last expiry.
        ("failcount", int count) => count <= (int?)actual,
        (_, CountBounds bounds) => actual is not int count || (bounds.Min <= count && count <= bounds.Max),
        (_, NodeBounds bounds) =>
            actual is NodeSet nodes && nodes.Contains(bounds.Certain) && bounds.Possible.Contains(nodes),
        // The ground truth is "stable" whenever no agent or device is being called. A node rightly reports "not
        // stable" while its plan waits, as between two retries, or while a fencing has yet to succeed.
        ("stable", false) when hasWaitingPlan || world.IsFencingPending => true,
        _ => reported.Equals(actual),
    };

    /// <summary>Returns whether an exemption allows the node's answer to differ from the truth.</summary>
    private bool IsExcused(FactQuery query, NodeId queriedNode, ClusterSnapshot snapshot, object reported)
    {
        var members = snapshot.Details.View is { } view ? view.Nodes | view.Remotes : NodeSet.Of(queriedNode);
        // A fence device may still be working on a request that no node waits for any more.
        var hasAbandonedCall = world is { IsFenceDeviceBusy: true, IsFencingPending: false };
        var absentNodes = truth.Nodes - members;
        var answer = new StatusAnswer(
            query.Name, query.Node, query.Resource, snapshot, absentNodes, hasAbandonedCall, queriedNode, reported);
        return StatusExemptions.Excuses(truth, answer);
    }

    /// <summary>
    /// Lists each fact once for every node and resource that it accepts as an argument. A fact without a node parameter
    /// gets the node null, and one without a resource parameter gets the resource -1.
    /// </summary>
    private IEnumerable<FactQuery> ListQueries() =>
        from fact in LiveFacts.All.Index()
        let parameterKinds = fact.Item.Parameters
        from node in parameterKinds.Contains(ParameterKind.Nodes) ? truth.Nodes.Select(each => (NodeId?)each) : [null]
        from resource in parameterKinds.Contains(ParameterKind.Resource)
            ? Enumerable.Range(0, truth.ResourceCount)
            : [-1]
        let argumentNames = new[]
        {
            node is { } known ? truth.Cluster.NameOf(known) : null,
            resource >= 0 ? truth.Cluster.Resources[resource].Id : null,
        }.OfType<string>()
        let text = parameterKinds.Count == 0 ? fact.Item.Name : $"{fact.Item.Name}({string.Join(", ", argumentNames)})"
        select new FactQuery(fact.Index, fact.Item.Name, node, resource, text);

    /// <summary>The value of a fact, or its bounds if only those are known.</summary>
    private object? Evaluate(Fact fact, Argument[] arguments)
    {
        var scope = new Scope(truth, LoopNode: default);
        // CreateNode builds the node of an expression tree that calls the fact. It is unrelated to a cluster's nodes.
        return fact.CreateNode(arguments, "") switch
        {
            BooleanNode boolean => boolean.Holds(scope),
            NumberNode number => (object?)number.Value(scope) ?? number.Bounds(scope),
            NodesNode nodes => (object?)nodes.Value(scope) ?? nodes.Bounds(scope),
            var other => throw new InvariantViolation($"{fact.Name} makes a {other.GetType().Name}"),
        };
    }

    private string FormatValue(object? value) => value switch
    {
        NodeSet nodes => $"[{truth.Cluster.NamesOf(nodes)}]",
        NodeBounds bounds => $"between {FormatValue(bounds.Certain)} and {FormatValue(bounds.Possible)}",
        bool boolean => boolean ? "true" : "false",
        _ => $"{value ?? "undefined"}",
    };

    /// <summary>One fact, applied to a particular node and resource.</summary>
    /// <param name="FactIndex">The fact's index, which is the same in <c>LiveFacts</c> and <c>StatusFacts</c>.</param>
    /// <param name="Resource">The resource's index in the ground truth; negative for none.</param>
    private sealed record FactQuery(int FactIndex, string Name, NodeId? Node, int Resource, string Text)
    {
        /// <summary>Builds the arguments of the fact: its node and its resource, if it has them.</summary>
        /// <param name="resource">
        /// The resource's index, which differs between the ground truth and a snapshot; negative for none.
        /// </param>
        public Argument[] BuildArguments(int resource) =>
        [
            .. Node is { } node ? [new(new ConstantNodes(NodeSet.Of(node)), Quantifier.Each)] : Array.Empty<Argument>(),
            .. resource >= 0 ? [new([resource])] : Array.Empty<Argument>(),
        ];
    }
}
