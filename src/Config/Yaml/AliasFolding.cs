namespace Ocf.Scenarios;

/// <summary>
/// Restores the anchors, aliases and merge keys in a YAML tree before it is written. An edit of an anchored value must
/// not affect the places that refer to it. So an alias whose meaning would change is expanded, and a merge gets
/// overriding entries.
/// </summary>
internal sealed class AliasFolding
{
    /// <summary>The value of each anchor that precedes the current node, as it is after the edit.</summary>
    private readonly Dictionary<string, YamlNode> _anchors = new(StringComparer.Ordinal);

    public static YamlMapping Fold(YamlMapping file) => new AliasFolding().FoldEntries(file);

    private YamlNode FoldNode(YamlNode node)
    {
        if (node.Alias is { } alias)
        {
            var isUnchanged = _anchors.GetValueOrDefault(alias)?.ContentEquals(node) == true;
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
        var folded = entries.Select(each => each.IsMerged ? each : each with { Value = FoldNode(each.Value) });
        return mapping with { Entries = [.. folded] };
    }

    /// <summary>
    /// Returns the entries with the merge key restored, in text order and with new entries last. Returns null if there
    /// is no merge, or if it would now give other keys or another order.
    /// </summary>
    private List<YamlEntry>? TryRestoreMerge(YamlMapping mapping)
    {
        if (mapping.Merge is not { } merge) return null;
        var sources = ResolveMergeSources(merge.Value);
        if (MergeKey.EntriesOf(sources) is not { } merged) return null;
        var mergedValues = merged.ToDictionary(each => each.Key.Value, each => each.Value);
        // Write the mapping's own entries and the merge key. A merged entry is written only if the merge no longer
        // gives its value. It then counts as new: like any new entry it has the default place, and is sorted last.
        List<YamlEntry> entriesToWrite =
        [
            .. from entry in mapping.Entries.Append(merge with { Value = sources })
               where !entry.IsMerged
                   || mergedValues.GetValueOrDefault(entry.Key.Value)?.ContentEquals(entry.Value) != true
               let place = entry.IsMerged ? default : entry.Key.Place
               orderby place == default, place.Line, place.Column
               select entry,
        ];
        // Check that reading these entries back gives the same keys in the same order.
        var keys =
            entriesToWrite.SelectMany(each => each.Key.IsMergeKey ? merged : [each]).Select(each => each.Key.Value);
        return keys.Distinct().SequenceEqual(mapping.Entries.Select(each => each.Key.Value)) ? entriesToWrite : null;
    }

    /// <summary>
    /// Returns the sources of a merge as they are after the edit. A deleted source becomes an empty scalar.
    /// </summary>
    private YamlNode ResolveMergeSources(YamlNode source) => source switch
    {
        { Alias: { } name } =>
            _anchors.GetValueOrDefault(name, MappingBuilder.Word("")) with { Place = source.Place, Alias = name },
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
