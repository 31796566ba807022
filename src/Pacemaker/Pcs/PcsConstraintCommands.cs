using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Applies a <c>pcs constraint</c> command to a draft.</summary>
/// <remarks>
/// The command is consumed word by word. <c>TakePhrase</c> consumes its keywords if they come next, with '|' between
/// alternative spellings. A "pair" is a word of the form <c>NAME=VALUE</c>. The draft is the CIB (Pacemaker's XML
/// configuration) that the commands build. <c>word.Element(...)</c> creates an XML element that remembers the word as
/// its position in the source, for error messages.
/// </remarks>
internal sealed class PcsConstraintCommands(CibStatement words, PcsDraft draft)
{
    private const string Infinity = "INFINITY";

    private static readonly string[] ConstraintElementNames =
        ["rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket"];

    /// <summary>Parses the words after <c>pcs constraint</c>, and changes the draft accordingly.</summary>
    /// <returns>False if the command is unknown.</returns>
    public bool Apply()
    {
        if (words.TakePhrase("remove|delete") || words.TakePhrase("location remove|delete")) RemoveConstraintsById();
        else if (words.TakePhrase("order remove|delete")) RemoveResourcesFromOrders();
        else if (words.TakePhrase("colocation remove|delete")) RemoveColocation(ReadName(), ReadName());
        else if (words.TakePhrase("rule add")) AddRule(draft.Get(words.TakeName("a constraint"), "rsc_location"));
        else if (words.TakePhrase("location add")) AddLocation(words.TakeName("an id"), ReadLocationTarget());
        else if (words.TakePhrase("location")) ApplyLocationCommand(ReadLocationTarget());
        else if (words.TakeKeyword("order", "colocation", "ticket") is { } kind) AddConstraintOfKind(kind);
        else return false;

        return true;
    }

    private void RemoveConstraintsById()
    {
        var ids = words.TakeAll(_ => true);
        ids.Select(id => draft.Get(id, ConstraintElementNames)).Distinct().Remove();
    }

    /// <summary>Removes the resources that the remaining words name from all order constraints.</summary>
    private void RemoveResourcesFromOrders() =>
        draft.Section("constraints").Elements("rsc_order")
            .RemoveReferencesTo(words.TakeAll(_ => true).Select(word => word.Text));

    /// <summary>Adds an order, a colocation or a ticket constraint.</summary>
    private void AddConstraintOfKind(CibWord kind)
    {
        XElement constraint;
        if (words.Next?.IsKeyword("set") == true) constraint = words.ParseSets(kind.CreateElement($"rsc_{kind.Text}"));
        else if (kind.IsKeyword("order")) constraint = ParseOrder(kind);
        else if (kind.IsKeyword("ticket")) constraint = ParseTicket(words.Require("add"));
        else constraint = ParseColocation(words.Require("add"));

        if (kind.IsKeyword("colocation") && constraint.Attribute("score") is null)
            constraint.SetAttributeValue("score", Infinity);
        draft.AddConstraint(constraint);
    }

    private string ReadName() => words.TakeName("a name").Text;

    private string? ReadOptionalScore() => words.TakeIf(word => CibValue.ParseScore(word.Text) is not null)?.Text;

    /// <summary>Reads the resource of a location, or <c>regexp%PATTERN</c>, as an XML attribute and value.</summary>
    private (string Attribute, string Name) ReadLocationTarget() => words.Take("a resource").Text.Split('%', 2) switch
    {
        ["regexp", var pattern] => ("rsc-pattern", pattern),
        var parts => ("rsc", parts[^1]),
    };

    /// <summary>Applies the rest of <c>location add ID RESOURCE NODE SCORE</c>.</summary>
    private void AddLocation(CibWord id, (string, string) target)
    {
        var node = ReadName();
        var score = ReadOptionalScore();
        var location = id.CreateElement("rsc_location", ("id", id.Text), target, ("node", node), ("score", score));
        draft.AddConstraint(words.ParseOptions(location));
    }

