using System.Globalization;
using System.Xml.Linq;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// An action that needs longer than its timeout has failed, and a stop that has failed costs a node. Agents say how
/// long they may need.
/// </summary>
internal static class ShortTimeout
{
    private const long Default = 20_000;

    private static readonly string[] Actions = ["start", "stop", "promote", "demote", "monitor"];

    public static Check Check { get; } = new("short-timeout", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var general = files.Whole.Element("op_defaults")?.Descendants("nvpair")
            .FirstOrDefault(pair => ClusterFiles.Text(pair, "name") == "timeout");
        foreach (var resource in files.Primitives)
        {
            if (files.MetadataOf(resource) is not { } agent) continue;
            foreach (var action in Actions)
            {
                if (action is "promote" or "demote" && ClusterFiles.CloneOf(resource) is null) continue;
                // A monitor that is missing is another mistake.
                XElement?[] operations =
                    [.. files.Operations(resource).Where(each => ClusterFiles.Text(each, "name") == action)];
                if (operations.Length == 0 && action != "monitor") operations = [null];
                foreach (var operation in operations)
                    if (Compare(agent, resource, action, operation, general) is { } finding)
                        yield return finding;
            }
        }
    }

    private static Finding? Compare(
        AgentMetadata agent, XElement resource, string action, XElement? operation, XElement? general)
    {
        var configured = operation?.Attribute("timeout")?.Value ?? operation?.Descendants("nvpair")
            .FirstOrDefault(pair => ClusterFiles.Text(pair, "name") == "timeout")?.Attribute("value")?.Value;
        var actual = configured is not null ? Written.Milliseconds(configured)
            : general is not null ? Written.Milliseconds(ClusterFiles.Text(general, "value")) : Default;
        if (agent.TimeoutOf(action, operation?.Attribute("role")?.Value) is not { } least) return null;
        if (actual >= least) return null;
        var place = operation?.Attribute("timeout") ?? (XObject)(operation ?? resource);
        return Finding.Warning(
            place,
            $"{action} of '{ClusterFiles.IdOf(resource)}' may take {Seconds(actual)}, and its agent asks for {
                Seconds(least)}",
            operation is null ? $"add <op name=\"{action}\" interval=\"0\" timeout=\"{Seconds(least)}\"/>"
                : $"set timeout=\"{Seconds(least)}\"");
    }

    private static string Seconds(long milliseconds) =>
        (milliseconds / 1000).ToString(CultureInfo.InvariantCulture) + "s";
}
