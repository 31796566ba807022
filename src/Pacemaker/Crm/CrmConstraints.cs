using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Parses the crm shell's constraint statements, including their resource sets, into CIB elements.</summary>
/// <remarks>
/// A statement is consumed word by word. Each <c>Take…</c> method of <see cref="CibStatement"/> consumes the next word
/// if it fits. Otherwise it returns null or, if it was given a description of what is expected, throws. A "label" is a
/// word that ends in a colon, and a "pair" has the form <c>NAME=VALUE</c>.
/// <para>
/// For example, <c>order o Mandatory: a b</c> becomes an <c>rsc_order</c> with the attributes <c>first="a"</c> and
/// <c>then="b"</c>. With <c>a (b c)</c> instead, the element gets two <c>resource_set</c> children: one for a, and an
/// unordered one for b and c.
/// </para>
/// </remarks>
internal static partial class CrmConstraints
{
    /// <summary>
    /// The word that makes the crm shell treat just two resources as a set. This matters in a colocation, because
    /// <c>a b</c> means that a follows b if there is no set, but that b follows a if the two form a set.
    /// </summary>
    private const string SetMark = "_rsc_set_";

    private static readonly string[] OrderKinds = ["Mandatory", "Optional", "Serialize"];
    private static readonly string[] Roles = ["Started", "Stopped", "Master", "Slave", "Promoted", "Unpromoted"];
    private static readonly string[] Actions = ["start", "stop", "promote", "demote"];

    /// <summary>
    /// Parses <c>location ID TARGET SCORE: NODE</c> or <c>location ID TARGET rule ...</c>. The target is a resource,
    /// a <c>/pattern/</c>, or resource sets in braces.
    /// </summary>
    public static XElement ParseLocation(CibStatement words)
    {
        var location = words.BeginElement("rsc_location");
        if (words.TakeKeyword("{") is not null)
        {
            AddSets(location, ReadResourceWords(words, location), "role");
            if (words.TakeKeyword("}") is null) throw words.CreateSyntaxFault("'}'");
        }
        else if (words.TakeIf(word => word.Text is ['/', _, .., '/']) is { } pattern)
        {
            // The word is a /pattern/. Strip its slashes.
            location.SetAttributeValue("rsc-pattern", pattern.Text[1..^1]);
        }
        else
        {
            location.SetAttributeValue("rsc", words.TakeName("a resource").Text);
        }

        // The options may stand before or after the node or the rules, so they are parsed in both places.
        words.ParseOptions(location, "role", "resource-discovery");
        if (words.TakeScore() is { } score)
            location.Add(new XAttribute("score", score), new XAttribute("node", words.TakeName("a node").Text));
        else if (words.Next?.IsKeyword("rule") == true) words.ParseRules(location);
        else throw words.CreateSyntaxFault("'rule', or a score such as 100: or -inf:");
        return words.ParseOptions(location, "role", "resource-discovery");
    }

    public static XElement ParseColocation(CibStatement words)
    {
        var colocation = words.BeginElement("rsc_colocation");
        colocation.SetAttributeValue(
            "score", words.TakeScore() ?? throw words.CreateSyntaxFault("a score such as inf:"));
        return ParseResources(words, colocation, "role", "rsc", "with-rsc");
    }

    public static XElement ParseOrder(CibStatement words)
    {
        var order = words.BeginElement("rsc_order");
        if (words.TakeLabel() is { } label)
        {
            // The label is a kind, such as "Mandatory:", or a score. ParseScore returns null if it is not a score. The
            // scores INFINITY and 0 are written as the equivalent kinds, and any other score has no kind.
            var score = CrmRules.ParseScore(label);
            var kind = score switch
            {
                null => RequireOneOf(OrderKinds, label.Name, label),
                "INFINITY" => "Mandatory",
                "0" => "Optional",
                _ => null,
            };
            if (kind is null) order.SetAttributeValue("score", score);
            else order.SetAttributeValue("kind", kind);
        }

        return ParseResources(words, order, "action", "first", "then");
    }

    public static XElement ParseTicket(CibStatement words)
    {
        var ticket = words.BeginElement("rsc_ticket");
        ticket.SetAttributeValue(
            "ticket", words.TakeLabel()?.Name ?? throw words.CreateSyntaxFault("a ticket and a colon"));
        return ParseResources(words, ticket, "role", "rsc");
    }

