using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Removes a node, resource or device from a scenario file, along with every reference to it. A step about it alone is
/// removed; a list that also names others only gets shorter.
/// </summary>
internal sealed class NameRemover(string name)
{
    public static YamlMapping Remove(YamlMapping file, string name)
    {
        var remover = new NameRemover(name);
        var entries = new List<YamlEntry>();
        foreach (var entry in file.Entries)
        {
            var isText = entry.Key.Value is not ("cluster" or "other-cluster" or "network" or "workload" or "steps");
            if (isText) entries.Add(entry);
            else if (remover.Without(entry.Value, isTop: true) is { } rest) entries.Add(entry with { Value = rest });
        }

        return file with { Entries = entries };
    }

    /// <summary>
    /// Returns the YAML node without references to the name, or null if it must be removed as a whole. A top-level
    /// section is only emptied.
    /// </summary>
    private YamlNode? Without(YamlNode node, bool isTop = false) => node switch
    {
        YamlScalar scalar => IsNamedIn(scalar.Value) ? null : scalar,
        YamlSequence list => Without(list, isTop),
        YamlMapping mapping => Without(mapping, isTop),
        _ => node,
    };

    private YamlSequence? Without(YamlSequence list, bool isTop)
    {
        var items = new List<YamlNode>();
        foreach (var item in list.Items)
            if (Without(item) is { } rest)
                items.Add(rest);
        if (items.Count == list.Items.Count || isTop) return list with { Items = items };
        // A list of lists is a partition, which needs at least two groups.
        var least = items.Count > 0 && items[0] is YamlSequence ? 2 : 1;
        return items.Count < least ? null : list with { Items = items };
    }

    private YamlMapping? Without(YamlMapping mapping, bool isTop)
    {
        var entries = new List<YamlEntry>();
        foreach (var entry in mapping.Entries)
        {
            if (entry.Key.Value == name) continue;
            var rest = Without(entry.Value);
            if (rest is null && !isTop && !IsList(entry)) return null;
            if (rest is not null && !IsEmptied(entry.Value, rest)) entries.Add(entry with { Value = rest });
        }

        return mapping with { Entries = entries };
    }

    /// <summary>
    /// Whether the text contains the name: alone, in a selector such as <c>owner(db)</c>, or in a constraint.
    /// </summary>
    private bool IsNamedIn(string text) => text.Split(' ', '(', ')', ',').Contains(name);

    private static bool IsList(YamlEntry entry) => entry.Key.Value is "fencing" or "resources" or "links";

    private static bool IsEmptied(YamlNode before, YamlNode after) =>
        before is YamlMapping { Entries.Count: > 0 } && after is YamlMapping { Entries.Count: 0 };
}
