using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Formats a node selector in the syntax that <see cref="SelectorReader"/> parses.</summary>
internal sealed class SelectorWriter(ClusterConfiguration cluster)
{
    public YamlNode Write(NodeSelector selector)
    {
        var words = new List<string>();
        foreach (var choice in selector.Choices)
            if (choice.Kind == ChoiceKind.Named) words.AddRange(GetNames(choice.Nodes));
            else words.Add(FormatChoice(choice));
        return words.Count == 1 ? MappingBuilder.CreateScalar(words[0]) : MappingBuilder.CreateSequence(words);
    }

    public IEnumerable<string> GetNames(NodeSet nodes) => nodes.Select(cluster.NameOf);

    private string FormatChoice(NodeChoice choice) => choice.Kind switch
    {
        ChoiceKind.All => "all",
        ChoiceKind.Any => "any",
        ChoiceKind.Random => "random",
        ChoiceKind.Minority => "minority",
        ChoiceKind.Majority => "majority",
        ChoiceKind.Coordinator => "dc",
        ChoiceKind.Owner => $"owner({cluster.Resources[choice.Resource].Id})",
        ChoiceKind.Primary => $"primary({cluster.Resources[choice.Resource].Id})",
        ChoiceKind.AnyOwner => $"any-owner({cluster.Resources[choice.Resource].Id})",
        ChoiceKind.AnyPrimary => $"any-primary({cluster.Resources[choice.Resource].Id})",
        ChoiceKind.LoopNode => "$node",
        _ => throw new InvariantViolation($"the choice {choice.Kind} has no text"),
    };
}
