using System.CommandLine;
using System.CommandLine.Completions;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary>
/// Provides shell completion for the names of nodes, resources and devices, by asking the local node.
/// </summary>
internal static class NameCompletion
{
    /// <summary>How long completion waits for the node. It is short, because the user has just pressed a key.</summary>
    public static TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(1);

    public static void CompleteNodes(this Argument argument) => argument.CompletionSources.Add(GetNodeCompletions);

    public static void CompleteNodes(this Option option) => option.CompletionSources.Add(GetNodeCompletions);

    public static void CompleteResources(this Argument argument) =>
        argument.CompletionSources.Add(context => QueryCompletions(
            context, status => status.Resources.Select(resource => resource.Group)
                .Union(status.Resources.Select(resource => resource.Id))));

    public static void CompleteDevices(this Argument argument) => argument.CompletionSources.Add(
        context => QueryCompletions(context, status => status.Details.Devices.Select(device => device.Id)));

    private static IEnumerable<CompletionItem> GetNodeCompletions(CompletionContext context) =>
        QueryCompletions(context, status => status.Nodes.Select(node => node.Name));

    private static IEnumerable<CompletionItem> QueryCompletions(
        CompletionContext context, Func<ClusterStatus, IEnumerable<string>> selectNames)
    {
        // The help also asks for completions, and its text must not depend on whether a node is running.
        if (context is not TextCompletionContext) return [];
        var socket = context.ParseResult.GetResult("--socket")?.Tokens is [var socketToken] ? socketToken.Value : null;
        try
        {
            using var limit = new CancellationTokenSource(Timeout);
            return selectNames(LocalNode.Status(socket, limit.Token)).Select(name => new CompletionItem(name));
        }
        catch (CommandFailure)
        {
            // Without a node there is nothing to complete.
            return [];
        }
    }
}
