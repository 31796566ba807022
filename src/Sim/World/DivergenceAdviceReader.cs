using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// Reads what a node's status advises when histories have diverged, using the codes and subjects of its findings.
/// </summary>
internal static class DivergenceAdviceReader
{
    /// <summary>
    /// Returns the peers whose data directories an operator should move away, according to the node's findings.
    /// </summary>
    public static NodeSet FindStoresToDrop(World world, SimNode node)
    {
        var findings = node.Stack?.Components.OfType<IFindingSource>().SelectMany(each => each.Findings) ?? [];

        // Each of these findings says that a peer has another history than this node. Its subject is the peer's name.
        string[] divergedPeerNames =
        [
            .. from finding in findings
               where finding.Code is "state-forked" or "peer-before-recovery" or "peer-of-other-recovery"
               select finding.Subject,
        ];
        return world.Configuration.AllNodes.Where(peer => divergedPeerNames.Contains(world.Configuration.NameOf(peer)));
    }

    /// <summary>Whether the election of a database waits for <c>force-promote</c>.</summary>
    public static bool SuggestsForcePromote(SimNode node) =>
        node is { HasManager: true, Stack: { Context.IsRemote: false } stack }
        && StatusBuilder.ReadWaits(new HostFacts(stack, node.Date, MachineFacts.Simulated))
            .Any(wait => wait.Remedies.Any(each => each.Action == OperatorAction.ForcePromote));
}
