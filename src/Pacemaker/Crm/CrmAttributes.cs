using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Parses the crm shell's attribute lists, <c>[$id=ID] [SCORE:] [rule ...] NAME=VALUE ...</c>, into the attribute sets
/// of a CIB.
/// </summary>
internal static class CrmAttributes
{
    /// <summary>The words that end a list.</summary>
    public static readonly string[] Keywords =
    [
        "params", "meta", "utilization", "attributes", "operations", "op", "op_params", "op_meta", "rule", "to",
        "select", "primitive", "network", "storage", "}",
    ];

    /// <summary>
    /// Parses either <c>description=TEXT</c>, or a list that begins with one of the keywords, such as
    /// <c>params ip=10.0.0.1</c>. Adds the result to the parent element. Returns false if neither comes next.
    /// </summary>
    public static bool TryParseList(this CibStatement words, XElement parent, params string[] keywords)
    {
        if (words.TakePair("description") is { } description)
        {
            description.SetAsAttributeOn(parent);
            return true;
        }

        if (words.TakeKeyword(keywords) is not { } keyword) return false;
        var setName = keyword.Text switch
        {
            "meta" or "op_meta" => "meta_attributes",
            "utilization" => "utilization",
            _ => "instance_attributes",
        };
        parent.Add(words.ParseSetContent(keyword.CreateElement(setName)));
        return true;
    }

    /// <summary>Parses all consecutive lists into the parent, and returns the parent.</summary>
    public static XElement ParseLists(this CibStatement words, XElement parent, params string[] keywords)
    {
        while (words.TryParseList(parent, keywords)) continue;
        return parent;
    }

    /// <summary>Parses the content of a list into the attribute set, and returns the set.</summary>
    public static XElement ParseSetContent(this CibStatement words, XElement set)
    {
        words.ParseOptions(set, "$id", "$id-ref");
        // A reference to another set has no content of its own.
        if (set.Attribute("id-ref") is not null) return set;
        set.SetAttributeValue("score", words.TakeScore());
        words.ParseRules(set);
        while (words.TakeIf(IsListItem) is { } pair) set.Add(ToNvpair(pair));
        return set;
    }

    private static bool IsListItem(CibWord word) =>
        !word.IsKeyword(Keywords) && !word.IsLabel && word.Text is not ['=', ..];

    /// <summary>
    /// Converts <c>NAME=VALUE</c> to an <c>nvpair</c>. Also accepts <c>$ID:NAME=VALUE</c>, which gives the pair an id,
    /// and <c>@ID:NAME</c>, which refers to such a pair.
    /// </summary>
    public static XElement ToNvpair(CibWord word)
    {
        var value = word.IsPair ? word.Value : null;
        var parts = word.Name.TrimStart('$', '@').Split(':', 2);
        return word.Text switch
        {
            ['@', ..] when value is null =>
                word.CreateElement("nvpair", ("id-ref", parts[0]), ("name", parts.ElementAtOrDefault(1))),
            ['$', ..] => word.CreateElement("nvpair", ("id", parts[0]), ("name", parts[^1]), ("value", value)),
            _ => word.CreateElement("nvpair", ("name", word.Name), ("value", value)),
        };
    }
}
