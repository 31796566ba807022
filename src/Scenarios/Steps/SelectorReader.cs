using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Parses a <c>NodeSelector</c>: a node name, a keyword such as <c>any</c>, or a list of them.</summary>
internal sealed class SelectorReader(ReadContext context, bool loopNodeAllowed)
{
    public NodeSelector? Read(YamlNode? node, string where)
    {
        if (node is null) return null;
        IReadOnlyList<YamlNode> items = node is YamlSequence list ? list.Items : [node];
        if (items.Count == 0)
        {
            context.Error(node.Place, Codes.WrongType, $"{where} names no node");
            return null;
        }

        var named = NodeSet.Empty;
        var choices = new List<NodeChoice>();
        foreach (var item in items)
        {
            if (context.Values.Scalar(item, $"a node in {where}") is not { } word) continue;
            if (ReadSelector(word) is { } choice) choices.Add(choice);
            else if (context.Node(word) is { } found)
            {
                if (named.Contains(found))
                    context.Error(word.Place, Codes.DuplicateName, $"node '{word.Value}' is named twice in {where}");
                named += found;
            }
        }

        if (!named.IsEmpty) choices.Insert(0, new NodeChoice(ChoiceKind.Named, named));
        return new NodeSelector(choices);
    }

    private NodeChoice? ReadSelector(YamlScalar word)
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
                    context.Error(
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
                    context.Error(
                        word.Place,
                        Codes.UnknownNode,
                        "'$node' means something only inside the 'each' of a 'rolling' step, or in a step whose "
                        + "'when' waits for a transition, such as at_view(any), and not inside 'other-site'");
                return new NodeChoice(ChoiceKind.LoopNode);
            default:
                return ReadPlace(word, "owner(", ChoiceKind.Owner) ?? ReadPlace(word, "primary(", ChoiceKind.Primary)
                    ?? ReadPlace(word, "any-owner(", ChoiceKind.AnyOwner)
                    ?? ReadPlace(word, "any-primary(", ChoiceKind.AnyPrimary);
        }
    }

    /// <summary>Parses a selector such as <c>owner(vip)</c>. Returns null if the word lacks the prefix.</summary>
    private NodeChoice? ReadPlace(YamlScalar word, string start, ChoiceKind kind)
    {
        if (!word.Value.StartsWith(start, StringComparison.Ordinal)) return null;
        var id = word.Value[start.Length..].TrimEnd(')').Trim();
        var resources = context.Names.FindResources(id);
        if (!word.Value.EndsWith(')'))
            context.Error(word.Place, Codes.WrongArguments, $"'{word.Value}' lacks its closing parenthesis");
        else if (resources is null)
            context.Error(
                word.Place,
                Codes.UnknownResource,
                $"unknown resource '{id}'.{Suggestion.Hint(id, context.Names.Resources, "resources")}");
        // After an error any resource will do, because the scenario is rejected.
        return new NodeChoice(kind, Nodes: default, resources is { Length: > 0 } ? resources[0] : 0);
    }
}
