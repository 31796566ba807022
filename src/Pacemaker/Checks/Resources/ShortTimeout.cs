using System.Globalization;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Warns of timeouts that are shorter than the agent's meta-data recommends. An action that exceeds its timeout counts
/// as failed, and a failed stop gets the node fenced.
/// </summary>
internal static class ShortTimeout
{
    private const string PacemakerDefaultTimeout = "20s";

    private static readonly string[] Actions = ["start", "stop", "promote", "demote", "monitor"];

    public static Check Check { get; } = new("short-timeout", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model)
    {
        var defaultTimeout = model.Input.OperationDefaults.ValueOf("timeout") ?? PacemakerDefaultTimeout;
        foreach (var resource in model.Primitives)
        {
            if (model.MetadataOf(resource) is not { } agent) continue;
            foreach (var action in Actions)
            {
                if (action is "promote" or "demote" && !resource.IsPromotable) continue;
                // Null stands for an action without an operation, which runs with the default timeout. A missing
                // monitor does not run at all, and is reported by another check.
                OperationDefinition?[] operations =
                    [.. resource.Definition.Operations.Where(each => each.Name == action)];
                if (operations.Length == 0 && action != "monitor") operations = [null];
                foreach (var operation in operations)
                    if (CheckTimeout(agent, resource, action, operation, defaultTimeout) is { } mistake)
                        yield return mistake;
            }
        }
    }

    private static Mistake? CheckTimeout(
        AgentMetadata agent, ModelResource resource, string action, OperationDefinition? operation,
        string defaultTimeout)
    {
        // The timeout may be an attribute of the operation, one of its meta-attributes, or one of its parameters.
        var ownTimeout =
            operation?.Timeout ?? operation?.Meta.ValueOf("timeout") ?? operation?.Parameters.ValueOf("timeout");
        var actualMs = Written.Milliseconds(ownTimeout ?? defaultTimeout);
        if (agent.TimeoutOf(action, operation?.Role ?? Role.Unknown) is not { } recommendedMs) return null;
        if (actualMs >= recommendedMs) return null;
        return Mistake.Warning(
                new(resource) { Operation = operation, Attribute = "timeout" },
                $"{action} of '{resource.Id}' may take {FormatSeconds(actualMs)}, and its agent asks for "
                + $"{FormatSeconds(recommendedMs)}",
                operation is null
                    ? $"add <op name=\"{action}\" interval=\"0\" timeout=\"{FormatSeconds(recommendedMs)}\"/>"
                    : $"set timeout=\"{FormatSeconds(recommendedMs)}\"")
            .WithClusterFileRemedy("raise its 'start-timeout', 'stop-timeout' or 'monitor-timeout'");
    }

    private static string FormatSeconds(long milliseconds) =>
        (milliseconds / 1000).ToString(CultureInfo.InvariantCulture) + "s";
}
