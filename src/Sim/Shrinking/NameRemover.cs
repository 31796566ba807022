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
            var isLeftUnchanged =
                entry.Key.Value is not ("cluster" or "other-cluster" or "network" or "workload" or "steps");
            if (isLeftUnchanged) entries.Add(entry);
            else if (remover.RemoveReferences(entry.Value, isTopLevel: true) is { } remaining)
                entries.Add(entry with { Value = remaining });
        }

        return file with { Entries = entries };
    }

    /// <summary>
    /// Returns the YAML node without references to the name, or null if it must be removed as a whole. A top-level
    /// section is only emptied.
    /// </summary>
    private YamlNode? RemoveReferences(YamlNode node, bool isTopLevel = false) => node switch
    {
        YamlScalar scalar => IsNamedIn(scalar.Value) ? null : scalar,
        YamlSequence list => RemoveReferences(list, isTopLevel),
        YamlMapping mapping => RemoveReferences(mapping, isTopLevel),
        _ => node,
    };

    private YamlSequence? RemoveReferences(YamlSequence list, bool isTopLevel)
    {
        var items = new List<YamlNode>();
        foreach (var item in list.Items)
            if (RemoveReferences(item) is { } remaining)
                items.Add(remaining);
        if (items.Count == list.Items.Count || isTopLevel) return list with { Items = items };
        // A list of lists is a partition, which needs at least two groups.
        var minItems = items.Count > 0 && items[0] is YamlSequence ? 2 : 1;
        return items.Count < minItems ? null : list with { Items = items };
    }

    private YamlMapping? RemoveReferences(YamlMapping mapping, bool isTopLevel)
    {
        var entries = new List<YamlEntry>();
        foreach (var entry in mapping.Entries)
        {
            // Drop an entry whose key is the name.
            if (entry.Key.Value == name) continue;
            var remaining = RemoveReferences(entry.Value);
            // If a required value is gone, such as the node of a step, then the whole mapping must go.
            if (remaining is null && !isTopLevel && !IsOptionalList(entry)) return null;
            if (remaining is not null && !BecameEmpty(entry.Value, remaining))
                entries.Add(entry with { Value = remaining });
        }

        return mapping with { Entries = entries };
    }

    /// <summary>
    /// Whether the text contains the name: alone, in a selector such as <c>owner(db)</c>, or in a constraint.
    /// </summary>
    private bool IsNamedIn(string text) => text.Split(' ', '(', ')', ',').Contains(name);

    private static bool IsOptionalList(YamlEntry entry) => entry.Key.Value is "fencing" or "resources" or "links";

    private static bool BecameEmpty(YamlNode before, YamlNode after) =>
        before is YamlMapping { Entries.Count: > 0 } && after is YamlMapping { Entries.Count: 0 };
}
