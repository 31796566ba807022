using Ocf.Client;
using Ocf.Monitoring;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>The cluster as the local node has reported it (paper 4.6). What it could not report is absent.</summary>
/// <param name="TakenAt">When the node answered. The silence of peers is counted up to then.</param>
internal sealed record Snapshot(ClusterStatus Status, DateTimeOffset TakenAt)
{
    /// <summary>The empty snapshot that is used before the node's first answer.</summary>
    public static Snapshot None { get; } =
        new(
            new ClusterStatus(View: 0, IsQuorate: false, Nodes: [], Resources: []),
            DateTimeOffset.UnixEpoch) { Problem = "the node has not answered" };

    /// <summary>Why the node does not answer now; empty if it does.</summary>
    public string Problem { get; init; } = "";

    /// <summary>Whether the node answers. If it does not, everything in this snapshot is stale.</summary>
    public bool IsAnswering => Problem == "";

    /// <summary>The age of the snapshot when it was handed out, by a monotonic clock.</summary>
    public TimeSpan Age { get; init; }

    /// <summary>The number of the last change that the snapshot surely includes. It may include later ones.</summary>
    public long Sequence { get; init; }

    /// <summary>The ids of the health checks for which the snapshot was read; null if it has all resources.</summary>
    public IReadOnlySet<string>? HealthCheckIds { get; init; }

    /// <summary>The links from this node to each other one.</summary>
    public IReadOnlyList<PeerEvidence> Peers { get; init; } = [];

    /// <summary>Votes, zones and the witness. Null on a remote node.</summary>
    public QuorumReport? Quorum { get; init; }

    /// <summary>Further facts about the node for monitoring. Null if the node runs an earlier release.</summary>
    public Inventory? Inventory { get; init; }

    /// <summary>The last actions in the whole cluster, oldest first.</summary>
    public IReadOnlyList<ActionSummary> Actions { get; init; } = [];

    /// <summary>Tells whether <see cref="Actions"/> has changed. Null if the node runs an earlier release.</summary>
    public ActionsVersion? ActionsVersion { get; init; }

    /// <summary>The positive scores of the configuration that name a node.</summary>
    public IReadOnlyList<LocationSummary> Preferences { get; init; } = [];

    /// <summary>By resource: why it is where it is, or why it does not run. Absent if unknown or ordinary.</summary>
    public IReadOnlyDictionary<string, string> Reasons { get; init; } = new Dictionary<string, string>();

    /// <summary>What the failure of each node of the view would mean.</summary>
    public IReadOnlyList<NodeSurvival> Survival { get; init; } = [];

    /// <summary>The node's own statistics. Null on a remote node.</summary>
    public NodeCounters? Counters { get; init; }

    /// <summary>Whether the services would survive the failure of any one node.</summary>
    public SurvivalVerdict Forecast
    {
        get
        {
            if (Survival.Any(each => each.Verdict == SurvivalVerdict.Outage)) return SurvivalVerdict.Outage;
            var isUnknown = Survival.Count == 0 || Survival.Any(each => each.Verdict == SurvivalVerdict.Unknown);
            return isUnknown ? SurvivalVerdict.Unknown : SurvivalVerdict.Survives;
        }
    }

    /// <summary>Computes the cluster's health verdict from the status and the forecast.</summary>
    public HealthVerdict EvaluateHealth() => (Status with { Survival = Survival }).EvaluateHealth();
}
