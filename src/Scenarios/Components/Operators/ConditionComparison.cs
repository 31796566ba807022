using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A world that requests status snapshots from its nodes, and therefore owns the checker of L10.</summary>
internal interface IConditionTruth
{
    ConditionComparison Conditions { get; }

    /// <summary>A running node has a fencing that has not succeeded yet.</summary>
    bool IsFencingPending { get; }

    bool IsFenceDeviceBusy { get; }
}

/// <summary>
/// Checks invariant L10 (true conditions): evaluates each fact, for each node and resource, on both a node's status
/// snapshot and the ground truth. The node's answer must equal the truth, or be unknown with bounds that contain the
/// truth. A fact that changes between the request and the answer is skipped, because it has two correct values.
/// </summary>
internal sealed class ConditionComparison(IServiceTruth truth, IConditionTruth fencing) : IChecker
{
    private string? _offence;

    public Aspect Judges => Aspect.Scenario;

    public bool IsExercised { get; private set; }

    public string? Look() => _offence;

    /// <summary>Returns the true value of each fact. Called at the moment of a request.</summary>
    public IReadOnlyDictionary<string, object?> ReadTruth() =>
        Questions().ToDictionary(each => each.Text, each => Ask(LiveFacts.All[each.Fact], each.Of(each.Resource)));

    /// <summary>Compares a node's snapshot with the ground truth, and records the first difference.</summary>
    public void Compare(NodeId asked, ClusterSnapshot snapshot, IReadOnlyDictionary<string, object?> before)
    {
        var live = new StatusFacts(snapshot).All;
        var listed = snapshot.Status.Resources.Select(each => each.Id).ToList();
        foreach (var question in Questions())
        {
            var place = question.Resource < 0 ? -1 : listed.IndexOf(truth.Cluster.Resources[question.Resource].Id);
            // That node's cluster file may lack the resource.
            if (question.Resource >= 0 && place < 0) continue;
            if (question.Node is { } node && snapshot.Status.Nodes.All(each => each.Number != node.Index)) continue;
            var real = Ask(LiveFacts.All[question.Fact], question.Of(question.Resource));
            if (Ask(live[question.Fact], question.Of(place)) is not { } reported) continue;
            var hasChangedSinceRequest = !Equals(real, before.GetValueOrDefault(question.Text));
            if (hasChangedSinceRequest) continue;
            IsExercised = true;
            if (Agree(question, reported, real, snapshot.Details.Waits.Count > 0)) continue;
            if (IsExcused(question, asked, snapshot)) continue;
            _offence ??=
                $"{truth.Cluster.NameOf(asked)} says that {question.Text} is {Show(reported)}, and it is {Show(real)}";
        }
    }

    private bool Agree(
        Question question, object reported, object? real, bool isWaiting) => (question.Name, reported) switch
    {
        // The ground truth counts all failures, but a node only those since its start and the last expiry.
        ("failcount", int count) => count <= (int?)real,
        (_, CountBounds bounds) => real is not int count || (bounds.Least <= count && count <= bounds.Most),
        (_, NodeBounds bounds) =>
            real is NodeSet nodes && (bounds.Certain - nodes).IsEmpty && (nodes - bounds.Possible).IsEmpty,
        // The ground truth sees only calls of agents and devices, but a waiting plan (as between retries) is
        // unfinished.
        ("stable", false) when isWaiting || fencing.IsFencingPending => true,
        _ => reported.Equals(real),
    };

    private bool IsExcused(Question question, NodeId asked, ClusterSnapshot snapshot)
    {
        var members = snapshot.Details.View is { } view ? view.Nodes | view.Remotes : NodeSet.Of(asked);
        var hasAbandonedCall = fencing is { IsFenceDeviceBusy: true, IsFencingPending: false };
        var answer = new StatusAnswer(
            question.Name, question.Node, question.Resource, snapshot, truth.Nodes - members, hasAbandonedCall);
        return StatusDoubts.Excuse(truth, answer);
    }

    /// <summary>Lists each fact once for every node and resource that it accepts as an argument.</summary>
    private IEnumerable<Question> Questions() =>
        from fact in LiveFacts.All.Index()
        let takes = fact.Item.Parameters
        from node in takes.Contains(ParameterKind.Nodes) ? truth.Nodes.Select(each => (NodeId?)each) : [null]
        from resource in takes.Contains(ParameterKind.Resource) ? Enumerable.Range(0, truth.ResourceCount) : [-1]
        let words = new[]
        {
            node is { } known ? truth.Cluster.NameOf(known) : null,
            resource >= 0 ? truth.Cluster.Resources[resource].Id : null,
        }.OfType<string>()
        let text = takes.Count == 0 ? fact.Item.Name : $"{fact.Item.Name}({string.Join(", ", words)})"
        select new Question(fact.Index, fact.Item.Name, node, resource, text);

    /// <summary>The value of a fact, or its bounds if only those are known.</summary>
    private object? Ask(Fact fact, Argument[] arguments)
    {
        var scope = new Scope(truth, LoopNode: default);
        return fact.CreateNode(arguments, "") switch
        {
            BooleanNode holds => holds.Holds(scope),
            NumberNode number => (object?)number.Value(scope) ?? number.Bounds(scope),
            NodesNode nodes => (object?)nodes.Value(scope) ?? nodes.Bounds(scope),
            var other => throw new InvariantViolation($"{fact.Name} makes a {other.GetType().Name}"),
        };
    }

    private string Show(object? value) => value switch
    {
        NodeSet nodes => $"[{truth.Cluster.NamesOf(nodes)}]",
        NodeBounds bounds => $"between {Show(bounds.Certain)} and {Show(bounds.Possible)}",
        bool holds => holds ? "true" : "false",
        _ => $"{value ?? "undefined"}",
    };

    /// <summary>One fact, applied to a particular node and resource.</summary>
    /// <param name="Fact">The fact's index, which is the same in both lists of facts.</param>
    /// <param name="Resource">The resource's index in the ground truth; negative for none.</param>
    private sealed record Question(int Fact, string Name, NodeId? Node, int Resource, string Text)
    {
        /// <param name="resource">The index of the resource in the facts that are asked.</param>
        public Argument[] Of(int resource) =>
        [
            .. Node is { } node ? [new(new ConstantNodes(NodeSet.Of(node)), Quantifier.Each)] : Array.Empty<Argument>(),
            .. resource >= 0 ? [new([resource])] : Array.Empty<Argument>(),
        ];
    }
}
