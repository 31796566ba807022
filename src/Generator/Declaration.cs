namespace Ocf.Generator;

/// <summary>
/// The model of one <c>[Wire]</c> type, from which the encoder, the decoder, <c>ocf.proto</c> and the reference pages
/// are generated.
/// </summary>
/// <param name="Keyword"><c>record</c> or <c>record struct</c>.</param>
/// <param name="Tag">
/// The number that begins the type's encoding. Null for a type that only occurs inside other types.
/// </param>
/// <param name="Since">The protocol level that introduced the type.</param>
/// <param name="IsRecord">
/// Whether the type derives from Ocf's base class <c>Record</c>, for data that a node stores on its disk.
/// </param>
/// <param name="HasWellFormedCheck">Whether the type has its own check that it is well-formed.</param>
/// <param name="Retired">The numbers of removed fields.</param>
/// <param name="ReleasedAt">The protocol levels at which it was released with fewer fields.</param>
internal sealed record Declaration(
    string Namespace,
    string Name,
    string Keyword,
    int? Tag,
    bool IsRecord,
    int Since,
    bool HasWellFormedCheck,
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

/// <summary>One field of a declared type.</summary>
/// <param name="Name">The name of the record's parameter, and so of its property.</param>
/// <param name="Default">The value of an absent field, if that is not zero or empty.</param>
/// <param name="Max">The maximum number of elements of a list.</param>
internal sealed record Field(
    string Name, int Number, int Since, Count Cardinality, ValueForm Form, long Max, string? Default)
{
    /// <summary>
    /// Whether this is a list of numbers. Those are packed into one field, whereas each text or message in a list has
    /// its own.
    /// </summary>
    public bool IsPackedList => Cardinality == Count.List && Form is NumberForm;

    /// <summary>The local variable that holds it while a message is read.</summary>
    public string LocalName => char.ToLowerInvariant(Name[0]) + Name.Substring(1) + "Value";

    /// <summary>Returns the protobuf key of this field, which is its number and a wire type, as a C# literal.</summary>
    public string FormatKey(int wireType) => $"{Number << 3 | wireType}u";

    /// <summary>The key with which the field is written. A packed list has wire type 2, length-delimited.</summary>
    public string Key => FormatKey(IsPackedList ? 2 : Form.WireType);
}
