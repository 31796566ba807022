using System.Text.RegularExpressions;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Which first faults need no row of their own. Nodes that the file treats alike are not interchangeable, because their
/// order breaks ties: it decides who coordinates next, and who gets a resource. But if one of two neighbours in that
/// order stays out of the cluster, the others have the same order whichever it is.
/// </summary>
internal sealed class NodeSymmetry(SearchSpace space)
{
    private readonly string _cluster = space.Frame.Cluster;

    /// <summary>What the node does in the calm cluster. Neighbours are alike only if this is equal too.</summary>
    public static string RoleOf(NodeId node, IFacts facts) => $"{facts.ViewOf(node)?.Coordinator == node} "
        + string.Concat(Enumerable.Range(0, facts.ResourceCount).Select(resource =>
            facts.PromotedOn(resource).Contains(node) ? 'p' : facts.ActiveOn(resource).Contains(node) ? 'a' : '-'));

    /// <summary>An earlier fault whose row is the mirror image of this one's; null if there is none.</summary>
    /// <param name="roles">Of each node, with all seeds.</param>
    public SearchedFault? FindTwin(SearchedFault fault, ILookup<NodeId, string> roles)
    {
        if (space.IsFull || fault.Removes is not var (kind, node)) return null;
        var before = space.Faults.LastOrDefault(
            each => each.Removes is { } other && other.Kind == kind && other.Node.Index < node.Index);
        if (before is not { Removes.Node: var neighbour } || !roles[neighbour].SequenceEqual(roles[node])) return null;
        return AreAlike(neighbour, node) ? FindTwin(before, roles) ?? before : null;
    }

    /// <summary>The file is the same with both names swapped, also within the ids of their own fence devices.</summary>
    private bool AreAlike(NodeId one, NodeId other)
    {
        var (left, right) = (space.Cluster.Cluster.NameOf(one), space.Cluster.Cluster.NameOf(other));
        var names = $"(?<![A-Za-z0-9])({Regex.Escape(left)}|{Regex.Escape(right)})(?![A-Za-z0-9])";
        var swapped = Regex.Replace(_cluster, names, found => found.Value == left ? right : left);
        return Sorted(Parse(swapped)) == Sorted(Parse(_cluster));
    }

    private static YamlNode? Parse(string text)
    {
        var source = new SourceText("cluster", text);
        return YamlTree.Read(source, new Diagnostics(source));
    }

    /// <summary>Without addresses, which mean nothing in the simulator.</summary>
    private static string Sorted(YamlNode? node) => node switch
    {
        YamlMapping mapping => Join(
            from each in mapping.Entries
            where each.Key.Value != "address"
            select $"{each.Key.Value}:{Sorted(each.Value)}"),
        YamlSequence sequence => Join(sequence.Items.Select(Sorted)),
        _ => (node as YamlScalar)?.Value ?? "",
    };

    private static string Join(IEnumerable<string> parts) =>
        $"({string.Join(',', parts.Order(StringComparer.Ordinal))})";
}
