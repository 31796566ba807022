using System.CommandLine;
using System.CommandLine.Completions;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>Names that a shell can complete, as the node of this machine knows them.</summary>
internal static class ClusterNames
{
    /// <summary>A person who has pressed a key does not wait for longer.</summary>
    public static TimeSpan Patience { get; set; } = TimeSpan.FromSeconds(1);

    public static void CompleteNodes(this Argument argument) => argument.CompletionSources.Add(Nodes);

    public static void CompleteNodes(this Option option) => option.CompletionSources.Add(Nodes);

    public static void CompleteResources(this Argument argument) => argument.CompletionSources.Add(context => Ask(
        context, status => status.Groups.Select(group => group.Id).Union(status.Resources.Select(one => one.Id))));

    public static void CompleteDevices(this Argument argument) => argument.CompletionSources.Add(
        context => Ask(context, status => status.Fencing.Devices.Select(device => device.Id)));

    private static IEnumerable<CompletionItem> Nodes(CompletionContext context) =>
        Ask(context, status => status.Nodes.Select(node => node.Name));

    private static IEnumerable<CompletionItem> Ask(
        CompletionContext context, Func<NodeStatus, IEnumerable<string>> names)
    {
        // The help asks too, and is to be the same with and without a node.
        if (context is not TextCompletionContext) return [];
        var socket = context.ParseResult.GetResult("--socket")?.Tokens is [var given] ? given.Value : null;
        try
        {
            return LocalNode.Ask(socket, new ControlRequest("status"), Patience).Status is { } status
                ? names(status).Select(name => new CompletionItem(name))
                : [];
        }
        catch (CommandFailure)
        {
            // Without a node there is nothing to complete.
            return [];
        }
    }
}
