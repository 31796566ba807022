using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Finds gaps in the fencing configuration that a change of nodes or devices can leave, and that otherwise only a
/// failover would reveal.
/// </summary>
internal static class FencingWarnings
{
    private static readonly FindingKind NoDeviceFinding = new(
        "node-without-fence-device", "cannot be fenced, because no device has it as a target; {remedy}",
        "add it to the 'targets' or the 'pcmk_host_map' of a device");

    private static readonly FindingKind EqualDelaysFinding = new(
        "pair-without-lead", "has the same fencing delay as its peer, so a split can switch both off; {remedy}",
        "let one node win with 'ocf fence device update DEVICE pcmk_delay_base=NODE:5s', or delete the delays");

    public static IEnumerable<Finding> Find(NodeId self, ClusterConfiguration cluster)
    {
        if (cluster is not { Properties.FencingEnabled: true, Fencing.Count: > 0, AllNodes.Count: > 1 }) yield break;
        if (cluster.LevelsOf(self).Count == 0) yield return NoDeviceFinding.Of();
        if (PairHeadStart.HasEqualDelays(cluster)) yield return EqualDelaysFinding.Of();
    }
}
