using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Parses a <c>NodeSelector</c>: a node name, a keyword such as <c>any</c>, or a list of them.</summary>
internal sealed class SelectorReader(ScenarioReadContext context, bool loopNodeAllowed)
{
    public NodeSelector? Read(YamlNode? node, string keyName)
    {
        if (node is null) return null;
        IReadOnlyList<YamlNode> items = node is YamlSequence list ? list.Items : [node];
        if (items.Count == 0)
        {
            context.ReportError(node.Place, Codes.WrongType, $"{keyName} names no node");
            return null;
        }

        var named = NodeSet.Empty;
        var choices = new List<NodeChoice>();
        foreach (var item in items)
        {
            if (context.Values.Scalar(item, $"a node in {keyName}") is not { } word) continue;
            if (ReadKeyword(word) is { } choice) choices.Add(choice);
            else if (context.ResolveNode(word) is { } found)
            {
                if (named.Contains(found))
                    context.ReportError(
                        word.Place, Codes.DuplicateName, $"node '{word.Value}' is named twice in {keyName}");
                named += found;
            }
        }

        if (!named.IsEmpty) choices.Insert(0, new NodeChoice(ChoiceKind.Named, named));
        return new NodeSelector(choices);
    }

    private NodeChoice? ReadKeyword(YamlScalar word)
    {
        switch (word.Value)
        {
            case "all":
                return new NodeChoice(ChoiceKind.All);
            case "any":
                return new NodeChoice(ChoiceKind.Any);
            case "one" or "random":
                return new NodeChoice(ChoiceKind.Random);
            case "minority":
                if (context.Cluster.AllNodes.Count < 3)
                    context.ReportError(
                        word.Place,
                        Codes.BadCluster,
                        $"there is no minority of {context.Cluster.AllNodes.Count}: it needs three nodes");
                return new NodeChoice(ChoiceKind.Minority);
            case "majority":
                return new NodeChoice(ChoiceKind.Majority);
            case "dc":
                return new NodeChoice(ChoiceKind.Coordinator);
            case "$node":
                if (!loopNodeAllowed)
                    context.ReportError(
                        word.Place,
                        Codes.UnknownNode,
                        "'$node' means something only inside the 'each' of a 'rolling' step, or in a step whose "
                        + "'when' waits for a transition, such as at_view(any), and not inside 'other-site'");
                return new NodeChoice(ChoiceKind.LoopNode);
            default:
                return ReadResourceSelector(word, "owner(", ChoiceKind.Owner)
                    ?? ReadResourceSelector(word, "primary(", ChoiceKind.Primary)
                    ?? ReadResourceSelector(word, "any-owner(", ChoiceKind.AnyOwner)
                    ?? ReadResourceSelector(word, "any-primary(", ChoiceKind.AnyPrimary);
        }
    }

    /// <summary>Parses a selector such as <c>owner(vip)</c>. Returns null if the word lacks the prefix.</summary>
    private NodeChoice? ReadResourceSelector(YamlScalar word, string prefix, ChoiceKind kind)
    {
        if (!word.Value.StartsWith(prefix, StringComparison.Ordinal)) return null;
        var id = word.Value[prefix.Length..].TrimEnd(')').Trim();
        var resources = context.Names.FindResources(id);
        if (!word.Value.EndsWith(')'))
            context.ReportError(word.Place, Codes.WrongArguments, $"'{word.Value}' lacks its closing parenthesis");
        else if (resources is null)
            context.ReportError(
                word.Place,
                Codes.UnknownResource,
                $"unknown resource '{id}'.{Suggestion.Hint(id, context.Names.Resources, "resources")}");
        // After an error any resource will do, because the scenario is rejected.
        return new NodeChoice(kind, Nodes: default, resources is { Length: > 0 } ? resources[0] : 0);
    }
}