    /// <summary>Applies <c>prefers NODE[=SCORE]...</c>, <c>avoids NODE[=SCORE]...</c> or <c>rule ...</c>.</summary>
    private void ApplyLocationCommand((string Attribute, string Name) target)
    {
        var verb = words.Require("prefers", "avoids", "rule");
        if (verb.IsKeyword("rule"))
        {
            draft.AddConstraint(AddRule(verb.CreateElement("rsc_location", target)));
            return;
        }

        if (words.Next is null) throw words.CreateSyntaxFault("a node");
        foreach (var node in words.TakeAll(_ => true))
        {
            var score = node.IsPair ? node.Value : Infinity;

            // A second score for the same node replaces the first, so remove the earlier location. The draft indexes
            // locations by resource id, and those with a pattern under the empty id. That index still holds deleted
            // locations, which have no parent element.
            var knownLocations = draft.LocationsOf(target.Attribute == "rsc" ? target.Name : "");
            knownLocations
                .Where(each => each.Parent is not null)
                .Where(each =>
                    each.AttributeText(target.Attribute) == target.Name && each.AttributeText("node") == node.Name)
                .Remove();
            draft.AddConstraint(node.CreateElement(
                "rsc_location", target, ("node", node.Name),
                ("score", verb.IsKeyword("avoids") ? PcsElements.NegateScore(score) : score)));
        }
    }

    /// <summary>Parses a rule, which replaces the node and score of the location. Returns the location.</summary>
    private XElement AddRule(XElement location)
    {
        // The options (NAME=VALUE) precede the rule. A quoted rule such as "date-spec hours=9" also looks like a pair,
        // but its name contains a blank.
        var options = words.TakeAll(word => word.IsPair && !word.Name.Contains(' '));
        var rule = words.TakeRule(words.Keyword);
        foreach (var pair in options)
        {
            // Early guides write score=ATTRIBUTE, with the name of a node attribute in place of a number.
            var namesScoreAttribute = pair is { Name: "score", Value: [>= 'a' and <= 'z', ..] }
                && CibValue.ParseScore(pair.Value) is null;
            if (pair.Name == "constraint-id") location.SetAttributeValue("id", pair.Value);
            else if (namesScoreAttribute) rule.SetAttributeValue("score-attribute", pair.Value);
            else pair.SetAsAttributeOn(pair.Name == "resource-discovery" ? location : rule);
        }

        var hasScore = rule.AttributeText("score") != "" || rule.AttributeText("score-attribute") != "";
        if (!hasScore) rule.SetAttributeValue("score", Infinity);
        location.Attributes().Where(each => each.Name.LocalName is "node" or "score").Remove();
        location.Add(rule);
        return location;
    }

    /// <summary>Parses <c>[ACTION] RESOURCE then [ACTION] RESOURCE</c>, and the options that follow.</summary>
    private XElement ParseOrder(CibWord sourceWord)
    {
        var firstAction = words.TakeAction();
        var first = ReadName();
        words.Require("then");
        var thenAction = words.TakeAction();
        var then = ReadName();
        return words.ParseOptions(sourceWord.CreateElement(
            "rsc_order", ("first-action", firstAction), ("first", first), ("then-action", thenAction), ("then", then)));
    }

    /// <summary>
    /// Parses a colocation. In pcs 0.9 the word 'with' is optional. If only one side has a role, the other side's role
    /// is Started.
    /// </summary>
    private XElement ParseColocation(CibWord sourceWord)
    {
        var role = words.TakeRole();
        var name = ReadName();
        words.TakeKeyword("with");
        var otherRole = words.TakeRole();
        var other = ReadName();
        var defaultRole = (role ?? otherRole) is null ? null : "Started";
        return words.ParseOptions(sourceWord.CreateElement(
            "rsc_colocation", ("rsc", name), ("rsc-role", role ?? defaultRole), ("with-rsc", other),
            ("with-rsc-role", otherRole ?? defaultRole), ("score", ReadOptionalScore())));
    }

    private XElement ParseTicket(CibWord sourceWord)
    {
        var ticket = ReadName();
        var role = words.TakeRole();
        var resource = ReadName();
        return words.ParseOptions(
            sourceWord.CreateElement("rsc_ticket", ("ticket", ticket), ("rsc-role", role), ("rsc", resource)));
    }

    /// <summary>Removes the colocations between two resources, in both directions.</summary>
    private void RemoveColocation(string firstId, string secondId)
    {
        draft.Section("constraints").Elements("rsc_colocation").Where(LinksBoth).Remove();

        bool LinksBoth(XElement colocation)
        {
            var sides = (colocation.AttributeText("rsc"), colocation.AttributeText("with-rsc"));
            return sides == (firstId, secondId) || sides == (secondId, firstId);
        }
    }
}
