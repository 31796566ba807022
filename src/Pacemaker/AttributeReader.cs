using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Reads a CIB's attribute sets (blocks of name-value pairs), and the rules under which they apply.</summary>
/// <remarks>
/// A CIB is Pacemaker's XML configuration. A <see cref="CibElement"/> tracks which of its attributes have been read, so
/// that the others can be reported. <c>IgnoreAttributes</c> marks attributes as deliberately unused, and returns the
/// element. <c>MatchWord</c> returns an attribute's value if it is one of the listed words, and otherwise null.
/// </remarks>
internal sealed class AttributeReader
{
    /// <summary>Maps each block, node and operation that was read to the XML element that it came from.</summary>
    public Dictionary<object, CibElement> Origins { get; } = new(ReferenceEqualityComparer.Instance);

    /// <summary>Records the element that an object was read from, and returns the object.</summary>
    public T RecordOrigin<T>(CibElement element, T value) where T : class
    {
        Origins[value] = element;
        return value;
    }

    /// <summary>Reads the child elements with these names, such as <c>meta_attributes</c>, as blocks.</summary>
    public IReadOnlyList<AttributeBlock> ReadBlocks(CibElement? parent, params ReadOnlySpan<string> names) =>
        parent is null ? [] : [.. parent.ReadChildren(names).Select(ReadBlock)];

    /// <summary>
    /// Reads blocks of cluster options. <c>cib-bootstrap-options</c>, which Pacemaker's tools write, comes before the
    /// others.
    /// </summary>
    public IReadOnlyList<AttributeBlock> ReadOptionBlocks(IEnumerable<CibElement> blocks) =>
        // False sorts first.
        [.. blocks.Select(ReadBlock).OrderBy(block => block.Id != "cib-bootstrap-options")];

    public Rule ReadRule(CibElement element) => new(
        element.Id,
        element.MatchWord("boolean-op", "and", "or") == "or", // Whether any one condition suffices.
        ReadScore(element),
        element["score-attribute"],
        ReadRole(element, "role"),
        [
            .. element.ReadChildren("expression", "date_expression", "rsc_expression", "op_expression", "rule")
                .Select(ReadCondition),
        ]);

    public static int ReadScore(CibElement element) => element.ParseAttribute("score", CibValue.ParseScore) ?? 0;

    public static Role ReadRole(CibElement element, string name)
    {
        var role = element.ParseAttribute(name, CibValue.ParseRole) ?? default;
        // In Ocf's cluster file, only a monitor can have the role Stopped. On any other element, mark the attribute as
        // ignored, so that an import accounts for it.
        if (role == Resources.Scheduling.Role.Stopped && element.Name != "op") element.IgnoreAttributes(name);
        return role;
    }

    /// <summary>Returns the <c>nvpair</c> elements of a block that have a value, in order.</summary>
    public static List<CibElement> GetPairsWithValue(CibElement block) =>
        [.. block.UnmarkedChildren.Where(each => each.Name == "nvpair" && ReadPair(each).Value is not null)];

    /// <summary>
    /// Returns the name and value of an <c>nvpair</c>. One that refers to another pair may give that pair's value its
    /// own name.
    /// </summary>
    public static (string Name, string? Value) ReadPair(CibElement pair)
    {
        // Target is the pair that an id-ref refers to, or else this pair itself. MarkRead returns that target too.
        var name = pair.IgnoreAttributes("id")["name"] ?? pair.Target.GetText("name");
        var value = pair.MarkRead()["value"];
        return (name, value);
    }

    private AttributeBlock ReadBlock(CibElement element) => RecordOrigin(element, new AttributeBlock(
        element.Id,
        ReadScore(element),
        element.ReadChild("rule") is { } rule ? ReadRule(rule) : null,
        [.. GetPairsWithValue(element).Select(ReadPair)
            .Select(pair => KeyValuePair.Create(pair.Name, pair.Value ?? ""))]));

    private Condition ReadCondition(CibElement element) => element.IgnoreAttributes("id").Name switch
    {
        "expression" => new AttributeCondition(
            element.GetText("attribute"), element.GetText("operation"), element["value"], element.GetText("type"),
            element.GetText("value-source")),
        "date_expression" => ReadDateCondition(element),
        "rsc_expression" => new AgentCondition(element["class"], element["provider"], element["type"]),
        "op_expression" => new OperationCondition(
            element.GetText("name"), element["interval"] is { } interval ? Written.Milliseconds(interval) : null),
        _ => new NestedCondition(ReadRule(element)),
    };

    private static DateCondition ReadDateCondition(CibElement element)
    {
        var start = element.ParseAttribute("start", Durations.Date);
        var end = element.ParseAttribute("end", Durations.Date);
        if (element.ReadChild("duration") is { } duration && start is { } since)
            end = Durations.Add(since, duration.IgnoreAttributes("id"));
        var specification = element.ReadChild("date_spec") is { } dateSpec
            ? ReadDateSpecification(dateSpec.IgnoreAttributes("id"))
            : null;
        return new DateCondition(
            element.MatchWord("operation", "in_range", "gt", "lt", "date_spec") ?? "in_range",
            start?.ToUnixTimeSeconds(), end?.ToUnixTimeSeconds(), specification);
    }

    private static DateSpecification ReadDateSpecification(CibElement dateSpec)
    {
        var ranges = new List<KeyValuePair<string, (int, int)>>();
        foreach (var name in Durations.DateParts)
            if (dateSpec.ParseAttribute(name, ParseRange) is { } range)
                ranges.Add(KeyValuePair.Create(name, range));
        return new DateSpecification(ranges);
    }

    /// <summary>
    /// Parses a number or a range such as <c>9-17</c>, of which either end may be omitted. Returns null if invalid.
    /// </summary>
    private static (int, int)? ParseRange(string text)
    {
        var bounds = text.Split('-');
        if (text == "" || bounds.Length > 2) return null;
        var lowerBound = bounds[0] == "" ? 0 : CibValue.ParseCount(bounds[0]);
        if (lowerBound is not { } min) return null;
        var upperBound = bounds[^1] == "" ? int.MaxValue : CibValue.ParseCount(bounds[^1]);
        if (upperBound is not { } max) return null;
        return (min, max);
    }
}
