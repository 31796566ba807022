using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Reads a CIB's attribute sets (blocks of name-value pairs), and the rules under which they apply.</summary>
internal sealed class AttributeReader
{
    /// <summary>Maps each block, node and operation that was read to the XML element that it came from.</summary>
    public Dictionary<object, CibElement> Origins { get; } = new(ReferenceEqualityComparer.Instance);

    /// <summary>Records the element that an object was read from, and returns the object.</summary>
    public T From<T>(CibElement element, T read) where T : class
    {
        Origins[read] = element;
        return read;
    }

    /// <summary>Reads the child elements with these names, such as <c>meta_attributes</c>, as blocks.</summary>
    public IReadOnlyList<AttributeBlock> Blocks(CibElement? parent, params ReadOnlySpan<string> names) =>
        parent is null ? [] : [.. parent.Children(names).Select(Block)];

    /// <summary>
    /// Reads blocks of cluster options. <c>cib-bootstrap-options</c>, which Pacemaker's tools write, comes before the
    /// others.
    /// </summary>
    public IReadOnlyList<AttributeBlock> Options(IEnumerable<CibElement> blocks) =>
        [.. blocks.Select(Block).OrderBy(block => block.Id != "cib-bootstrap-options")];

    public Rule Rule(CibElement element) => new(
        element.Id,
        element.Word("boolean-op", "and", "or") == "or",
        Score(element),
        element["score-attribute"],
        Role(element, "role"),
        [
            .. element.Children("expression", "date_expression", "rsc_expression", "op_expression", "rule")
                .Select(Condition),
        ]);

    public static int Score(CibElement element) => element.Value("score", CibValue.Score) ?? 0;

    public static Role Role(CibElement element, string name)
    {
        var role = element.Value(name, CibValue.RoleOf) ?? default;
        // In a cluster file only a monitor can have this role.
        if (role == Resources.Scheduling.Role.Stopped && element.Name != "op") element.IgnoreAttributes(name);
        return role;
    }

    /// <summary>Returns the <c>nvpair</c> elements of a block that have a value, in order.</summary>
    public static List<CibElement> PairsOf(CibElement set) =>
        [.. set.Content.Where(each => each.Name == "nvpair" && Pair(each).Value is not null)];

    /// <summary>
    /// Returns the name and value of an <c>nvpair</c>. One that refers to another pair may give that pair's value its
    /// own name.
    /// </summary>
    public static (string Name, string? Value) Pair(CibElement pair)
    {
        var name = pair.IgnoreAttributes("id")["name"] ?? pair.Target.Text("name");
        var value = pair.MarkRead()["value"];
        return (name, value);
    }

    private AttributeBlock Block(CibElement element) => From(element, new AttributeBlock(
        element.Id,
        Score(element),
        element.Child("rule") is { } rule ? Rule(rule) : null,
        [.. PairsOf(element).Select(Pair).Select(pair => KeyValuePair.Create(pair.Name, pair.Value ?? ""))]));

    private Condition Condition(CibElement element) => element.IgnoreAttributes("id").Name switch
    {
        "expression" => new AttributeCondition(
            element.Text("attribute"), element.Text("operation"), element["value"], element.Text("type"),
            element.Text("value-source")),
        "date_expression" => Date(element),
        "rsc_expression" => new AgentCondition(element["class"], element["provider"], element["type"]),
        "op_expression" => new OperationCondition(
            element.Text("name"), element["interval"] is { } interval ? Written.Milliseconds(interval) : null),
        _ => new NestedCondition(Rule(element)),
    };

    private static DateCondition Date(CibElement element)
    {
        var start = element.Value("start", Durations.Date);
        var end = element.Value("end", Durations.Date);
        if (element.Child("duration") is { } duration && start is { } since)
            end = Durations.Add(since, duration.IgnoreAttributes("id"));
        var specification = element.Child("date_spec") is { } parts
            ? Specification(parts.IgnoreAttributes("id"))
            : null;
        return new DateCondition(
            element.Word("operation", "in_range", "gt", "lt", "date_spec") ?? "in_range",
            start?.ToUnixTimeSeconds(), end?.ToUnixTimeSeconds(), specification);
    }

    private static DateSpecification Specification(CibElement parts)
    {
        var ranges = new List<KeyValuePair<string, (int, int)>>();
        foreach (var name in Durations.DateParts)
            if (parts.Value(name, Range) is { } range)
                ranges.Add(KeyValuePair.Create(name, range));
        return new DateSpecification(ranges);
    }

    /// <summary>
    /// Parses a number or a range such as <c>9-17</c>, of which either end may be omitted. Returns null if invalid.
    /// </summary>
    private static (int, int)? Range(string text)
    {
        var ends = text.Split('-');
        if (text == "" || ends.Length > 2) return null;
        var lowerBound = ends[0] == "" ? 0 : CibValue.Count(ends[0]);
        if (lowerBound is not { } least) return null;
        var upperBound = ends[^1] == "" ? int.MaxValue : CibValue.Count(ends[^1]);
        if (upperBound is not { } most) return null;
        return (least, most);
    }
}
