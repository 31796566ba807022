namespace Ocf.Scenarios;

/// <summary>
/// Restores the anchors (<c>&amp;name</c>), aliases (<c>*name</c>) and merge keys (<c>&lt;&lt;</c>) in a YAML tree
/// before it is written.
/// </summary>
/// <remarks>
/// The input tree is expanded: each alias has been replaced by a copy of the anchored value, and each merge key by the
/// entries that the mapping inherits through it. The nodes only remember how they were written. An edit of an anchored
/// value must not affect the places that refer to it. So an alias is restored only if its anchor still has the same
/// value, and an inherited entry is written out if the merge would now give it another value.
/// </remarks>
internal sealed class AliasFolding
{
    /// <summary>The value of each anchor that precedes the current node, as it is after the edit.</summary>
    private readonly Dictionary<string, YamlNode> _anchors = new(StringComparer.Ordinal);

    public static YamlMapping Fold(YamlMapping file) => new AliasFolding().FoldEntries(file);

    private YamlNode FoldNode(YamlNode node)
    {
        if (node.Alias is { } alias)
        {
            var isUnchanged = _anchors.TryGetValue(alias, out var anchored) && anchored.ContentEquals(node);
            return isUnchanged ? new YamlAlias(node.Place, alias) : node;
        }

        var folded = node switch
        {
            YamlSequence list => list with { Items = [.. list.Items.Select(FoldNode)] },
            YamlMapping mapping => FoldEntries(mapping),
            _ => node,
        };
        if (node.Anchor is not { } anchor) return folded;
        _anchors[anchor] = node;
        return new YamlAnchored(node.Place, anchor, folded);
    }

    private YamlMapping FoldEntries(YamlMapping mapping)
    {
        var entries = TryRestoreMerge(mapping) ?? mapping.Entries;
        // An inherited entry that is written out stays expanded: any anchors in it belong to the mapping it came from.
        var folded = entries.Select(each => each.IsMerged ? each : each with { Value = FoldNode(each.Value) });
        return mapping with { Entries = [.. folded] };
    }

    /// <summary>
    /// Returns the entries to write for a mapping that had a merge key: its own entries, the merge key, and the
    /// inherited entries that need overriding. Returns null if the mapping had no merge key, or if the merge would now
    /// give other keys or another order. The mapping is then written expanded.
    /// </summary>
    private List<YamlEntry>? TryRestoreMerge(YamlMapping mapping)
    {
        if (mapping.Merge is not { } mergeKeyEntry) return null;
        var sources = ResolveMergeSources(mergeKeyEntry.Value);
        if (MergeKey.EntriesOf(sources) is not { } inheritedEntries) return null;
        var inheritedValues = inheritedEntries.ToDictionary(each => each.Key.Value, each => each.Value);
        var candidates = mapping.Entries.Append(mergeKeyEntry with { Value = sources });
        // Leave out the entries that the merge key will supply again.
        var entriesToWrite = SortInTextOrder(candidates.Where(each => !IsStillInherited(each))).ToList();

        // Check that reading these entries back gives the same keys in the same order.
        var entriesReadBack = entriesToWrite.SelectMany(each => each.Key.IsMergeKey ? inheritedEntries : [each]);
        var keysReadBack = entriesReadBack.Select(each => each.Key.Value).Distinct();
        return keysReadBack.SequenceEqual(mapping.Entries.Select(each => each.Key.Value)) ? entriesToWrite : null;

        // Whether the entry came through the merge key, and the merge still gives it the same value.
        bool IsStillInherited(YamlEntry entry) => entry.IsMerged
            && inheritedValues.TryGetValue(entry.Key.Value, out var value) && value.ContentEquals(entry.Value);
    }

    /// <summary>
    /// Sorts entries by their position in the text, with the new ones last. An entry is new if an edit has added it, in
    /// which case it has the default place, or if it was inherited, so that its place is in another mapping.
    /// </summary>
    private static IEnumerable<YamlEntry> SortInTextOrder(IEnumerable<YamlEntry> entries) =>
        from entry in entries
        let place = entry.IsMerged ? default : entry.Key.Place
        let isNew = place == default
        orderby isNew, place.Line, place.Column
        select entry;

    /// <summary>
    /// Returns the sources of a merge, that is, the mappings that it inherits from, as they are after the edit. A
    /// deleted source becomes an empty scalar, which is no valid source, so that the merge is given up.
    /// </summary>
    private YamlNode ResolveMergeSources(YamlNode source) => source switch
    {
        { Alias: { } name } =>
            _anchors.GetValueOrDefault(name, MappingBuilder.CreateScalar("")) with { Place = source.Place,
                Alias = name },
        YamlSequence list => list with { Items = [.. list.Items.Select(ResolveMergeSources)] },
        _ => source,
    };
}

/// <summary><c>*name</c>, in a folded tree only.</summary>
internal sealed record YamlAlias(Place Place, string Name) : YamlNode(Place)
{
    public override string Kind => "an alias";
}

/// <summary><c>&amp;name value</c>, in a folded tree only.</summary>
internal sealed record YamlAnchored(Place Place, string Name, YamlNode Value) : YamlNode(Place)
{
    public override string Kind => Value.Kind;
}
