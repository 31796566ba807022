using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>The commands of an operator that are about a node.</summary>
internal static class NodeCommands
{
    /// <summary>Gives the command for each of the nodes, and tells it in the story of the run.</summary>
    public static void Command(this IStage stage, NodeSelector nodes, OperatorAction action, string verb, string text)
    {
        foreach (var node in nodes.Named)
        {
            stage.Tell(verb, node, text);
            stage.Acts.Command(action, node, 0);
        }
    }
}
