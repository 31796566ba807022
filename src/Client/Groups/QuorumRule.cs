using System.Numerics;

namespace Ocf.Client;

/// <summary>
/// Converts a quorum rule written as a predicate (paper 4.3.2) into quorum sets. The predicate is evaluated for every
/// set of nodes before the client joins. So it never runs in a node, cannot block a view change, and is verified never
/// to let two partitions act at once.
/// </summary>
public static class QuorumRule
{
    private const int MaxNodes = 20;

    /// <summary>Returns the minimal sets of nodes that may act, for <see cref="GroupOptions.QuorumSets"/>.</summary>
    /// <param name="nodes">The names of the nodes that the rule looks at; at most 20.</param>
    /// <param name="mayAct">Returns whether the group may act if exactly these nodes have members.</param>
    /// <exception cref="ArgumentException">The rule is not safe, or has more than 64 smallest sets.</exception>
    public static IReadOnlyList<IReadOnlyList<string>> SetsOf(
        IReadOnlyList<string> nodes, Func<IReadOnlySet<string>, bool> mayAct)
    {
        if (nodes.Count is 0 or > MaxNodes || nodes.Distinct().Count() < nodes.Count)
            throw new ArgumentException($"a rule looks at 1 to {MaxNodes} different nodes", nameof(nodes));

        // A set of nodes is a bit mask, in which bit i stands for nodes[i]. So "all - set" is the complement of a set.
        var all = (1 << nodes.Count) - 1;
        var hasQuorum = new bool[all + 1];
        for (var set = 0; set <= all; set++) hasQuorum[set] = mayAct(GetNames(set).ToHashSet());
        var minimalSets = new List<IReadOnlyList<string>>();
        for (var set = 0; set <= all; set++)
        {
            if (hasQuorum[set] && hasQuorum[all - set])
                throw InvalidRule(
                    $"{Format(set)} and {Format(all - set)} could act in two partitions at once; forbid one");
            var isMinimal = hasQuorum[set];
            // Remove each node of the set in turn. The loop clears the lowest set bit in each step.
            for (var remaining = set; remaining > 0; remaining &= remaining - 1)
            {
                var subset = set - (1 << BitOperations.TrailingZeroCount(remaining));
                if (hasQuorum[subset] && !hasQuorum[set])
                    throw InvalidRule(
                        $"{Format(subset)} may act and {Format(set)} may not; a further node must do no harm");
                isMinimal &= !hasQuorum[subset];
            }

            if (isMinimal) minimalSets.Add(GetNames(set));
        }

        if (minimalSets.Count is > 0 and <= Groups.QuorumSets.MaxSets) return minimalSets;
        throw InvalidRule($"{minimalSets.Count} smallest sets of nodes may act; a group takes 1 to 64");

        string[] GetNames(int set) => [.. nodes.Where((_, index) => (set >> index & 1) == 1)];

        string Format(int set) => $"[{string.Join(", ", GetNames(set))}]";

        static ArgumentException InvalidRule(string problem) => new($"by this quorum rule {problem}");
    }
}
