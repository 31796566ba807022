using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Infers the nodes of a cluster for a text that does not list them. Most scripts are written for a cluster that
/// already exists.
/// </summary>
internal static class AssumedNodes
{
    private const int MaxAssumed = 16;

    private const string NoLimit =
        "clone-max is left out, because it is the number of the assumed nodes; set it again if you add nodes";

    /// <summary>The node of that name, which is added if it is missing.</summary>
    public static XElement Node(XElement configuration, CibWord name)
    {
        var nodes = configuration.Part("nodes");
        if (nodes.Elements().FirstOrDefault(each => each.Text("uname") == name.Text) is not { } node)
            nodes.Add(node = name.Element("node", ("id", name.Text), ("uname", name.Text)));
        return node;
    }

    public static HashSet<string> RemotesIn(XElement configuration) =>
    [
        .. configuration.Part("resources").Descendants().Select(each => each.Text("type") == "remote" ? each.Text("id")
            : each.Text("name") == "remote-node" ? each.Text("value") : ""),
    ];

    /// <summary>
    /// Adds the nodes of <c>corosync.conf</c>. Without those, adds the nodes that the text mentions, and invents more
    /// until there are at least two, and enough for each clone.
    /// </summary>
    /// <returns>Remarks if the nodes were guessed, and otherwise none.</returns>
    public static ImportRemark[] AddTo(XElement configuration, CorosyncFile? corosync)
    {
        var start = CibWord.Of(configuration);
        var nodes = configuration.Part("nodes").Elements();
        var listed = corosync?.Nodes.Select(each => each["name"] ?? each["ring0_addr"]).OfType<string>().ToList();
        var named =
            from element in configuration.Descendants()
            let hosts = element.Text("name") is "pcmk_host_list" or "pcmk_host_map"
                || element.Text("attribute") == "#uname"
                    ? element.Text("value")
                    : element.Text("node") + element.Text("target")
            from host in hosts.Split(element.Text("name") == "pcmk_host_map" ? [';', ' '] : [';', ' ', ','])
            select host.Split(':', '=')[0];
        foreach (var name in (listed is [_, ..] ? listed : named).Except([.. RemotesIn(configuration), ""]).ToList())
            Node(configuration, start.With(name));
        if (listed is [_, ..]) return [];
        var limits = configuration.Descendants("nvpair").Where(each => each.Text("name") == "clone-max"
            && each.Parent?.Elements().Any(IsUnique) != true && CountOf(each) is > 0 and <= MaxAssumed).ToList();
        var least = limits.Select(CountOf).Append(2).Max();
        for (var number = 1; nodes.Count() < least; number++) Node(configuration, start.With($"node{number}"));
        var what = $"the text lists no nodes, so {string.Join(", ", nodes.Select(each => each.Text("uname")))} are "
            + "assumed; give corosync.conf too";
        return
        [
            new ImportRemark(File: "", start.Line, what) { Impact = ImportImpact.Quorum, IsAssumption = true },
            .. from limit in limits
               where CountOf(limit) == nodes.Count()
               select new ImportRemark(File: "", CibWord.Of(limit).Line, NoLimit)
               {
                   Impact = ImportImpact.Placement, IsAssumption = true,
               },
        ];
    }

    private static int CountOf(XElement pair) => CibValue.Count(pair.Text("value")) ?? 0;

    private static bool IsUnique(XElement pair) =>
        pair.Text("name") == "globally-unique" && pair.Text("value") != "false";
}
