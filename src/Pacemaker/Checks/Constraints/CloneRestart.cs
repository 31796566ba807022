using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds ordered clones without <c>interleave</c>. Each instance then waits for all instances of the preceding clone,
/// so when one node leaves or returns, the instances on all other nodes restart.
/// </summary>
internal static class CloneRestart
{
    public static Check Check { get; } = new("clone-restart", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model) =>
        from link in model.Orders
        where link is { Order: { Kind: OrderKind.Mandatory, Symmetrical: true }, FirstAction: "start" }
        where link.ThenAction == "start"
        from first in link.Firsts.Where(each => each.Kind == ResourceKind.Clone).Take(1)
        from then in link.Thens
        where then.Kind == ResourceKind.Clone && !then.IsMetaTrue("interleave")
        select Mistake.Warning(
                new(then),
                $"all instances of '{then.Id}' restart when one instance of '{first.Id}' starts or stops",
                "set the meta attribute interleave=true")
            .WithClusterFileRemedy("write 'interleave: true' under 'clone'");
}
