namespace Ocf.Generator;

/// <summary>One declared type: what encoder, decoder, <c>ocf.proto</c> and the pages are made from.</summary>
/// <param name="Keyword"><c>record</c> or <c>record struct</c>.</param>
/// <param name="Tag">The number that it begins with; null for a part, which stands within others only.</param>
/// <param name="Since">The protocol level since which it exists.</param>
/// <param name="IsChecked">It says itself whether it is well-formed.</param>
/// <param name="Retired">Numbers that fields once had.</param>
/// <param name="ReleasedAt">The protocol levels at which it was released with fewer fields.</param>
internal sealed record Declaration(
    string Namespace,
    string Name,
    string Keyword,
    int? Tag,
    bool IsRecord,
    int Since,
    bool IsChecked,
    IReadOnlyList<Field> Fields,
    IReadOnlyList<int> Retired,
    IReadOnlyList<int> ReleasedAt);

/// <summary>How many values a field has.</summary>
internal enum Count
{
    One,
    Optional,
    List,
}

/// <param name="Name">The parameter, and so the property.</param>
/// <param name="Default">What its absence means, where that is not zero or empty.</param>
/// <param name="Max">The most elements of a list.</param>
internal sealed record Field(
    string Name, int Number, int Since, Count Count, ValueForm Form, long Max, string? Default)
{
    /// <summary>Numbers share one field; texts and messages have one each.</summary>
    public bool IsNumbers => Count == Count.List && Form is NumberForm;

    /// <summary>The local variable that holds it while a message is read.</summary>
    public string Local => char.ToLowerInvariant(Name[0]) + Name.Substring(1) + "Value";

    public string KeyOf(int wireType) => $"{Number << 3 | wireType}u";

    public string Key => KeyOf(IsNumbers ? 2 : Form.WireType);
}
