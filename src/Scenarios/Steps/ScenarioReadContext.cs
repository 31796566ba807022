using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The state that the readers of a scenario's sections share: the cluster, the known names and verbs, and the reader
/// that collects errors.
/// </summary>
internal sealed class ScenarioReadContext(
    ValueReader values, ClusterConfiguration cluster, ConditionNames names, VerbList verbs)
{
    public VerbList Verbs => verbs;

    public ValueReader Values => values;

    public ClusterConfiguration Cluster => cluster;

    public ConditionNames Names => names;

    /// <summary>Validates a command that edits the cluster file. Returns an error message, or null.</summary>
    public required Func<string, string?> CheckEdit { get; init; }

    /// <summary>For the verbs that act on <c>other-cluster</c>; null if the file has none.</summary>
    public ScenarioReadContext? OtherCluster { get; init; }

    public void ReportError(Place place, string code, string message) => values.Diagnostics.Error(place, code, message);

    /// <summary>Returns the index of the step with the given id, or reports an error and returns -1.</summary>
    public int ResolveStep(YamlNode? node, string keyName)
    {
        if (values.Scalar(node, keyName) is not { } id) return -1;
        var step = names.FindStep(id.Value);
        if (step < 0)
            ReportError(id.Place, Codes.UnknownStep,
                $"unknown step '{id.Value}'.{Suggestion.Hint(id.Value, names.Steps, "steps")}");
        return step;
    }

    /// <summary>Returns the node with the given name, or reports an error and returns null.</summary>
    public NodeId? ResolveNode(YamlScalar name)
    {
        if (cluster.FindNode(name.Value) is { } node) return node;
        ReportError(name.Place, Codes.UnknownNode, name.Value == "$node"
            ? "only the names of nodes can stand here; to cut '$node' off, use 'unplug' or 'drop'"
            : $"unknown node '{name.Value}'.{Suggestion.Hint(name.Value, names.Nodes, "nodes")}");
        return null;
    }
}
