using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Helpers that build the CIB elements whose syntax is the same in pcs commands and in pcs output.</summary>
/// <remarks>
/// A <see cref="CibStatement"/> is a cursor over the words of one command, and a <c>Take…</c> method consumes words
/// from it. A "pair" is a word of the form <c>name=value</c>.
/// </remarks>
internal static class PcsElements
{
    public static List<CibWord> TakePairs(this CibStatement words) => words.TakeAll(word => word.IsPair);

    /// <summary>Sets each pair as an XML attribute of the element, and returns the element.</summary>
    public static XElement WithOptions(this XElement element, IEnumerable<CibWord> pairs)
    {
        foreach (var pair in pairs) pair.SetAsAttributeOn(element);
        return element;
    }

    /// <summary>
    /// Stores pairs in an attribute set. As in pcs, a pair replaces an earlier one of the same name, and an empty value
    /// removes it.
    /// </summary>
    public static void SetPairs(this XElement set, params IEnumerable<CibWord> pairs)
    {
        foreach (var pair in pairs)
        {
            set.Elements("nvpair").Where(each => each.AttributeText("name") == pair.Name).Remove();
            if (pair.Value != "") set.Add(pair.CreateElement("nvpair", ("name", pair.Name), ("value", pair.Value)));
        }
    }

    /// <summary>Stores pairs in the owner's attribute set of this kind. No set is created for an empty list.</summary>
    public static void SetPairsIn(this XElement owner, string kind, params List<CibWord> pairs)
    {
        if (pairs.Count > 0) owner.GetOrAddChild(kind).SetPairs(pairs);
    }

    /// <summary>Builds an <c>op</c> element. A missing interval gets a default, which is marked as a guess.</summary>
    public static XElement CreateOperation(CibWord action, List<CibWord> pairs)
    {
        var operation = action.CreateElement("op", ("name", action.Name));
        foreach (var pair in pairs)
            if (CrmResources.OperationOptions.Contains(pair.Name)) pair.SetAsAttributeOn(operation);
            else operation.SetPairsIn("instance_attributes", pair);
        if (operation.Attribute("interval") is not null) return operation;
        var interval = new XAttribute("interval", action.Name == "monitor" ? "60s" : "0s");
        interval.AddAnnotation(CibText.Guess);
        operation.Add(interval);
        return operation;
    }

    /// <summary>Builds a <c>fencing-level</c> element.</summary>
    /// <param name="kind">The kind of target: <c>regexp</c>, <c>attrib</c>, or any other word for a node name.</param>
    public static XElement CreateFencingLevel(CibWord index, string kind, string target, IEnumerable<CibWord> devices)
    {
        (string, string?)[] targetAttributes = (kind, target.Split('=', 2)) switch
        {
            ("regexp", _) => [("target-pattern", target)],
            ("attrib", [var name, var value]) => [("target-attribute", name), ("target-value", value)],
            _ => [("target", target)],
        };
        return index.CreateElement(
            "fencing-level",
            [.. targetAttributes, ("index", index.Text),
                ("devices", string.Join(',', devices.Select(each => each.Text)))]);
    }

    /// <summary>
    /// Removes the resources from all resource sets, and removes the constraints that name one of them directly or are
    /// left empty.
    /// </summary>
    public static void RemoveReferencesTo(this IEnumerable<XElement> constraints, params IEnumerable<string> resources)
    {
        var ids = resources.ToHashSet();
        var references =
            constraints.SelectMany(ClusterFiles.GetResourceReferences).Where(each => ids.Contains(each.Value));
        foreach (var reference in references.ToList())
        {
            // Remove the element that has the reference, and then each ancestor that is left empty.
            var element = reference.Parent;
            while (element is { Name.LocalName: not "constraints", Parent: { } parent })
            {
                element.Remove();
                element = parent.HasElements ? null : parent;
            }
        }
    }

    public static string NegateScore(string score) => score is ['-', .. var rest] ? rest : "-" + score.TrimStart('+');

    /// <summary>Consumes a role and returns it capitalized. Returns null if the next word is not a role.</summary>
    public static string? TakeRole(this CibStatement words) =>
        words.TakeIf(word => CibValue.ParseRole(word.Text) is not null) is { Text: var role }
            ? char.ToUpperInvariant(role[0]) + role[1..].ToLowerInvariant()
            : null;

    public static string TakeAction(this CibStatement words, string defaultAction = "start") =>
        words.TakeKeyword("start", "stop", "promote", "demote")?.Text ?? defaultAction;

    /// <summary>
    /// Parses <c>set RESOURCE... [OPTION...] ... [setoptions OPTION...]</c> into the constraint, and returns it.
    /// </summary>
    public static XElement ParseSets(this CibStatement words, XElement constraint)
    {
        while (words.TakeKeyword("set") is { } keyword)
        {
            var set = keyword.CreateElement("resource_set");
            var setWords = words.TakeAll(word => !word.IsKeyword("set", "setoptions"));
            if (setWords.TrueForAll(each => each.IsPair)) throw words.CreateSyntaxFault("a resource");
            // Suppose that the statement ends in "set a b id=s1 id=c1". pcs omits 'setoptions' if the constraint has no
            // options, so the first id is that of the set, and the second that of the constraint.
            if (setWords is [.., { IsPair: true, Name: "id" }, { IsPair: true, Name: "id" } constraintId]
                && words.Next is null)
            {
                constraintId.SetAsAttributeOn(constraint);
                setWords.RemoveAt(setWords.Count - 1);
            }

            set.Add(
                setWords.Where(each => !each.IsPair)
                    .Select(word => word.CreateElement("resource_ref", ("id", word.Text))));
            constraint.Add(set.WithOptions(setWords.Where(each => each.IsPair)));
        }

        words.TakeKeyword("setoptions");
        return words.ParseOptions(constraint);
    }
}
