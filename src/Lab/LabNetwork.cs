using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// The lab's switch: a bridge in the lab's own network namespace, which has no way out. Cables are cut there by
/// nftables, one rule for each direction of each pair, so the nodes notice nothing but silence. A pulled cable also
/// takes the port of the bridge down.
/// </summary>
internal sealed class LabNetwork
{
    private readonly LabShell _shell;
    private readonly NodeSet _all;
    private NodeSet _unplugged;

    /// <param name="usual">What links are like at the start, and are again when they are healed.</param>
    /// <param name="changed">Is told when what a scenario did to links has come into force.</param>
    public LabNetwork(LabShell shell, ClusterConfiguration cluster, NetworkModel usual, Action changed)
    {
        _shell = shell;
        _all = cluster.AllNodes;
        var links = new List<LinkState>();
        foreach (var from in _all)
            foreach (var to in _all)
                links.Add(new LinkState(usual.QualityOf(from, to)));
        Cables = new Cables(_all, _all.Count, links, () =>
        {
            Apply();
            changed();
        });
        _shell.Run("ip link set lo up; ip link add lab0 type bridge; ip link set lab0 up");
        Apply();
    }

    public Cables Cables { get; }

    public static string AddressOf(NodeId node) => $"10.77.0.{node.Index + 1}";

    /// <summary>Plugs a machine in: one end in its network namespace, the other in the bridge.</summary>
    public void Plug(NodeId node, int process) => _shell.Run(
        $"ip link add port{node.Index} type veth peer name eth0 netns {process}; " +
        $"ip link set port{node.Index} master lab0 {StateOf(node)}; " +
        $"nsenter -t {process} -n sh -ec 'ip link set lo up; ip addr add {AddressOf(node)}/24 dev eth0; " +
        "ip link set eth0 up'");

    private string StateOf(NodeId node) => _unplugged.Contains(node) ? "down" : "up";

    /// <summary>All rules at once, in one transaction: no half-cut state is ever on the wire.</summary>
    private void Apply()
    {
        var rules = new StringBuilder("table bridge lab\ndelete table bridge lab\ntable bridge lab { chain cables { ");
        rules.Append("type filter hook forward priority 0; policy accept;\n");
        foreach (var from in _all)
            foreach (var to in _all - from)
                Write(rules, $"ip saddr {AddressOf(from)} ip daddr {AddressOf(to)}", Cables[from, to]);
        rules.Append("}\n}\n");
        _shell.Run($"nft -f - <<'END'\n{rules}END");
        var before = _unplugged;
        _unplugged = Cables.Unplugged;
        // A machine without power has no port.
        foreach (var node in (before - _unplugged) | (_unplugged - before))
            _shell.Run($"ip link set port{node.Index} {StateOf(node)} 2> /dev/null || true");
    }

    private static void Write(StringBuilder rules, string pair, LinkState link)
    {
        // The kernel takes no rule for what happens always.
        if (link.IsCut || link.Quality.Loss == Probability.Always)
        {
            rules.Append(pair).Append(" drop\n");
            return;
        }

        // Sizes count from the IP header on.
        if (link.Quality.DropLarger is > 0 and < ushort.MaxValue and var largest)
            rules.Append(pair).Append($" ip length > {largest} drop\n");
        if (link.Quality.Loss != Probability.Never)
            rules.Append(pair).Append($" numgen random mod 1000000 < {link.Quality.Loss.PerMillion} drop\n");
    }
}
