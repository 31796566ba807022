using System.Xml;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Names what the readers accept, because a plan needs it or does not depend on it, and a cluster file has no place
/// for.
/// </summary>
internal static class Unimported
{
    /// <summary>What is imported, and what only selects the programs and the numbers of Corosync.</summary>
    private static readonly string[] CorosyncKeys =
    [
        "totem.version", "totem.cluster_name", "totem.transport", "totem.token", "totem.consensus", "node.name",
        "node.nodeid", "node.ring0_addr", "node.quorum_votes",
    ];

    private static readonly string[] Actions =
        ["start", "stop", "monitor", "promote", "demote", "migrate_to", "migrate_from"];

    public static IEnumerable<ImportRemark> In(CorosyncFile? file, IReadOnlyList<string> networks) =>
        from section in file?.Sections ?? []
        from key in section.Lines
        where !CorosyncKeys.Contains($"{section.Name}.{key.Key}") && !section.Taken.Contains(key.Key)
        where !networks.Any(network => key.Key == $"{network}_addr")
        orderby key.Value
        let why = key.Key.StartsWith("ring", StringComparison.Ordinal) && section.Name == "node"
            ? "each of up to four networks needs an IP address on every node, also on a remote one"
            : "Ocf has none like it"
        select new ImportRemark(file?.Name ?? "", key.Value, $"{key.Key} of '{section.Name}' is left out: {why}");

    public static void Name(string cib, ImportRemarks remarks)
    {
        var configuration = XDocument.Parse(cib, LoadOptions.SetLineInfo).Descendants("configuration");
        foreach (var element in configuration.Descendants())
        {
            if (Remark(element) is { } remark) remarks.AddAt(((IXmlLineInfo)element).LineNumber, remark);
            foreach (var attribute in element.Attributes().Where(each => IsLeftOut(element, each)))
                remarks.AddAt(
                    ((IXmlLineInfo)attribute).LineNumber,
                    $"{attribute.Name}={attribute.Value} of '{element.Name}' is left out: Ocf has none like it");
        }
    }

    private static bool IsLeftOut(XElement element, XAttribute attribute) =>
        $"{element.Name} {attribute.Name}" is "op start-delay" or "op interval-origin" or "node score"
            or "network control-port" or "network add-host";

    private static string? Remark(XElement element)
    {
        var (name, owner) = (Text(element, "name"), element.Parent?.Parent);
        if (element.Name == "op" && !Actions.Contains(name))
            return $"the operation {name} is left out: it has no settings of its own here";
        if (element.Name != "nvpair") return null;
        var pair = $"{name}={Text(element, "value")}";
        return (Text(owner, "class") == "stonith" ? "stonith" : $"{owner?.Name}", $"{element.Parent?.Name}") switch
        {
            ("node", "instance_attributes") =>
                $"the attribute {pair} of {Text(owner, "uname")} is no part of a cluster file: set it with 'ocf node'",
            ("op", _) when name != "OCF_CHECK_LEVEL" => $"{pair} of an operation is left out: Ocf has none like it",
            ("stonith", var block) when block != "instance_attributes"
                || name is "pcmk_delay_max" or "pcmk_monitor_timeout" =>
                $"{pair} is left out: a fence device has none like it here",
            _ => null,
        };
    }

    private static string Text(XElement? element, string name) => element?.Attribute(name)?.Value ?? "";
}
