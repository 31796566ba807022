using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Infers the nodes of a cluster for a crmsh or pcs text that does not list them. Most scripts are written for a
/// cluster that already exists. The configuration is the XML of a Pacemaker CIB.
/// </summary>
internal static class AssumedNodes
{
    private const int MaxAssumedNodes = 16;

    private const string CloneMaxOmittedMessage =
        "clone-max is left out, because it is the number of the assumed nodes; set it again if you add nodes";

    /// <summary>The node of that name, which is added if it is missing.</summary>
    public static XElement GetOrAddNode(XElement configuration, CibWord name)
    {
        var nodes = configuration.GetOrAddChild("nodes");
        if (nodes.Elements().FirstOrDefault(each => each.AttributeText("uname") == name.Text) is { } existing)
            return existing;
        var node = name.CreateElement("node", ("id", name.Text), ("uname", name.Text));
        nodes.Add(node);
        return node;
    }

    /// <summary>Returns the names of the remote and guest nodes. The set may also contain the empty string.</summary>
    public static HashSet<string> RemotesIn(XElement configuration) =>
        [.. configuration.GetOrAddChild("resources").Descendants().Select(GetRemoteNodeName)];

    /// <summary>
    /// Adds the nodes of <c>corosync.conf</c>. Without those, adds the nodes that the text mentions, and invents more
    /// until there are at least two, and enough for each clone.
    /// </summary>
    /// <returns>Remarks if the nodes were guessed, and otherwise none.</returns>
    public static ImportRemark[] AddTo(XElement configuration, CorosyncFile? corosync)
    {
        // Added nodes appear nowhere in the text, so they get the position of the text's start.
        var textStart = CibWord.FindSourceWord(configuration);
        // This sequence is lazy, so it includes the nodes that are added below.
        var nodes = configuration.GetOrAddChild("nodes").Elements();
        var corosyncNames =
            corosync?.Nodes.Select(each => each["name"] ?? each["ring0_addr"]).OfType<string>().ToList();
        // Use the names from corosync.conf if it lists nodes, and otherwise all hosts that the text mentions.
        IEnumerable<string> names =
            corosyncNames is [_, ..] ? corosyncNames : configuration.Descendants().SelectMany(GetHostNames);
        foreach (var name in names.Except([.. RemotesIn(configuration), ""]).ToList())
            GetOrAddNode(configuration, textStart.WithText(name));
        if (corosyncNames is [_, ..]) return [];

        // The nodes are a guess. Invent more of them if a clone-max asks for more instances than there are nodes.
        var cloneLimits = configuration.Descendants("nvpair").Where(ImpliesNodeCount).ToList();
        var minNodeCount = cloneLimits.Select(ParseValueAsCount).Append(2).Max();
        for (var number = 1; nodes.Count() < minNodeCount; number++)
            GetOrAddNode(configuration, textStart.WithText($"node{number}"));
        var message =
            $"the text lists no nodes, so {string.Join(", ", nodes.Select(each => each.AttributeText("uname")))} are "
                + "assumed; give corosync.conf too";

        // A clone-max that equals the number of nodes is the default, so the import leaves it out. Warn of that,
        // because the real cluster may have more nodes.
        return
        [
            new ImportRemark(File: "", textStart.Line, message) { Impact = ImportImpact.Quorum, IsAssumption = true },
            .. from limit in cloneLimits
               where ParseValueAsCount(limit) == nodes.Count()
               select new ImportRemark(File: "", CibWord.FindSourceWord(limit).Line, CloneMaxOmittedMessage)
               {
                   Impact = ImportImpact.Placement, IsAssumption = true,
               },
        ];
    }

    /// <summary>Returns the remote or guest node that an element defines, or an empty string.</summary>
    private static string GetRemoteNodeName(XElement element)
    {
        if (element.AttributeText("type") == "remote") return element.AttributeText("id");
        return element.AttributeText("name") == "remote-node" ? element.AttributeText("value") : "";
    }

    /// <summary>
    /// Returns the hosts that an element names: the host list or map of a fence device, a rule's test of the node name
    /// (<c>#uname</c>), the <c>node</c> of a location, or the <c>target</c> of a fencing level.
    /// </summary>
    private static IEnumerable<string> GetHostNames(XElement element)
    {
        var hasHostsInValue = element.AttributeText("name") is "pcmk_host_list" or "pcmk_host_map"
            || element.AttributeText("attribute") == "#uname";
        var hosts = hasHostsInValue
            ? element.AttributeText("value")
            : element.AttributeText("node") + element.AttributeText("target");
        // An entry of a host map is HOST:PORTS or HOST=PORTS, and its commas separate the ports.
        char[] separators = element.AttributeText("name") == "pcmk_host_map" ? [';', ' '] : [';', ' ', ','];
        return hosts.Split(separators).Select(host => host.Split(':', '=')[0]);
    }

    /// <summary>Whether the pair is a small <c>clone-max</c> of a clone that needs a node for each instance.</summary>
    private static bool ImpliesNodeCount(XElement pair) =>
        pair.AttributeText("name") == "clone-max"
        && !BelongsToUniqueClone(pair)
        && ParseValueAsCount(pair) is > 0 and <= MaxAssumedNodes;

    /// <summary>Whether the pair's set also says <c>globally-unique</c>, so that instances may share a node.</summary>
    private static bool BelongsToUniqueClone(XElement pair) => pair.Parent is { } set && set.Elements().Any(IsUnique);

    private static int ParseValueAsCount(XElement pair) => CibValue.ParseCount(pair.AttributeText("value")) ?? 0;

    private static bool IsUnique(XElement pair) =>
        pair.AttributeText("name") == "globally-unique" && pair.AttributeText("value") != "false";
}
