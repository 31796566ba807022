using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// The lab's network: one bridge for each cluster network, in the lab's own isolated network namespace. Links are cut
/// by nftables rules, one for each direction of each pair of nodes, so the nodes notice only silence. Pulling a cable
/// also takes the node's bridge ports down. The lab's namespace holds the routers' addresses.
/// </summary>
internal sealed class LabNetwork
{
    public const string ArbiterHost = "10.77.0.253";

    private const string Gateway = "10.77.0.254";

    private readonly LabShell _shell;
    private readonly NodeSet _nodes;
    private readonly int[] _networks;
    private readonly IReadOnlyList<string> _routers;
    private NodeSet _unplugged;

    /// <param name="model">The quality of the links at the start, and after they are healed.</param>
    /// <param name="onChanged">Is called when a scenario's change to the links has taken effect.</param>
    public LabNetwork(LabShell shell, ClusterConfiguration cluster, NetworkModel model, Action onChanged)
    {
        _shell = shell;
        _nodes = cluster.AllNodes;
        _networks = [.. Enumerable.Range(0, cluster.NetworkCount)];
        _routers = cluster.Properties.Routers;
        var links = new List<LinkState>();
        foreach (var from in _nodes)
            foreach (var to in _nodes)
                links.Add(new LinkState(model.QualityOf(from, to), _networks.Length));
        Cables = new NetworkLinks(_nodes, _nodes.Count, links, () =>
        {
            ApplyRules();
            onChanged();
        });
        _shell.Run("ip link set lo up");

        // Give each bridge a fixed MAC address. By default it takes the lowest address of its ports, so a booting
        // machine could change it, and the others would not reach the routers until their ARP caches expire.
        RunForEachNetwork(network => $"ip link add lab{network} address 02:00:00:00:00:0{network} up type bridge");
        foreach (var router in _routers)
            _shell.Run($"ip addr replace {Gateway}/24 dev lab0; ip addr replace {router}/32 dev lo");
        ApplyRules();
    }

    public NetworkLinks Cables { get; }

    public static string AddressOf(NodeId node, int network) => $"10.77.{network}.{node.Index + 1}";

    /// <summary>
    /// Connects a machine with a veth pair for each network: one end in its network namespace, the other on the bridge.
    /// </summary>
    public void Plug(NodeId node, int initProcessId) => RunForEachNetwork(network =>
        // The kernel may not have removed the veth pair of the previous boot yet.
        $"ip link del {PortOf(node, network)} 2> /dev/null || true; " +
        $"ip link add {PortOf(node, network)} type veth peer name eth{network} netns {initProcessId}; " +
        $"ip link set {PortOf(node, network)} master lab{network} {PortStateOf(node)}; " +
        $"nsenter -t {initProcessId} -n sh -ec 'ip link set lo up; " +
        $"ip addr add {AddressOf(node, network)}/24 dev eth{network}; ip link set eth{network} up" +
        (network == 0 && _routers.Count > 0 ? $"; ip route add default via {Gateway}'" : "'"));

    private static string PortOf(NodeId node, int network) => $"port{node.Index}-{network}";

    private void RunForEachNetwork(Func<int, string> commandOf) =>
        _shell.Run(string.Join("; ", _networks.Select(commandOf)));

    private string PortStateOf(NodeId node) => _unplugged.Contains(node) ? "down" : "up";

    /// <summary>Replaces all rules in one transaction, so that the nodes never see a half-applied cut.</summary>
    private void ApplyRules()
    {
        var rules = new StringBuilder("table bridge lab\ndelete table bridge lab\ntable bridge lab { chain cables { ");
        rules.Append("type filter hook forward priority 0; policy accept;\n");
        foreach (var from in _nodes)
            foreach (var to in _nodes - from)
                foreach (var network in _networks)
                    AppendLinkRules(rules, from, to, network);
        rules.Append("}\nchain routers { type filter hook input priority 0; policy accept;\n");
        foreach (var node in _nodes)
            if (!Cables.HasRoute(node))
                rules.Append($"ip saddr {AddressOf(node, network: 0)} ip daddr != {ArbiterHost} drop\n");
        rules.Append("}\n}\n");
        _shell.Run($"nft -f - <<'END'\n{rules}END");
        var previouslyUnplugged = _unplugged;
        _unplugged = Cables.Unplugged;
        // Switch the ports of the nodes whose cable was pulled or put back. Ignore errors, because a machine without
        // power has no port.
        foreach (var node in (previouslyUnplugged - _unplugged) | (_unplugged - previouslyUnplugged))
            RunForEachNetwork(
                network => $"ip link set {PortOf(node, network)} {PortStateOf(node)} 2> /dev/null || true");
    }

    private void AppendLinkRules(StringBuilder rules, NodeId from, NodeId to, int network)
    {
        var link = Cables[from, to];
        var pair = $"ip saddr {AddressOf(from, network)} ip daddr {AddressOf(to, network)}";
        // Sizes count from the IP header on.
        if (link.Quality.DropLarger is > 0 and < ushort.MaxValue and var largest)
            rules.Append(pair).Append($" ip length > {largest} drop\n");
        // Choose each network's loss rate so that the chance of loss on all of them is the scenario's rate.
        var lossPerNetwork = link.IsCut ? 1 : Math.Pow(link.CommonLoss.PerMillion / 1e6, 1.0 / _networks.Length);
        var commonLossPerMillion = (int)Math.Round(lossPerNetwork * 1e6);
        foreach (var lossPerMillion in (int[])[commonLossPerMillion, link.Losses[network].PerMillion])
        {
            // The kernel rejects a random rule with a probability of one.
            if (lossPerMillion == Probability.Always.PerMillion) rules.Append(pair).Append(" drop\n");
            else if (lossPerMillion > 0)
                rules.Append(pair).Append($" numgen random mod 1000000 < {lossPerMillion} drop\n");
        }
    }
}