    /// <summary>Parses the resources of a constraint, either as plain attributes or as resource sets.</summary>
    /// <param name="words">The rest of the statement.</param>
    /// <param name="constraint">The element that receives the resources.</param>
    /// <param name="qualifier">What may follow a resource after a colon: <c>role</c> or <c>action</c>.</param>
    /// <param name="resourceAttributes">The attributes that name the resources if there are no sets.</param>
    private static XElement ParseResources(
        CibStatement words, XElement constraint, string qualifier, params string[] resourceAttributes)
    {
        var resourceWords = ReadResourceWords(words, constraint);
        if (resourceWords.Count < resourceAttributes.Length) throw words.CreateSyntaxFault("a resource");
        var usesSets = resourceWords.Count > resourceAttributes.Length
            || resourceWords.Any(word => word.IsPair || word.IsKeyword("(", "[", ")", "]", SetMark));
        if (usesSets)
        {
            AddSets(constraint, resourceWords, qualifier);
            return constraint;
        }

        foreach (var (attribute, word) in resourceAttributes.Zip(resourceWords))
        {
            var (id, value) = SplitQualifier(word, qualifier);
            constraint.SetAttributeValue(attribute, id);
            constraint.SetAttributeValue($"{attribute}-{qualifier}", value);
        }

        return constraint;
    }

    /// <summary>
    /// Consumes and returns the resources, brackets and set options. Any other name-value pair is set on the
    /// constraint.
    /// </summary>
    private static List<CibWord> ReadResourceWords(CibStatement words, XElement constraint)
    {
        var resourceWords = new List<CibWord>();
        while (words.TakeIf(word => !word.IsKeyword("}")) is { } word)
        {
            var isConstraintOption = word is { IsPair: true, Name: not ("sequential" or "require-all") };
            if (isConstraintOption)
            {
                word.SetAsAttributeOn(constraint);
                continue;
            }

            // A word such as "(a" yields several tokens. Each keeps its own column for error messages, and
            // int.MaxValue marks its whole text as unquoted.
            resourceWords.AddRange(ResourceTokenPattern().Matches(word.Text).Select(part =>
                new CibWord(part.Value, word.Line, word.Column + part.Index, UnquotedLength: int.MaxValue)));
        }

        return resourceWords;
    }

    /// <summary>
    /// Groups the words into resource sets. A bracket begins or ends a set, and so does a change of the role or action.
    /// Either kind of bracket means <c>sequential=false</c>, and a square one also means <c>require-all=false</c>.
    /// </summary>
    private static void AddSets(XElement constraint, List<CibWord> resourceWords, string qualifier)
    {
        // The bracket that has not been closed yet, or null outside brackets.
        var openBracket = default(CibWord);
        // The set that is being filled, or null if the next resource begins a new one.
        var set = default(XElement);
        foreach (var word in resourceWords.Where(each => !each.IsKeyword(SetMark)))
        {
            var isMatchingClosingBracket = (openBracket?.Text, word.Text) is ("(", ")") or ("[", "]");
            if (word.IsKeyword("(", "[") && openBracket is null)
            {
                openBracket = word;
                set = null;
            }
            else if (set is not null && isMatchingClosingBracket)
            {
                // The word closes the open bracket, and with it a set that has at least one resource.
                openBracket = null;
                set = null;
            }
            else if (word.IsPair && set is not null)
            {
                // Both options of a set default to true, so that value is omitted.
                set.SetAttributeValue(word.Name, word.Value == "true" ? null : word.Value);
            }
            else if (word.IsPair || word.IsKeyword("(", "[", ")", "]"))
                throw word.CreateFault($"expected a resource, not {word.DisplayText}");
            else
            {
                var (id, roleOrAction) = SplitQualifier(word, qualifier);
                // All resources of a set have the same role or action, so a different one begins a new set.
                if (set is null || set.Attribute(qualifier)?.Value != roleOrAction)
                {
                    set = word.CreateElement(
                        "resource_set", (qualifier, roleOrAction), ("sequential", openBracket is null ? null : "false"),
                        ("require-all", openBracket?.Text == "[" ? "false" : null));
                    constraint.Add(set);
                }

                set.Add(word.CreateElement("resource_ref", ("id", id)));
            }
        }

        if (openBracket is not null) throw openBracket.CreateFault("this bracket is not closed");
    }

    /// <summary>Splits <c>ID[:ROLE]</c> or <c>ID[:ACTION]</c> into its parts.</summary>
    private static (string Id, string? Qualifier) SplitQualifier(CibWord word, string qualifier) =>
        word.Text.Split(':', 2) is [var id, var value]
            ? (id, RequireOneOf(qualifier == "role" ? Roles : Actions, value, word))
            : (word.Text, null);

    private static string RequireOneOf(string[] allowed, string text, CibWord word) =>
        allowed.FirstOrDefault(each => each.Equals(text, StringComparison.OrdinalIgnoreCase))
        ?? throw word.CreateFault($"expected one of {string.Join(", ", allowed)} in {word.DisplayText}");

    /// <summary>
    /// Splits a word such as <c>(a</c> into brackets and names, because a bracket needs no blank around it. The set
    /// options <c>sequential=…</c> and <c>require-all=…</c> stay in one token.
    /// </summary>
    /// <remarks>
    /// The alternatives match: a bracket; a name, with <c>=VALUE</c> only if it is a set option; any other <c>=</c>.
    /// </remarks>
    [GeneratedRegex(@"[()\[\]]|[^()\[\]=]+((?<=^(sequential|require-all))=\w*)?|=")]
    private static partial Regex ResourceTokenPattern();
}
