namespace Ocf.Scenarios;

/// <summary>
/// Implements YAML's merge key <c>&lt;&lt;</c>, with which a mapping inherits the entries that it lacks from other
/// mappings.
/// </summary>
internal static class MergeKey
{
    /// <summary>
    /// Returns the entries to merge; earlier mappings win. Returns null unless the value is a mapping or a list of
    /// mappings.
    /// </summary>
    public static List<YamlEntry>? EntriesOf(YamlNode value)
    {
        var sources = value is YamlSequence list ? list.Items : [value];
        if (!sources.All(each => each is YamlMapping)) return null;
        var entries = sources.OfType<YamlMapping>().SelectMany(each => each.Entries);
        return [.. entries.DistinctBy(each => each.Key.Value)];
    }

    /// <summary>
    /// Replaces the merge key of a mapping by the merged entries. An override takes the position of the merged entry,
    /// because cluster nodes are numbered by position.
    /// </summary>
    public static YamlMapping Resolve(YamlMapping mapping, Diagnostics diagnostics)
    {
        if (mapping.Entries.FirstOrDefault(each => each.Key.IsMergeKey) is not { } merge) return mapping;
        var merged = EntriesOf(merge.Value);
        if (merged is null)
            diagnostics.Error(
                merge.Value.Place, Codes.WrongType, "'<<' takes a mapping or a list of mappings, as in '<<: *name'");
        var entries = new OrderedDictionary<string, YamlEntry>(StringComparer.Ordinal);
        foreach (var entry in mapping.Entries)
        {
            if (!entry.Key.IsMergeKey)
            {
                entries[entry.Key.Value] = entry;
            }
            else if (merged is not null)
            {
                foreach (var inherited in merged)
                    entries.TryAdd(inherited.Key.Value, inherited with { IsMerged = true });
            }
        }

        return mapping with { Entries = [.. entries.Values], Merge = merge };
    }
}
