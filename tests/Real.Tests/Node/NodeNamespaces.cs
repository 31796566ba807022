using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>
/// The network of a lab for nodes that a test starts itself: a namespace for each node, joined by a bridge. Nodes are
/// named by one letter. Needs root.
/// </summary>
internal sealed class NodeNamespaces : IDisposable
{
    public const string Prefix = "ocf-test-";

    private readonly string _bridge = $"{Prefix}{Guid.NewGuid():N}";
    private readonly List<string> _made = [];

    public NodeNamespaces()
    {
        Add(_bridge);
        Ip($"-n {_bridge} link add lan up type bridge");
    }

    /// <summary>The cluster file with the addresses of this network in place of those on loopback.</summary>
    public static string Readdress(string text) =>
        Regex.Replace(text, @"(?m)(?<=^  (\w): .*address: )[\d.]+", node => AddressOf(node.Groups[1].Value));

    /// <summary>Plugs a node in. Returns the arguments with which <c>ip</c> runs a program there.</summary>
    public string[] Plug(string node)
    {
        var name = $"{_bridge}-{node}";
        Add(name);
        Ip($"link add name lan netns {name} type veth peer name port-{node} netns {_bridge}");
        Ip($"-n {_bridge} link set port-{node} master lan up");
        Ip($"-n {name} addr add {AddressOf(node)}/24 dev lan");
        // A train of packets would pass a virtual link in one piece, whatever its MTU.
        Ip($"-n {name} link set lan gso_max_segs 1 up");
        return ["netns", "exec", name];
    }

    /// <summary>Changes the node's port of the bridge, with the words of <c>ip link set</c>.</summary>
    public void SetPort(string node, string setting) => Ip($"-n {_bridge} link set port-{node} {setting}");

    /// <summary>Drops all packets between the two sets of nodes, besides those that are dropped already.</summary>
    public void Cut(IEnumerable<string> some, IEnumerable<string> others)
    {
        var pairs = some.Select(AddressOf).SelectMany(
            one => others.Select(AddressOf).Select(other => $"{one} . {other}, {other} . {one}"));
        Ip($"netns exec {_bridge} nft table bridge cut {{ chain cut {{ type filter hook forward priority 0; "
            + $"ip saddr . ip daddr {{ {string.Join(", ", pairs)} }} drop; }}; }}");
    }

    /// <summary>Drops a share of the packets from one node to another, until <see cref="Heal"/>.</summary>
    public void Lose(string from, string to, int percent) =>
        Ip($"netns exec {_bridge} nft table bridge cut {{ chain cut {{ type filter hook forward priority 0; "
            + $"ip saddr {AddressOf(from)} ip daddr {AddressOf(to)} numgen random mod 100 < {percent} drop; }}; }}");

    public void Heal() => Ip($"netns exec {_bridge} nft delete table bridge cut");

    public void Dispose()
    {
        foreach (var name in _made) Ip($"netns del {name}");
    }

    public static string AddressOf(string node) => $"10.79.0.{node[0] - 'a' + 1}";

    private static void Ip(string arguments)
    {
        using var ip = Process.Start("ip", arguments);
        ip.WaitForExit();
        Assert.True(ip.ExitCode == 0, $"ip {arguments}");
    }

    private void Add(string name)
    {
        Ip($"netns add {name}");
        _made.Add(name);
        Ip($"-n {name} link set lo up");
    }
}
