namespace Ocf.Scenarios;

/// <summary>
/// Non-destructive edits of a YAML tree. Unchanged nodes remain the same objects, so that their original text is kept.
/// </summary>
internal static class MappingEdits
{
    /// <summary>Returns the mapping with a key set. An existing key keeps its position; a new one is last.</summary>
    /// <param name="value">Null removes the key.</param>
    public static YamlMapping Put(this YamlMapping mapping, string key, YamlNode? value)
    {
        if (value is null) return mapping with { Entries = [.. mapping.Entries.Where(each => each.Key.Value != key)] };
        if (mapping.Find(key) is not null) return mapping.With(key, value);
        return mapping with { Entries = [.. mapping.Entries, new YamlEntry(MappingBuilder.CreateScalar(key), value)] };
    }

    /// <summary>
    /// Sets a value in the nested mapping under <paramref name="sectionKey"/>. An empty value removes the key, and
    /// removing the last key removes that mapping.
    /// </summary>
    public static YamlMapping Put(this YamlMapping mapping, string sectionKey, string key, string value)
    {
        var section = mapping.Find(sectionKey) as YamlMapping ?? new YamlMapping(Place: default, Entries: []);
        section = section.Put(key, value == "" ? null : MappingBuilder.CreateScalar(value));
        return mapping.Put(sectionKey, section.Entries.Count == 0 ? null : section);
    }

    /// <summary>Replaces the items of a list. An empty list removes the key.</summary>
    public static YamlMapping PutItems(this YamlMapping mapping, string key, IReadOnlyList<YamlNode> items)
    {
        var list = mapping.Find(key) as YamlSequence ?? new YamlSequence(Place: default, Items: []);
        return mapping.Put(key, items.Count == 0 ? null : list with { Items = items });
    }

    /// <summary>Returns the items of the list under a key, or none if there is no such list.</summary>
    public static IReadOnlyList<YamlNode> ItemsOf(this YamlMapping mapping, string key) =>
        (mapping.Find(key) as YamlSequence)?.Items ?? [];

    /// <summary>Returns the scalar under a key, or an empty string if there is no such scalar.</summary>
    public static string TextOf(this YamlMapping mapping, string key) =>
        (mapping.Find(key) as YamlScalar)?.Value ?? "";

    /// <summary>Returns the Boolean under a key, or null if the key is absent or its value is no Boolean.</summary>
    public static bool? FlagOf(this YamlMapping mapping, string key) => (mapping.Find(key) as YamlScalar)?.Flag;

    /// <summary>
    /// Returns the key that names this node in a mapping keyed by node names, in the mapping's spelling. Null if there
    /// is none.
    /// </summary>
    public static string? KeyOfNode(this YamlMapping mapping, string node) => mapping.Entries
        .Select(each => each.Key.Value).FirstOrDefault(key => Configuration.NodeName.Same(key, node));
}
