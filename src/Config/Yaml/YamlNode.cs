namespace Ocf.Scenarios;

/// <summary>A node of a YAML tree, with its position in the file.</summary>
internal abstract record YamlNode(Place Place)
{
    /// <summary>How a message describes this node, such as "a mapping".</summary>
    public abstract string Kind { get; }

    /// <summary>The name of its anchor (<c>&amp;name</c>), if it has one.</summary>
    public string? Anchor { get; init; }

    /// <summary>
    /// The name of the alias (<c>*name</c>), if it was written as one. Its children then have the positions of the
    /// anchored value.
    /// </summary>
    public string? Alias { get; init; }

    /// <summary>Whether it was written in flow style, with braces or brackets.</summary>
    public bool IsFlow { get; init; }

    /// <summary>Returns whether two nodes have the same content, regardless of their positions.</summary>
    public bool ContentEquals(YamlNode other) => (this, other) switch
    {
        (YamlScalar left, YamlScalar right) => left.Value == right.Value && left.IsNull == right.IsNull,
        (YamlSequence left, YamlSequence right) => left.Items.Count == right.Items.Count
            && left.Items.Zip(right.Items).All(pair => pair.First.ContentEquals(pair.Second)),
        (YamlMapping left, YamlMapping right) => left.Entries.Count == right.Entries.Count
            && left.Entries.Zip(right.Entries).All(pair =>
                pair.First.Key.ContentEquals(pair.Second.Key) && pair.First.Value.ContentEquals(pair.Second.Value)),
        (YamlAlias left, YamlAlias right) => left.Name == right.Name,
        (YamlAnchored left, YamlAnchored right) => left.Name == right.Name && left.Value.ContentEquals(right.Value),
        _ => false,
    };
}

/// <summary>A single value. <paramref name="IsPlain"/> is true if it is written without quotes.</summary>
internal sealed record YamlScalar(Place Place, string Value, bool IsPlain) : YamlNode(Place)
{
    /// <summary>Whether YAML reads this as null: it is unquoted, and empty or one of the spellings of null.</summary>
    public bool IsNull => IsPlain && Value is "" or "~" or "null" or "Null" or "NULL";

    /// <summary>Whether this is the key with which a mapping inherits the entries of other mappings.</summary>
    public bool IsMergeKey => IsPlain && Value == "<<";

    /// <summary>The booleans of YAML 1.1, Pacemaker and Corosync; null for any other text.</summary>
    public bool? Flag => Value.ToLowerInvariant() switch
    {
        "true" or "yes" or "on" or "y" or "1" => true,
        "false" or "no" or "off" or "n" or "0" => false,
        _ => null,
    };

    public override string Kind => IsNull ? "nothing" : $"'{Shorten(Value)}'";

    /// <summary>
    /// Returns the position of a part of the value. Returns the position of the whole scalar if it spans lines or has
    /// escapes.
    /// </summary>
    public Place GetPlaceOfSubstring(int offset, int length, SourceText source)
    {
        // A quoted value begins one column later, after its opening quote.
        var column = Place.Column + (IsPlain ? 0 : 1);
        var line = source.Line(Place.Line);
        var isVerbatim = line.Length >= column - 1 && line.AsSpan(column - 1).StartsWith(Value);
        return isVerbatim ? new Place(Place.Line, column + offset, Math.Max(1, length)) : Place;
    }

    private static string Shorten(string text) => text.Length <= 40 ? text : text[..37] + "...";
}

internal sealed record YamlSequence(Place Place, IReadOnlyList<YamlNode> Items) : YamlNode(Place)
{
    public override string Kind => "a list";
}

internal sealed record YamlMapping(Place Place, IReadOnlyList<YamlEntry> Entries) : YamlNode(Place)
{
    public override string Kind => "a mapping";

    /// <summary>
    /// The original <c>&lt;&lt;</c> entry, if any. <c>Entries</c> holds the result of the merge instead.
    /// </summary>
    public YamlEntry? Merge { get; init; }

    public YamlNode? Find(string key)
    {
        foreach (var entry in Entries)
            if (entry.Key.Value == key)
                return entry.Value;
        return null;
    }

    /// <summary>Returns a copy with a new value for an existing key.</summary>
    public YamlMapping With(string key, YamlNode value) => this with
    {
        Entries = [.. Entries.Select(each => each.Key.Value == key ? each with { Value = value } : each)],
    };
}

internal sealed record YamlEntry(YamlScalar Key, YamlNode Value)
{
    /// <summary>Whether the entry was inherited from another mapping through a merge key.</summary>
    public bool IsMerged { get; init; }
}
