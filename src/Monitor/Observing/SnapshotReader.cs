using Ocf.Client;
using Ocf.Kernel;
using Ocf.Monitoring;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>Asks the node for the parts of a <see cref="Snapshot"/>, all with the right to read.</summary>
internal static class SnapshotReader
{
    private const int MaxAttempts = 2;

    private static readonly TimeSpan SurvivalTimeout = TimeSpan.FromMilliseconds(250);

    /// <exception cref="NodeUnavailableException">The node does not run.</exception>
    /// <exception cref="RequestRefusedException">This user may not read.</exception>
    public static async Task<Snapshot> ReadAsync(Cluster cluster, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            // Only these two wait for other nodes. The rest is asked afterwards, so that it is of the same moment.
            var asked = cluster.GetStatusAsync(GetStatus.InteractiveTimeout, null, cancellation);
            var survival = AskAsync<SurvivalTold>(new GetSurvival(SurvivalTimeout));
            await Task.WhenAll(asked, survival);
            var status = await asked;
            var peers = AskAsync<LivenessTold>(new GetLiveness());
            var quorum = AskAsync<QuorumReport>(new GetQuorum());
            var inventory = AskAsync<InventoryPart>(new GetInventory());
            await Task.WhenAll(peers, quorum, inventory);
            ulong?[] views = [(await survival).View, (await quorum).View, (await inventory).View];
            if (attempt < MaxAttempts && views.Any(view => view is not null && view != status.View)) continue;
            ActionSummary[] actions = [.. (await inventory).Parts.SelectMany(part => part.Actions)];
            return new Snapshot(status, cluster.Time.GetUtcNow())
            {
                Peers = [.. (await peers).Parts.SelectMany(part => part.Peers)],
                Quorum = (await quorum).Parts is [var report] ? report : null,
                Inventory = (await inventory).Parts is [var first, ..] ? first.Inventory : null,
                Actions = actions,
                Preferences = [.. (await inventory).Parts.SelectMany(part => part.Preferences)],
                Reasons = ReasonsOf(status, actions),
                Survival = [.. (await survival).Parts.Select(part => part.Survival)],
                Counters = NodeCounters.Of(status.Details),
            };
        }

        async Task<(IReadOnlyList<T> Parts, ulong? View)> AskAsync<T>(ClientRequest request)
            where T : ClientAnswer
        {
            try
            {
                var (parts, standing) = await cluster.CallAsync<T>(request, cancellation);
                return (parts, standing.View);
            }
            catch (RequestRefusedException refusal) when (!refusal.IsForbidden)
            {
                return ([], null); // A remote node, or an earlier release.
            }
        }
    }

    private static Dictionary<string, string> ReasonsOf(ClusterStatus status, ActionSummary[] actions)
    {
        var placements = actions.Where(each => each.IsPlacement).ToLookup(each => each.Resource);
        var reasons = new Dictionary<string, string>();
        foreach (var resource in status.Resources)
        {
            var primary = resource.Instances.FirstOrDefault(each => each.State == ResourceState.Promoted).Node;
            var placed = placements[resource.Id].LastOrDefault(each => each.Node == primary)
                ?? placements[resource.Id].LastOrDefault(each => resource.RunsOn.Contains(each.Node));
            if (resource.Obstacle != "") reasons[resource.Id] = resource.Obstacle;
            else if (!resource.IsManaged) reasons[resource.Id] = "the cluster does not manage it";
            else if (resource.IsDisabled) reasons[resource.Id] = "it is disabled";
            else if (placed is not null) reasons[resource.Id] = $"when placed on {placed.Node}: {placed.Reason}";
        }

        return reasons;
    }
}
