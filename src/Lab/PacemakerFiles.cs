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
    /// <summary>The agent that Pacemaker calls for every device. The lab mounts its own agent over that file.</summary>
    public const string FenceAgent = "fence_dummy";

    /// <summary>
    /// Corosync settings that keep a node from using the host's watchdog, real-time scheduler and control groups.
    /// </summary>
    private const string SharedHostSettings = """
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

    public static string CreateCorosyncConf(ClusterConfiguration cluster) =>
        CorosyncWriter.Write(cluster) + SharedHostSettings;

    public static XElement CreateCib(ClusterConfiguration cluster)
    {
        FencingDevice[] devices = [.. cluster.Fencing.Select(device => device with { Agent = FenceAgent })];
        var cib = XElement.Parse(new ClusterExport(cluster with { Fencing = devices }).Cib);
        // Pacemaker would throttle each node by the load and the processors of the host.
        SetClusterOption(cib, "load-threshold", "10000%");
        SetClusterOption(cib, "node-action-limit", $"{cluster.Properties.NodeActionLimit}");
        // Do not save the scheduler's input files.
        foreach (var kind in (string[])["input", "warn", "error"]) SetClusterOption(cib, $"pe-{kind}-series-max", "0");
        // Without a feature set crm_diff writes an old format, which applies only to the very same document.
        cib.Add(new XAttribute("crm_feature_set", "3.10.0"), new XElement("status"));
        AssignContentIds(cib);
        return cib;
    }

    /// <summary>
    /// Returns the CIB without resources, for the nodes' first start. Pacemaker does not wait for all nodes, so with
    /// resources the first placement would depend on which node joins last.
    /// </summary>
    public static XElement WithoutResources(XElement fullCib)
    {
        var cib = new XElement(fullCib);
        cib.Descendants("resources").Concat(cib.Descendants("constraints")).Elements().Remove();
        cib.Descendants("fencing-topology").Remove();
        SetClusterOption(cib, "stonith-enabled", "false");
        SetClusterOption(cib, "dc-deadtime", "2s");
        return cib;
    }

    private static void SetClusterOption(XElement cib, string name, string value)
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
    private static void AssignContentIds(XElement cib)
    {
        var usedContents = new HashSet<string>();
        foreach (var element in cib.Descendants())
        {
            if (element.Attribute("id") is not { } id || !id.Value.StartsWith("Ocf-", StringComparison.Ordinal))
                continue;
            // The content is the nearest ancestor's id, the element's name, and its attributes. The value is left out,
            // so that a setting keeps its id when its value changes.
            var content = $"{element.Ancestors().Attributes("id").FirstOrDefault()} {element.Name} "
                + string.Concat(element.Attributes().Where(each => each.Name.LocalName is not ("id" or "value")));
            // Elements with the same content are told apart by their order.
            while (!usedContents.Add(content)) content += "+";
            id.Value = $"lab-{Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(content)), 0, 6)}";
        }
    }
}
