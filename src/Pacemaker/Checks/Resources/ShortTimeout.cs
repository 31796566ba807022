using System.Globalization;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Warns of timeouts that are shorter than the agent's meta-data recommends. An action that exceeds its timeout counts
/// as failed, and a failed stop gets the node fenced.
/// </summary>
internal static class ShortTimeout
{
    private const string Default = "20s";

    private static readonly string[] Actions = ["start", "stop", "promote", "demote", "monitor"];

    public static Check Check { get; } = new("short-timeout", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model)
    {
        var general = model.Input.OperationDefaults.ValueOf("timeout") ?? Default;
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
                    if (Compare(agent, resource, action, operation, general) is { } mistake)
                        yield return mistake;
            }
        }
    }

    private static Mistake? Compare(
        AgentMetadata agent, ModelResource resource, string action, OperationDefinition? operation, string general)
    {
        var actual = Written.Milliseconds(
            operation?.Timeout ?? operation?.Meta.ValueOf("timeout") ?? operation?.Parameters.ValueOf("timeout")
            ?? general);
        if (agent.TimeoutOf(action, operation?.Role ?? Role.Unknown) is not { } least || actual >= least) return null;
        return Mistake.Warning(
                new(resource) { Operation = operation, Attribute = "timeout" },
                $"{action} of '{resource.Id}' may take {Seconds(actual)}, and its agent asks for {Seconds(least)}",
                operation is null
                    ? $"add <op name=\"{action}\" interval=\"0\" timeout=\"{Seconds(least)}\"/>"
                    : $"set timeout=\"{Seconds(least)}\"")
            .InClusterFile("raise its 'start-timeout', 'stop-timeout' or 'monitor-timeout'");
    }

    private static string Seconds(long milliseconds) =>
        (milliseconds / 1000).ToString(CultureInfo.InvariantCulture) + "s";
}
