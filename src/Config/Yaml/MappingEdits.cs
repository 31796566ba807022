namespace Ocf.Scenarios;

/// <summary>
/// Non-destructive edits of a YAML tree. Unchanged nodes remain the same objects, so that their original text is kept.
/// </summary>
internal static class MappingEdits
{
    /// <param name="value">Null removes the key.</param>
    public static YamlMapping Put(this YamlMapping mapping, string key, YamlNode? value)
    {
        var isKnown = mapping.Find(key) is not null;
        var entries = mapping.Entries.Where(each => value is not null || each.Key.Value != key)
            .Select(each => each.Key.Value == key && value is not null ? each with { Value = value } : each);
        return mapping with
        {
            Entries = isKnown || value is null
                ? [.. entries]
                : [.. entries, new YamlEntry(MappingBuilder.Word(key), value)],
        };
    }

    /// <summary>
    /// Sets a value in the nested mapping <c>inside</c>. An empty value removes the key, and removing the last key
    /// removes that mapping.
    /// </summary>
    public static YamlMapping Put(this YamlMapping mapping, string inside, string key, string value)
    {
        var inner = mapping.Find(inside) as YamlMapping ?? new YamlMapping(Place: default, Entries: []);
        inner = inner.Put(key, value == "" ? null : MappingBuilder.Word(value));
        return mapping.Put(inside, inner.Entries.Count == 0 ? null : inner);
    }

    /// <summary>Replaces the items of a list. An empty list removes the key.</summary>
    public static YamlMapping PutItems(this YamlMapping mapping, string key, IReadOnlyList<YamlNode> items)
    {
        var list = mapping.Find(key) as YamlSequence ?? new YamlSequence(Place: default, Items: []);
        return mapping.Put(key, items.Count == 0 ? null : list with { Items = items });
    }

    public static IReadOnlyList<YamlNode> ItemsOf(this YamlMapping mapping, string key) =>
        (mapping.Find(key) as YamlSequence)?.Items ?? [];

    public static string TextOf(this YamlMapping mapping, string key) =>
        (mapping.Find(key) as YamlScalar)?.Value ?? "";

    public static bool? FlagOf(this YamlMapping mapping, string key) => (mapping.Find(key) as YamlScalar)?.Flag;

    /// <summary>
    /// Returns the key that names this node in a mapping keyed by node names, in the mapping's spelling. Null if there
    /// is none.
    /// </summary>
    public static string? KeyOfNode(this YamlMapping mapping, string node) => mapping.Entries
        .Select(each => each.Key.Value).FirstOrDefault(key => Configuration.NodeName.Same(key, node));
}
