using System.Globalization;
using System.Xml.Linq;
using Ocf.Configuration;

namespace Ocf.Pacemaker;

/// <summary>A successful action and its duration, as recorded in the status of a CIB (<c>exec-time</c>).</summary>
/// <param name="Resource">The resource's name in Ocf.</param>
/// <param name="Took">How long the action ran.</param>
public sealed record RecordedAction(string Resource, string Action, TimeSpan Took)
{
    /// <summary>
    /// Reads the recorded actions of a CIB. Probes are skipped, because a probe that finds nothing is faster than a
    /// monitor.
    /// </summary>
    internal static RecordedAction[] ReadAll(string cib, ClusterConfiguration cluster) =>
    [
        .. from operation in XDocument.Parse(cib).Descendants("lrm_rsc_op")
           // The id of a clone's instance has the suffix ":N".
           let resource = NameSanitizer.Sanitize(GetAttribute(operation.Parent, "id").Split(':')[0])
           let action = GetAttribute(operation, "operation")
           let durationMs =
               uint.TryParse(GetAttribute(operation, "exec-time"), CultureInfo.InvariantCulture, out var ms) ? ms : 0
           where durationMs > 0 && cluster.FindResource(resource) >= 0 && IsSuccessful(operation)
           where action != "monitor" || GetAttribute(operation, "interval") != "0" // A probe has the interval zero.
           select new RecordedAction(resource, action, TimeSpan.FromMilliseconds(durationMs)),
    ];

    /// <summary>Whether the action completed with exit code 0 (success) or 8 (running in the promoted role).</summary>
    private static bool IsSuccessful(XElement operation) =>
        GetAttribute(operation, "op-status") == "0" && GetAttribute(operation, "rc-code") is "0" or "8";

    private static string GetAttribute(XElement? element, string name) => element?.Attribute(name)?.Value ?? "";
}
