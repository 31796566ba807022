using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Reads one section of constraints in the output of <c>pcs config</c>. The old layout has the options in parentheses.
/// The new one has sentences such as <c>resource 'a' with resource 'b'</c>, with the options on the line below.
/// </summary>
/// <remarks>
/// For example, below the heading "Colocation Constraints:", the line <c>resource 'a' with resource 'b'</c> becomes the
/// element <c>rsc_colocation</c> with the attributes <c>rsc="a"</c> and <c>with-rsc="b"</c>.
/// <para>
/// A line has the form <c>LABEL: REST</c>, where the label may be missing, and its children are the lines that are
/// indented below it. <c>Consume</c> returns the children with certain labels and marks them as read, so that the
/// remaining lines can be reported. A <c>Take…</c> method consumes the next word of a line if it fits.
/// <c>line.Whole.Element</c> creates an XML element that stems from the line.
/// </para>
/// </remarks>
/// <param name="draft">Receives the constraints.</param>
/// <param name="elementName">The CIB element name of the section's constraints.</param>
internal sealed class PcsConfigConstraints(PcsDraft draft, string elementName)
{
    /// <summary>Returns the CIB element name for a heading of constraints, or null for any other line.</summary>
    public static string? GetElementName(PcsLine line) => line.Label.Split(' ') switch
    {
        ["Location", .., "Constraints"] => "rsc_location",
        ["Colocation", .., "Constraints"] => "rsc_colocation",
        ["Order" or "Ordering", .., "Constraints"] => "rsc_order",
        ["Ticket", .., "Constraints"] => "rsc_ticket",
        _ => null,
    };

    public static XElement ParseRule(PcsLine line)
    {
        var rule = ApplyOptions(line, line.SplitWords(), line.Whole.CreateElement("rule"));
        var operands = line.Consume("Rule", "Expression");
        rule.Add(operands.Select(each => each.Label == "Rule" ? ParseRule(each) : ParseExpression(each)));
        return rule.HasElements ? rule : throw line.Whole.CreateFault("no expression is indented below this rule");
    }

    /// <summary>
    /// Reads the constraints below a heading. "Resource Sets" is a subheading. "Resource" and "Resource pattern" begin
    /// the locations of one resource in the old layout. A line without a label is one constraint.
    /// </summary>
    public void Read(PcsLine section)
    {
        foreach (var line in section.Consume("", "Resource Sets", "Set Constraint", "Resource", "Resource pattern"))
            if (line.Label == "Resource Sets") Read(line);
            else if (line.Label == "Set Constraint") ReadSets(line);
            else if (line.Label != "") ReadLocations(line);
            else ReadSentence(line);
    }

    /// <summary>Reads a constraint from a line without a label, or marks the line as unread if it has none.</summary>
    private void ReadSentence(PcsLine line)
    {
        var words = line.SplitWords();
        if (ParseSentence(words, line.Whole.CreateElement(elementName)) is { } constraint)
            AddConstraint(line, words, constraint);
        else line.IsRead = false;
    }

    private static XElement ParseExpression(PcsLine line)
    {
        var words = line.SplitWords();
        // The ranges of a date specification follow in a child line, so the line itself has no expression to parse.
        var expression = line.Children.Exists(each => each.Label == "Date Spec")
            ? line.Whole.CreateElement("date_expression", ("operation", "date_spec"))
            : words.TakeExpression();
        // In "in_range START to duration (id:ID)", the id belongs to the expression, so remove it from the child.
        expression.Elements().Attributes("id").Remove();
        foreach (var each in line.Consume("Date Spec", "Duration"))
            ApplyOptions(
                each, each.SplitWords(), expression.GetOrAddChild(each.Label == "Duration" ? "duration" : "date_spec"));
        return ApplyOptions(line, words, expression);
    }

    /// <summary>Sets the options from the rest of the line and the lines below on the element. Returns it.</summary>
    private static XElement ApplyOptions(PcsLine line, CibStatement words, XElement element)
    {
        words.ParseOptions(element).WithOptions(line.ConsumePairs());
        return words.Next is null ? element : throw words.CreateSyntaxFault("an option, or the end of the line");
    }

    private void AddConstraint(PcsLine line, CibStatement words, XElement constraint)
    {
        // Rules are either below a "Rules" label or directly below the constraint.
        var ruleParents = line.Consume("Rules").Append(line);
        constraint.Add(ruleParents.SelectMany(each => each.Consume("Rule")).Select(ParseRule));
        draft.AddConstraint(ApplyOptions(line, words, constraint));
    }

