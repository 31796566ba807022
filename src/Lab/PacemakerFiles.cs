using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using Ocf.Configuration;
using Ocf.Pacemaker;

namespace Ocf.Lab;

/// <summary>
/// Generates the Corosync and Pacemaker configuration for a lab: the export of the cluster, plus the settings that
/// machines on a shared host need.
/// </summary>
internal static class PacemakerFiles
{
    /// <summary>The lab's fence agent is mounted over this one.</summary>
    public const string FenceAgent = "fence_dummy";

    /// <summary>
    /// Corosync settings that keep a node from using the host's watchdog, real-time scheduler and control groups.
    /// </summary>
    private const string SharedHost = """
        logging {
            to_stderr: yes
            to_syslog: no
        }
        resources {
            watchdog_device: off
        }
        system {
            sched_rr: no
            move_to_root_cgroup: no
        }

        """;

    public static string Corosync(ClusterConfiguration cluster) => CorosyncWriter.Write(cluster) + SharedHost;

    public static XElement Cib(ClusterConfiguration cluster)
    {
        FencingDevice[] devices = [.. cluster.Fencing.Select(device => device with { Agent = FenceAgent })];
        var cib = XElement.Parse(new ClusterExport(cluster with { Fencing = devices }).Cib);
        // Pacemaker would throttle each node by the load and the processors of the host.
        Set(cib, "load-threshold", "10000%");
        Set(cib, "node-action-limit", $"{cluster.Properties.NodeActionLimit}");
        foreach (var kind in (string[])["input", "warn", "error"]) Set(cib, $"pe-{kind}-series-max", "0");
        // Without a feature set crm_diff writes an old format, which applies only to the very same document.
        cib.Add(new XAttribute("crm_feature_set", "3.10.0"), new XElement("status"));
        NameByContent(cib);
        return cib;
    }

    /// <summary>
    /// Returns the CIB without resources, for the nodes' first start. Pacemaker does not wait for all nodes, so with
    /// resources the first placement would depend on which node joins last.
    /// </summary>
    public static XElement Emptied(XElement whole)
    {
        var cib = new XElement(whole);
        cib.Descendants("resources").Concat(cib.Descendants("constraints")).Elements().Remove();
        cib.Descendants("fencing-topology").Remove();
        Set(cib, "stonith-enabled", "false");
        Set(cib, "dc-deadtime", "2s");
        return cib;
    }

    private static void Set(XElement cib, string name, string value)
    {
        var options = cib.Descendants("cluster_property_set").Single();
        options.Elements().Where(each => each.Attribute("name")?.Value == name).Remove();
        options.Add(new XElement(
            "nvpair", new XAttribute("id", $"lab-{name}"), new XAttribute("name", name),
            new XAttribute("value", value)));
    }

    /// <summary>
    /// Replaces the export's numbered ids with ids derived from content, so that they stay stable. A change is applied
    /// as a diff, which must not touch unchanged elements, or it would undo what commands have set in them.
    /// </summary>
    private static void NameByContent(XElement cib)
    {
        var taken = new HashSet<string>();
        foreach (var element in cib.Descendants())
        {
            if (element.Attribute("id") is not { } id || !id.Value.StartsWith("Ocf-", StringComparison.Ordinal))
                continue;
            var content = $"{element.Ancestors().Attributes("id").FirstOrDefault()} {element.Name} "
                + string.Concat(element.Attributes().Where(each => each.Name.LocalName is not ("id" or "value")));
            // Elements with the same content are told apart by their order.
            while (!taken.Add(content)) content += "+";
            id.Value = $"lab-{Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(content)), 0, 6)}";
        }
    }
}
