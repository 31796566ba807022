using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A node of a YAML file, with its path from the root. For each level, <c>Path</c> has the position within the parent,
/// and <c>Keys</c> the mapping key. An item of a list repeats the key of the list.
/// </summary>
internal sealed record YamlLocation(IReadOnlyList<int> Path, IReadOnlyList<string> Keys, YamlNode Node)
{
    public string Key => Keys.Count == 0 ? "" : Keys[^1];

    public YamlLocation CreateChild(int position, string key, YamlNode node) =>
        new([.. Path, position], [.. Keys, key], node);
}

/// <summary>Finds and replaces nodes of a YAML file. Every edit returns a new file.</summary>
internal static class YamlTreeEditor
{
    /// <summary>
    /// Returns every node below the root in breadth-first order, so that containers come before their contents.
    /// </summary>
    public static IReadOnlyList<YamlLocation> ListLocations(YamlMapping root)
    {
        var locations = new List<YamlLocation> { new(Path: [], Keys: [], root) };
        for (var next = 0; next < locations.Count; next++)
        {
            var location = locations[next];
            if (location.Node is YamlMapping mapping)
                for (var i = 0; i < mapping.Entries.Count; i++)
                    locations.Add(location.CreateChild(i, mapping.Entries[i].Key.Value, mapping.Entries[i].Value));
            else if (location.Node is YamlSequence list)
                for (var i = 0; i < list.Items.Count; i++)
                    locations.Add(location.CreateChild(i, location.Key, list.Items[i]));
        }

        locations.RemoveAt(0);
        return locations;
    }

    /// <summary>Returns the file with one node replaced. A null replacement removes the node.</summary>
    public static YamlMapping Replace(YamlMapping root, YamlLocation location, YamlNode? replacement) =>
        (YamlMapping)Replace(root, location.Path, depth: 0, replacement);

    private static YamlNode Replace(YamlNode node, IReadOnlyList<int> path, int depth, YamlNode? replacement)
    {
        var position = path[depth];
        var isLast = depth == path.Count - 1;
        if (node is YamlMapping mapping)
        {
            var entries = new List<YamlEntry>(mapping.Entries);
            var value = isLast ? replacement : Replace(entries[position].Value, path, depth + 1, replacement);
            if (value is null) entries.RemoveAt(position);
            else entries[position] = entries[position] with { Value = value };
            return mapping with { Entries = entries };
        }

        var items = new List<YamlNode>(((YamlSequence)node).Items);
        var item = isLast ? replacement : Replace(items[position], path, depth + 1, replacement);
        if (item is null) items.RemoveAt(position);
        else items[position] = item;
        return (YamlSequence)node with { Items = items };
    }
}
