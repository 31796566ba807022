using Ocf.Configuration;

namespace Ocf.Real;

/// <summary>
/// Describes refused packets from incompatible senders, such as those with another key, cluster name or version, for
/// the log and the status.
/// </summary>
internal sealed class PacketRefusalText(ClusterConfiguration configuration)
{
    public string Describe(PacketRefusal refusal)
    {
        var packets = refusal.Count == 1 ? "1 packet" : $"{refusal.Count} packets";
        if (refusal.Sender is { } sender) packets += $" in the name of {configuration.NameOf(sender)}";
        return $"refused {packets}: " + refusal.Fault switch
        {
            FrameFault.Forged when refusal.Sender is { } node && !configuration.AllNodes.Contains(node) =>
                "not made with the key of this node; if that machine was removed, run 'ocf cluster destroy' there",
            FrameFault.Forged => "not made with the key of this node; compare the key files",
            FrameFault.OtherCluster => "of a cluster with another name; give each cluster a port of its own",
            FrameFault.Version or FrameFault.Undecodable => "of another version of this program",
            FrameFault.UnknownNode => "from or for a node that this configuration does not have",
            FrameFault.NotOurs or FrameFault.Oversized => "of another program",
            _ => throw new ArgumentOutOfRangeException(nameof(refusal), refusal.Fault, "no reason to refuse a packet"),
        };
    }
}
