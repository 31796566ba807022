using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Parses the crm shell's statements for nodes, options, fencing levels, tags, alerts and access rights into elements
/// of Pacemaker's XML configuration (the CIB), for <see cref="CrmParser"/>.
/// </summary>
/// <remarks>
/// A statement is consumed word by word. Each <c>Take…</c> method consumes the next word if it fits. Otherwise it
/// returns null or, if it was given a description of what is expected, throws. A "label" is a word that ends in a
/// colon, and a "pair" has the form <c>NAME=VALUE</c>.
/// </remarks>
internal static class CrmSettings
{
    /// <summary>Parses <c>node [ID:] NAME[:TYPE]</c> and the attribute lists that follow it.</summary>
    public static XElement ParseNode(CibStatement words)
    {
        var id = words.TakePair("$id")?.Value ?? words.TakeLabel()?.Name;
        var word = words.TakeName("the name of a node");
        var nameAndType = word.Text.Split(':', 2);
        if (nameAndType is [_, not ("normal" or "member" or "ping" or "remote")])
            throw word.CreateFault("write a node as 'ID: NAME' or 'NAME:remote'");

        // "normal" is the default type, so it is omitted.
        var type = nameAndType is [_, not "normal"] ? nameAndType[1] : null;
        var node = words.Keyword.CreateElement(
            "node", ("id", id ?? nameAndType[0]), ("uname", nameAndType[0]), ("type", type));
        return words.ParseLists(node, "attributes", "utilization");
    }

    /// <summary>
    /// Parses a statement that sets properties or defaults. The colon after the id is optional, because some guides
    /// omit it.
    /// </summary>
    public static XElement ParseOptionSet(CibStatement words, string kind, string defaultId)
    {
        // The first word is the id, unless it already belongs to the content: a pair, a rule or a score.
        var id = words.TakeIf(word => !word.IsPair && !word.IsKeyword("rule") && CrmRules.ParseScore(word) is null);
        var set = words.ParseSetContent(words.Keyword.CreateElement(kind, ("id", id?.Name)));
        // A lone word without a colon is more likely a pair that lacks its value than the id of an empty set.
        if (id is { IsLabel: false } && !set.HasElements) throw words.CreateSyntaxFault("NAME=VALUE");
        // A set without an id gets the default one, unless a rule makes the set conditional.
        var hasId = (set.Attribute("id") ?? set.Attribute("id-ref")) is not null;
        if (!hasId && set.Element("rule") is null) set.SetAttributeValue("id", defaultId);
        return set;
    }

    /// <summary>
    /// Parses the levels of a <c>fencing_topology</c>. Levels before the first target apply to all nodes, and get no
    /// target here.
    /// </summary>
    public static IEnumerable<XElement> ParseFencingLevels(CibStatement words)
    {
        // Each turn reads one target and its levels. In "n1: ipmi pdu1,pdu2", for example, node n1 has two levels, of
        // which the second has two devices.
        do
        {
            var targetAttributes = words.Next is { } next ? ParseTarget(next) : [];
            if (targetAttributes.Length > 0) words.Take("a target");
            var levelNumber = 0;
            while (words.TakeIf(word => !word.IsPair && ParseTarget(word) is []) is { } level)
            {
                levelNumber++;
                yield return level.CreateElement(
                    "fencing-level", [.. targetAttributes, ("index", $"{levelNumber}"), ("devices", level.Text)]);
            }

            // Having no level is allowed only if the whole statement is empty.
            if (levelNumber == 0 && (targetAttributes.Length > 0 || words.Next is not null))
                throw words.CreateSyntaxFault("a fence device");
        }
        while (words.Next is not null);
    }

    public static XElement ParseTag(CibStatement words)
    {
        var tag = words.Keyword.CreateElement("tag", ("id", (words.TakeLabel() ?? words.TakeName("an id")).Name));
        while (words.TakeIf(word => !word.IsPair) is { } word)
            tag.Add(word.CreateElement("obj_ref", ("id", word.Text)));
        return tag;
    }

    public static XElement ParseAlert(CibStatement words)
    {
        var alert = words.BeginElement("alert");
        alert.SetAttributeValue("path", words.TakeName("the path of an alert agent").Text);
        while (true)
        {
            words.ParseLists(alert, "attributes", "meta");
            if (words.TakeKeyword("select", "to") is not { } keyword) return alert;
            alert.Add(keyword.IsKeyword("to") ? ParseRecipient(keyword, words) : ParseSelection(keyword, words));
        }
    }

    /// <summary>
    /// Parses an ACL statement. Ocf has no ACLs, so the rules are kept as text in an element that is reported as
    /// unsupported.
    /// </summary>
    public static XElement ParseAcl(CibStatement words, string kind)
    {
        var element = words.BeginElement(kind);
        var rules = new List<string>();
        while (words.TakeIf(_ => true) is { } word) rules.Add(word.Text);
        element.SetAttributeValue("description", string.Join(' ', rules));
        return element;
    }

    /// <summary>Returns the CIB attributes for a fencing target, or none if the word is not a target.</summary>
    private static (string, string?)[] ParseTarget(CibWord word) => word.Text.Split(':', 2) switch
    {
        [var node, ""] => [("target", node)],
        ["pattern", var pattern] => [("target-pattern", pattern)],
        ["attr", var pair] when pair.Split('=', 2) is [var name, var value] =>
            [("target-attribute", name), ("target-value", value)],
        [_] => [],
        _ => throw word.CreateFault("write a target as 'NODE: ', 'attr:NAME=VALUE' or 'pattern:REGEX'"),
    };

    private static XElement ParseRecipient(CibWord keyword, CibStatement words)
    {
        var hasBraces = words.TakeKeyword("{") is not null;
        var recipient = keyword.CreateElement("recipient", ("value", words.Take("a recipient").Text));
        words.ParseLists(recipient, "attributes", "meta");
        if (hasBraces && words.TakeKeyword("}") is null) throw words.CreateSyntaxFault("'}'");
        return recipient;
    }

    private static XElement ParseSelection(CibWord keyword, CibStatement words)
    {
        var selection = keyword.CreateElement("select");
        while (words.TakeKeyword("nodes", "fencing", "resources", "attributes") is { } kind)
        {
            var selected = kind.CreateElement($"select_{kind.Text}");
            selection.Add(selected);
            // A kind may be followed by attribute names in braces. Take throws if the closing brace is missing.
            if (words.TakeKeyword("{") is null) continue;
            while (words.Take("'}'") is var name && !name.IsKeyword("}"))
                selected.Add(name.CreateElement("attribute", ("name", name.Text)));
        }

        return selection;
    }
}
