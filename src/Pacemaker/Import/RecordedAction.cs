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
    internal static RecordedAction[] In(string cib, ClusterConfiguration cluster) =>
    [
        .. from operation in XDocument.Parse(cib).Descendants("lrm_rsc_op")
           let resource = PlainName.Of(Text(operation.Parent, "id").Split(':')[0])
           let action = Text(operation, "operation")
           let took = uint.TryParse(Text(operation, "exec-time"), CultureInfo.InvariantCulture, out var ms) ? ms : 0
           where took > 0 && cluster.FindResource(resource) >= 0 && IsSuccessful(operation)
           where action != "monitor" || Text(operation, "interval") != "0"
           select new RecordedAction(resource, action, TimeSpan.FromMilliseconds(took)),
    ];

    /// <summary>Whether the action completed with exit code 0 (success) or 8 (running in the promoted role).</summary>
    private static bool IsSuccessful(XElement operation) =>
        Text(operation, "op-status") == "0" && Text(operation, "rc-code") is "0" or "8";

    private static string Text(XElement? element, string name) => element?.Attribute(name)?.Value ?? "";
}
