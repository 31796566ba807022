using System.Text;
using Ocf.Client;
using Ocf.Kernel;
using Ocf.Monitoring;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>
/// Builds a <see cref="Snapshot"/> from several requests to the node, which all need only read permission.
/// </summary>
/// <remarks>
/// An answer may arrive in several parts, and names the view in which it was given. The inventory is the answer with
/// the facts that only monitors need, such as the clones' sizes and the history of actions.
/// </remarks>
internal static class SnapshotReader
{
    /// <summary>A special id that requests all databases with their copies.</summary>
    public const string AllDatabases = "all databases";

    private const int MaxAttempts = 2;
    private const string CloneSuffix = "-clone";

    /// <summary>How long to wait for the forecasts of what the failure of each node would lose.</summary>
    private static readonly TimeSpan SurvivalTimeout = TimeSpan.FromMilliseconds(250);

    /// <summary>Reads a full snapshot. It tries once more if the answers come from different views.</summary>
    /// <param name="last">
    /// The previous snapshot. Its actions, up to a thousand, are requested again only if they have changed.
    /// </param>
    /// <exception cref="NodeUnavailableException">The node does not run.</exception>
    /// <exception cref="RequestRefusedException">This user may not read.</exception>
    public static async Task<Snapshot> ReadAsync(Cluster cluster, Snapshot last, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            // Only these two requests wait for other nodes. Send the rest afterwards, so that all answers show the same
            // moment.
            var statusRequest = ClusterStatus.GetWithFactsAsync(cluster, explain: "", cancellation);
            var survivalRequest =
                TryRequestAsync<SurvivalTold>(cluster, new GetSurvival(SurvivalTimeout), cancellation);
            await Task.WhenAll(statusRequest, survivalRequest);
            var status = await statusRequest;
            var peersRequest = TryRequestAsync<LivenessTold>(cluster, new GetLiveness(), cancellation);
            var quorumRequest = TryRequestAsync<QuorumReport>(cluster, new GetQuorum(), cancellation);
            var inventoryRequest =
                TryRequestAsync<InventoryPart>(cluster, new GetInventory(last.ActionsVersion), cancellation);
            await Task.WhenAll(peersRequest, quorumRequest, inventoryRequest);
            ulong?[] views = [(await survivalRequest).View, (await quorumRequest).View, (await inventoryRequest).View];
            if (attempt < MaxAttempts && IsAnyFromAnotherView(views, status)) continue;
            var inventoryParts = (await inventoryRequest).Parts;
            // The node leaves out the actions if the version in the request is still current.
            var version = inventoryParts is [var head, ..] ? head.Version : null;
            var areActionsUnchanged = version is not null && version == last.ActionsVersion;
            var actions = areActionsUnchanged ? last.Actions : [.. inventoryParts.SelectMany(part => part.Actions)];
            return new Snapshot(status, cluster.Time.GetUtcNow())
            {
                Peers = [.. (await peersRequest).Parts.SelectMany(part => part.Peers)],
                Quorum = (await quorumRequest).Parts is [var report] ? report : null,
                Inventory = inventoryParts is [var first, ..] ? first.Inventory : null,
                Actions = actions,
                ActionsVersion = version,
                Preferences = [.. inventoryParts.SelectMany(part => part.Preferences)],
                Reasons = ExplainPlacements(status, actions),
                Survival = [.. (await survivalRequest).Parts.Select(part => part.Survival)],
                Counters = NodeCounters.FromStatus(status.Details),
            };
        }
    }

    /// <summary>Reads only what the health checks of these ids need. Null means all ids.</summary>
    public static async Task<Snapshot> ReadHealthAsync(
        Cluster cluster, IReadOnlySet<string>? ids, CancellationToken cancellation)
    {
        var needsDatabases = ids is null || ids.Contains(AllDatabases);
        var facts = needsDatabases
            ? HealthFacts.Join((await TryRequestAsync<HealthFacts>(cluster, new GetDatabases(), cancellation)).Parts)
            : HealthFacts.None;

        // Choose the resources whose status to request. candidateIds and requestedIds are null if all ids are wanted.
        var candidateIds = ids?.SelectMany(SpellingsOf).Where(CanBeId).Union(facts.Databases.Select(each => each.Id));
        // In the request, an empty list asks for everything. Add the empty id, which names no resource, so that the
        // list is not empty when there is no candidate.
        var requestedIds = candidateIds?.Union([""]).ToArray();
        // Ask for everything if all ids are wanted, or if they are too many for one request.
        string[] selectedIds = requestedIds is { Length: <= GetStatus.MaxSelectedIds } ? requestedIds : [];
        var request = new GetStatus(IsDetailed: true, GetStatus.InteractiveTimeout, Explain: "", selectedIds);
        for (var attempt = 1; ; attempt++)
        {
            var status = await ClusterStatus.GetAsync(cluster, request, cancellation);
            // The inventory grows with the cluster, so fetch it only to check whether a resource has too many
            // instances.
            var mayHaveTooManyInstances = status.Resources.Any(each => each.CompetingInstances.Count() > 1);
            var inventory = mayHaveTooManyInstances
                ? await TryRequestAsync<InventoryPart>(cluster, new GetInventory(), cancellation)
                : ([], null);
            var peersRequest = TryRequestAsync<LivenessTold>(cluster, new GetLiveness(), cancellation);
            var quorumRequest = TryRequestAsync<QuorumReport>(cluster, new GetQuorum(), cancellation);
            await Task.WhenAll(peersRequest, quorumRequest);
            ulong?[] views = [(await quorumRequest).View, inventory.View];
            if (attempt < MaxAttempts && IsAnyFromAnotherView(views, status)) continue;
            return new Snapshot(status with { Facts = facts }, cluster.Time.GetUtcNow())
            {
                HealthCheckIds = ids,
                Peers = [.. (await peersRequest).Parts.SelectMany(part => part.Peers)],
                Quorum = (await quorumRequest).Parts is [var report] ? report : null,
                Inventory = inventory.Parts is [var first, ..] ? first.Inventory : null,
            };
        }

        static bool CanBeId(string id) => id.Length <= WireBounds.Id && Ascii.IsValid(id);
    }

    /// <summary>
    /// Whether an answer was given in another view than the status. Null stands for an answer that was not given.
    /// </summary>
    private static bool IsAnyFromAnotherView(ulong?[] views, ClusterStatus status) =>
        views.Any(view => view is not null && view != status.View);

    /// <summary>
    /// Returns the spellings of an id, because a check may name a clone with or without Pacemaker's suffix.
    /// </summary>
    public static string[] SpellingsOf(string id) => id.EndsWith(CloneSuffix, StringComparison.Ordinal)
        ? [id, id + CloneSuffix, id[..^CloneSuffix.Length]]
        : [id, id + CloneSuffix];

    /// <summary>
    /// Returns the parts of an answer and the view in which it was given. Returns neither if the node does not support
    /// the request.
    /// </summary>
    private static async Task<(IReadOnlyList<T> Parts, ulong? View)> TryRequestAsync<T>(
        Cluster cluster, ClientRequest request, CancellationToken cancellation)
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

    /// <summary>Explains, by resource id, why a resource does not run, or why it was placed on its node.</summary>
    public static Dictionary<string, string> ExplainPlacements(
        ClusterStatus status, IReadOnlyList<ActionSummary> actions)
    {
        var placements = actions.Where(each => each.IsPlacement).ToLookup(each => each.Resource);
        var reasons = new Dictionary<string, string>();
        foreach (var resource in status.Resources)
        {
            // Find the last action that placed the resource on the node of its primary or, failing that, on any node
            // where it runs. Without a primary the name is null, and matches no action.
            var primaryNode = resource.Instances.FirstOrDefault(each => each.State == ResourceState.Promoted).Node;
            var placement = placements[resource.Id].LastOrDefault(each => each.Node == primaryNode)
                ?? placements[resource.Id].LastOrDefault(each => resource.RunsOn.Contains(each.Node));
            if (resource.Obstacle != "") reasons[resource.Id] = resource.Obstacle;
            else if (!resource.IsManaged) reasons[resource.Id] = "the cluster does not manage it";
            else if (resource.IsDisabled) reasons[resource.Id] = "it is disabled";
            else if (placement is not null && WithoutCommonClause(placement.Reason) is { Length: > 0 } reason)
                reasons[resource.Id] = $"when placed on {placement.Node}: {reason}";
        }

        return reasons;
    }

    /// <summary>
    /// Removes "no free node has a better score" from the text of a reason, since that holds for nearly every resource.
    /// </summary>
    private static string WithoutCommonClause(string reason) =>
        reason.Replace(Resources.ScheduleExplainer.BestScoreText, "").TrimStart(';', ' ');
}
