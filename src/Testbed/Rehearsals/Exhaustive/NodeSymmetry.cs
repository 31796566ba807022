using System.Text.RegularExpressions;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Finds faults that are symmetric to another fault, so that the exhaustive rehearsal need not run both. This applies
/// only to the first fault of a sequence.
/// </summary>
/// <remarks>
/// Identically configured nodes are not interchangeable in general, because their order breaks ties: it decides the
/// next coordinator and the placement of resources. But neighbours in that order are, if the fault keeps the node out
/// of the cluster. With the nodes a, b, c and d, losing b leaves (a, c, d) and losing c leaves (a, b, d). These differ
/// only in the name of the middle node.
/// </remarks>
internal sealed class NodeSymmetry(SearchSpace space)
{
    private readonly string _clusterYaml = space.Frame.Cluster;

    /// <summary>
    /// Encodes what a node does in the settled cluster: whether it is the coordinator, and one letter for each resource
    /// (p for promoted, a for active, - for neither). Neighbours are symmetric only if this text is equal too.
    /// </summary>
    public static string DescribeRole(NodeId node, IFacts facts)
    {
        var isCoordinator = facts.ViewOf(node)?.Coordinator == node;
        return $"{isCoordinator} " + string.Concat(Enumerable.Range(0, facts.ResourceCount).Select(LetterOf));

        char LetterOf(int resource)
        {
            if (facts.PromotedOn(resource).Contains(node)) return 'p';
            return facts.ActiveOn(resource).Contains(node) ? 'a' : '-';
        }
    }

    /// <summary>
    /// Returns an earlier fault that is symmetric to <c>fault</c>, and whose results can stand for both; null if there
    /// is none.
    /// </summary>
    /// <param name="roles">For each node, the results of <see cref="DescribeRole"/>, one for each seed.</param>
    public SearchedFault? FindSymmetricFault(SearchedFault fault, ILookup<NodeId, string> roles)
    {
        // A full search (--full) uses no symmetry. Nor does a fault that does not keep exactly one node out.
        if (space.IsFull || fault.RemovedNode is not var (kind, node)) return null;
        // The neighbour is the nearest earlier node that a fault of the same kind removes.
        var neighbourFault = space.Faults.LastOrDefault(
            each => each.RemovedNode is { } other && other.Kind == kind && other.Node.Index < node.Index);
        if (neighbourFault is not { RemovedNode.Node: var neighbour }) return null;
        var hasSameRoles = roles[neighbour].SequenceEqual(roles[node]);
        if (!hasSameRoles || !AreInterchangeable(neighbour, node)) return null;
        // The neighbour's fault may itself be symmetric to an earlier one, and is then not run either.
        return FindSymmetricFault(neighbourFault, roles) ?? neighbourFault;
    }

    /// <summary>
    /// Returns whether the cluster file stays the same when the two node names are swapped, including within the ids of
    /// their fence devices.
    /// </summary>
    private bool AreInterchangeable(NodeId one, NodeId other)
    {
        var left = space.Cluster.Cluster.NameOf(one);
        var right = space.Cluster.Cluster.NameOf(other);
        // Matches either name, unless a letter or digit adjoins it.
        var namePattern = $"(?<![A-Za-z0-9])({Regex.Escape(left)}|{Regex.Escape(right)})(?![A-Za-z0-9])";
        var swapped = Regex.Replace(_clusterYaml, namePattern, found => found.Value == left ? right : left);
        return Canonicalize(Parse(swapped)) == Canonicalize(Parse(_clusterYaml));
    }

    private static YamlNode? Parse(string text)
    {
        var source = new SourceText("cluster", text);
        return YamlTree.Read(source, new Diagnostics(source));
    }

    /// <summary>
    /// Returns a canonical, sorted form of the YAML. Addresses are left out, because they mean nothing in the
    /// simulator.
    /// </summary>
    private static string Canonicalize(YamlNode? node) => node switch
    {
        YamlMapping mapping => JoinSorted(
            from each in mapping.Entries
            where each.Key.Value != "address"
            select $"{each.Key.Value}:{Canonicalize(each.Value)}"),
        YamlSequence sequence => JoinSorted(sequence.Items.Select(Canonicalize)),
        _ => (node as YamlScalar)?.Value ?? "",
    };

    private static string JoinSorted(IEnumerable<string> parts) =>
        $"({string.Join(',', parts.Order(StringComparer.Ordinal))})";
}