    /// <summary>
    /// Parses the words into the constraint. Returns null if they do not begin like a constraint of this kind.
    /// </summary>
    private XElement? ParseSentence(CibStatement words, XElement constraint)
    {
        if (words.Next?.IsKeyword("set") == true) return words.ParseSets(constraint);
        if (elementName == "rsc_location") return ParseLocation(words, constraint);
        ParseSide(elementName == "rsc_order" ? "first" : "rsc");
        if (elementName == "rsc_ticket") return ParseTicket(words, constraint);

        // An order reads "A then B", and a colocation "A with B".
        if (words.TakeKeyword(elementName == "rsc_order" ? "then" : "with") is null) return null;
        ParseSide(elementName == "rsc_order" ? "then" : "with-rsc");
        ParseUnlabelledKindOrScore(words, constraint);
        return constraint;

        // Parses one side of the constraint, "[ACTION or ROLE] [resource] ID". The id goes into the attribute with the
        // given name, and the action or role into NAME-action or NAME-role. A role is recognized by its capital letter.
        void ParseSide(string name)
        {
            // pcs omits an action that the CIB lacks. In Pacemaker the second action then defaults to the first.
            if (elementName == "rsc_order")
                constraint.SetAttributeValue(
                    $"{name}-action", words.TakeAction(constraint.Attribute("first-action")?.Value ?? "start"));
            else if (words.Next?.Text is [>= 'A' and <= 'Z', ..])
                constraint.SetAttributeValue($"{name}-role", words.TakeRole());
            words.TakeKeyword("resource");
            constraint.SetAttributeValue(name, words.Take("a resource").Text);
        }
    }

    /// <summary>
    /// Parses what follows the resource of a ticket constraint: <c>depends on ticket NAME</c>, or else options, which
    /// the caller reads. Returns null if neither follows.
    /// </summary>
    private static XElement? ParseTicket(CibStatement words, XElement constraint)
    {
        if (words.TakeAll(word => word.IsKeyword("depends", "on")) is [_, _] && words.TakeKeyword("ticket") is not null)
        {
            constraint.SetAttributeValue("ticket", words.Take("a ticket").Text);
            return constraint;
        }

        return words.Next is { IsPair: true } ? constraint : null;
    }

    /// <summary>Early releases of pcs 0.9 print <c>(Mandatory)</c> and <c>(INFINITY)</c> without a label.</summary>
    private void ParseUnlabelledKindOrScore(CibStatement words, XElement constraint)
    {
        if (elementName == "rsc_order" && words.TakeKeyword("Mandatory", "Optional", "Serialize") is { } orderKind)
            constraint.SetAttributeValue("kind", orderKind.Text);
        else if (words.TakeIf(word => CibValue.ParseScore(word.Text) is not null) is { } score)
            constraint.SetAttributeValue("score", score.Text);
    }

    /// <summary>
    /// Parses <c>[ROLE] resource [pattern] ID [prefers|avoids node NODE with score SCORE]</c>. Without the last part,
    /// rules follow in the lines below. Returns null if the words are no location.
    /// </summary>
    private static XElement? ParseLocation(CibStatement words, XElement location)
    {
        location.SetAttributeValue("role", words.TakeRole());
        if (words.TakeKeyword("resource") is null) return null;
        var attribute = words.TakeKeyword("pattern") is null ? "rsc" : "rsc-pattern";
        location.SetAttributeValue(attribute, words.Take("a resource").Text);
        if (words.TakeKeyword("prefers", "avoids") is not { } verb) return location;
        words.Require("node");
        location.SetAttributeValue("node", words.Take("a node").Text);
        words.Require("with");
        words.Require("score");
        var score = words.Take("a score").Text;
        location.SetAttributeValue("score", verb.IsKeyword("avoids") ? PcsElements.NegateScore(score) : score);
        return location;
    }

    /// <summary>Reads the location constraints of one resource, which the old layout lists below its name.</summary>
    private void ReadLocations(PcsLine resource)
    {
        var resourceAttribute = (resource.Label == "Resource" ? "rsc" : "rsc-pattern", resource.Rest.Text);
        foreach (var list in resource.Consume("Enabled on", "Disabled on", "Constraint"))
        {
            // A single location follows the label on the same line. Otherwise each has a line below the label.
            List<PcsLine> lines = list.Rest.Text == "" ? list.Consume("Node") : [list];
            foreach (var line in lines)
            {
                var words = line.SplitWords();
                var idOrNodeAttribute = (list.Label == "Constraint" ? "id" : "node", words.Take("a name").Text);
                AddConstraint(line, words, line.Whole.CreateElement(elementName, resourceAttribute, idOrNodeAttribute));
            }
        }
    }

    private void ReadSets(PcsLine line)
    {
        var words = line.SplitWords();
        var constraint = line.Whole.CreateElement(elementName, ("id", words.TakeIf(word => !word.IsPair)?.Text));
        foreach (var each in line.Consume("Resource Set"))
        {
            var set = each.Whole.CreateElement("resource_set").WithOptions(each.ConsumePairs());
            // The ids follow the label "Resources", and may continue in unlabelled lines below it.
            var members = each.Consume("Resources")
                .SelectMany(list => list.Consume("").Prepend(list))
                .SelectMany(list => list.SplitWords().TakeAll(_ => true))
                .ToList();
            set.Add(members.Select(member => member.CreateElement("resource_ref", ("id", member.Text))));
            constraint.Add(set);

            // Some versions of pcs sort a set by name when they print it, so a sorted set may have lost its real order.
            var doesOrderMatter = elementName is "rsc_order" or "rsc_colocation" && members.Count > 1
                && CibValue.ParseBoolean(set.AttributeText("sequential")) != false;
            var sortedMembers = members.OrderBy(member => member.Text, StringComparer.Ordinal);
            if (doesOrderMatter && members.SequenceEqual(sortedMembers))
                draft.AddRemark(
                    members[0], ImportImpact.Placement,
                    "some versions of pcs print a set sorted by name: check this order, or use 'pcs cluster cib'");
        }

        AddConstraint(line, words, constraint);
    }
}
