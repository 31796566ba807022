using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Parses the crm shell's constraint statements, including their resource sets, into CIB elements.</summary>
internal static partial class CrmConstraints
{
    /// <summary>
    /// The word that marks two resources as a set. In a colocation, the order of a set is the reverse of a plain
    /// pair's.
    /// </summary>
    private const string SetMark = "_rsc_set_";

    private static readonly string[] Kinds = ["Mandatory", "Optional", "Serialize"];
    private static readonly string[] Roles = ["Started", "Stopped", "Master", "Slave", "Promoted", "Unpromoted"];
    private static readonly string[] Actions = ["start", "stop", "promote", "demote"];

    /// <summary>
    /// Parses <c>location ID TARGET SCORE: NODE</c> or <c>location ID TARGET rule ...</c>. The target is a resource,
    /// a <c>/pattern/</c>, or resource sets in braces.
    /// </summary>
    public static XElement Location(CibStatement words)
    {
        var location = words.Begin("rsc_location");
        if (words.TakeKeyword("{") is not null)
        {
            AddSets(location, TakeResources(words, location), "role");
            if (words.TakeKeyword("}") is null) throw words.Expected("'}'");
        }
        else if (words.TakeIf(word => word.Text is ['/', _, .., '/']) is { } pattern)
            location.SetAttributeValue("rsc-pattern", pattern.Text[1..^1]);
        else location.SetAttributeValue("rsc", words.TakeName("a resource").Text);

        words.ParseOptions(location, "role", "resource-discovery");
        if (words.TakeScore() is { } score)
            location.Add(new XAttribute("score", score), new XAttribute("node", words.TakeName("a node").Text));
        else if (words.Next?.Is("rule") == true) words.ParseRules(location);
        else throw words.Expected("'rule', or a score such as 100: or -inf:");
        return words.ParseOptions(location, "role", "resource-discovery");
    }

    public static XElement Colocation(CibStatement words)
    {
        var colocation = words.Begin("rsc_colocation");
        colocation.SetAttributeValue("score", words.TakeScore() ?? throw words.Expected("a score such as inf:"));
        return WithResources(words, colocation, "role", "rsc", "with-rsc");
    }

    public static XElement Order(CibStatement words)
    {
        var order = words.Begin("rsc_order");
        if (words.TakeLabel() is { } label)
        {
            // The label is a kind or a score. A score that is equivalent to a kind is written as that kind.
            var score = CrmRules.ScoreOf(label);
            var kind = score switch
            {
                null => OneOf(Kinds, label.Name, label),
                "INFINITY" => "Mandatory",
                "0" => "Optional",
                _ => null,
            };
            order.SetAttributeValue(kind is null ? "score" : "kind", kind ?? score);
        }

        return WithResources(words, order, "action", "first", "then");
    }

    public static XElement Ticket(CibStatement words)
    {
        var ticket = words.Begin("rsc_ticket");
        ticket.SetAttributeValue("ticket", words.TakeLabel()?.Name ?? throw words.Expected("a ticket and a colon"));
        return WithResources(words, ticket, "role", "rsc");
    }

    /// <summary>Parses the resources of a constraint, either as plain attributes or as resource sets.</summary>
    /// <param name="qualifier">What may follow a resource after a colon: <c>role</c> or <c>action</c>.</param>
    /// <param name="sides">The attributes that name the resources if there are no sets.</param>
    private static XElement WithResources(
        CibStatement words, XElement constraint, string qualifier, params string[] sides)
    {
        var named = TakeResources(words, constraint);
        if (named.Count < sides.Length) throw words.Expected("a resource");
        var usesSets = named.Count > sides.Length
            || named.Any(word => word.IsPair || word.Is("(", "[", ")", "]", SetMark));
        if (usesSets) AddSets(constraint, named, qualifier);
        else
            foreach (var (side, word) in sides.Zip(named))
            {
                var (id, value) = Split(word, qualifier);
                constraint.SetAttributeValue(side, id);
                constraint.SetAttributeValue($"{side}-{qualifier}", value);
            }

        return constraint;
    }

    /// <summary>
    /// Consumes and returns the resources, brackets and set options. Any other name-value pair is set on the
    /// constraint.
    /// </summary>
    private static List<CibWord> TakeResources(CibStatement words, XElement constraint)
    {
        var named = new List<CibWord>();
        while (words.TakeIf(word => !word.Is("}")) is { } word)
            if (word is { IsPair: true, Name: not ("sequential" or "require-all") }) word.SetOn(constraint);
            else
                named.AddRange(Parts().Matches(word.Text)
                    .Select(part => new CibWord(part.Value, word.Line, word.Column + part.Index, int.MaxValue)));
        return named;
    }

    /// <summary>
    /// Groups the words into resource sets. A bracket begins or ends a set, and so does a change of the role or action.
    /// Either kind of bracket means <c>sequential=false</c>, and a square one also means <c>require-all=false</c>.
    /// </summary>
    private static void AddSets(XElement constraint, List<CibWord> named, string qualifier)
    {
        var open = default(CibWord);
        var set = default(XElement);
        foreach (var word in named.Where(each => !each.Is(SetMark)))
        {
            if (word.Is("(", "[") && open is null)
            {
                open = word;
                set = null;
            }
            else if (set is not null && (open?.Text, word.Text) is ("(", ")") or ("[", "]"))
            {
                open = null;
                set = null;
            }
            else if (word.IsPair && set is not null)
            {
                // Both options of a set default to true, so that value is omitted.
                set.SetAttributeValue(word.Name, word.Value == "true" ? null : word.Value);
            }
            else if (word.IsPair || word.Is("(", "[", ")", "]"))
                throw word.Fault($"expected a resource, not {word.Shown}");
            else
            {
                var (id, value) = Split(word, qualifier);
                if (set is null || set.Attribute(qualifier)?.Value != value)
                {
                    set = word.Element(
                        "resource_set", (qualifier, value), ("sequential", open is null ? null : "false"),
                        ("require-all", open?.Text == "[" ? "false" : null));
                    constraint.Add(set);
                }

                set.Add(word.Element("resource_ref", ("id", id)));
            }
        }

        if (open is not null) throw open.Fault("this bracket is not closed");
    }

    /// <summary>Splits <c>ID[:ROLE]</c> or <c>ID[:ACTION]</c> into its parts.</summary>
    private static (string Id, string? Qualifier) Split(CibWord word, string qualifier) =>
        word.Text.Split(':', 2) is [var id, var value]
            ? (id, OneOf(qualifier == "role" ? Roles : Actions, value, word))
            : (word.Text, null);

    private static string OneOf(string[] known, string text, CibWord word) =>
        known.FirstOrDefault(each => each.Equals(text, StringComparison.OrdinalIgnoreCase))
        ?? throw word.Fault($"expected one of {string.Join(", ", known)} in {word.Shown}");

    /// <summary>
    /// Splits a word such as <c>(a</c> into brackets and names, because a bracket needs no blank around it. The set
    /// options <c>sequential=…</c> and <c>require-all=…</c> stay in one token.
    /// </summary>
    [GeneratedRegex(@"[()\[\]]|[^()\[\]=]+((?<=^(sequential|require-all))=\w*)?|=")]
    private static partial Regex Parts();
}
