namespace Ocf.Resources;

/// <summary>
/// The one judgement of a cluster's health (paper 4.6). Every format of the status, the page, metrics, SNMP and alerts
/// show it, and the invariant L8 compares it with the truth. It is a function of a node's answers, so that a node of an
/// earlier release is judged by the same rules.
/// </summary>
internal sealed class HealthVerdict
{
    public const string Failed = "failed";

    private const int MaxSummarized = 20;

    private readonly StatusTold _status;
    private readonly StatusDetails _details;
    private readonly HealthFacts _facts;

    public HealthVerdict(StatusTold status, HealthFacts facts, IReadOnlyList<NodeSurvival> forecast)
    {
        (_status, _details, _facts) = (status, status.Details ?? StatusDetails.Empty, facts);
        Resources = [.. status.Resources.Select(new ResourceJudge(status, facts).Judge)];
        var warnings = NodeWarnings.OfAll(_details, facts).Select(each => new HealthFinding(HealthLevel.Warning, each));
        Findings =
        [
            .. OfNodes().Concat(OfResources()).Concat(OfDatabases()).Concat(OfFencing()).Concat(OfForecast(forecast))
                .Concat(warnings).OrderByDescending(each => each.Level),
        ];
    }

    /// <summary>In the order of the configuration.</summary>
    public IReadOnlyList<ResourceVerdict> Resources { get; }

    /// <summary>Worst first, and causes before their effects.</summary>
    public IReadOnlyList<HealthFinding> Findings { get; }

    public HealthLevel Level => Findings is [var worst, ..] ? worst.Level : HealthLevel.Ok;

    /// <summary>The first findings in one line; empty if there are none.</summary>
    public string Summary =>
        string.Join(", ", Findings.Take(MaxSummarized).Select(each => each.Text)).ReplaceLineEndings(" ")
        + (Findings.Count > MaxSummarized ? $", and {Findings.Count - MaxSummarized} more" : "");

    public static HealthLevel LevelOf(NodeSummary node) => node.Condition switch
    {
        NodeCondition.Unclean => HealthLevel.Critical,
        NodeCondition.Online => node.HasReported ? HealthLevel.Ok : HealthLevel.Unknown,
        _ => HealthLevel.Warning,
    };

    /// <summary>Whether a copy that does not run should, is a question about its node or its resource.</summary>
    public static HealthLevel LevelOf(CopySummary copy) => copy.Phase switch
    {
        CopyPhase.Offline or CopyPhase.Stopped => HealthLevel.Inactive,
        CopyPhase.Running or CopyPhase.Streaming when copy.Fault == "" => HealthLevel.Ok,
        _ => HealthLevel.Warning,
    };

    private IEnumerable<HealthFinding> OfNodes()
    {
        // The wait of the cluster is for quorum, or else for fencing.
        var remedies = _details.Waits.FirstOrDefault(each => each.Subject == WaitSummary.OfCluster)?.Remedies ?? [];
        if (_details.View is null)
            yield return new(HealthLevel.Critical, "no DC", Reason: $"{_details.Node} has not joined the cluster");
        else if (!_details.IsQuorate)
            yield return new(HealthLevel.Critical, "no quorum", Reason: "another partition may have it")
            {
                Remedies = remedies,
            };
        foreach (var node in _status.Nodes)
        {
            var problem = $"{node.Condition.ToString().ToLowerInvariant()} node";
            if (node.Condition == NodeCondition.Unclean)
                yield return new(LevelOf(node), problem, node.Name, "lost, and not confirmed off")
                {
                    Remedies = _details.IsQuorate ? remedies : [],
                };
            else if (node.Condition != NodeCondition.Online) yield return new(LevelOf(node), problem, node.Name);
            if (node.IsMember && (!node.HasReported || _facts.Silent.Contains(node.Name)))
                yield return new(HealthLevel.Unknown, "no report from", node.Name);
        }
    }

    private IEnumerable<HealthFinding> OfResources()
    {
        foreach (var verdict in Resources)
        {
            var resource = verdict.Resource;
            var failures = resource.Instances.Where(each => each.FailCount > 0).ToList();
            var wait = _details.Waits.FirstOrDefault(each => each.Subject == resource.Group);
            if (verdict.Level > HealthLevel.Ok && (verdict.Problem != Failed || failures.Count == 0))
                yield return new(verdict.Level, verdict.Problem, resource.Id, wait?.Reason ?? resource.Obstacle)
                {
                    Remedies = wait?.Remedies ?? [],
                };
            else if (!resource.IsManaged) yield return new(HealthLevel.Warning, "unmanaged", resource.Id);
            foreach (var failure in failures)
                yield return new(HealthLevel.Warning, Failed, $"{resource.Id} on {failure.Node}", failure.Reason);
        }
    }

    /// <summary>An instance counts as started while its agent waits, rewinds or copies.</summary>
    private IEnumerable<HealthFinding> OfDatabases()
    {
        foreach (var database in _facts.Databases)
        {
            if (database.Copies.Any(copy => copy.Phase == CopyPhase.Stopped && HasRole(database, copy)))
                yield return new(HealthLevel.Critical, "no primary", database.Id, "its server or its agent has ended");
            if (database.IsUnreachable)
                yield return new(
                    HealthLevel.Critical, "primary unreachable", database.Id, "it listens on no address of its node");
            if (database.CannotFlush)
                yield return new(HealthLevel.Critical, "commits wait", database.Id, "the primary cannot flush its WAL");
            else if (database.IsBlocked)
                yield return new(HealthLevel.Critical, "commits wait", database.Id, "no synchronous standby streams");
            foreach (var copy in database.Copies.Where(each => LevelOf(each) > HealthLevel.Ok))
                yield return new(
                    LevelOf(copy),
                    copy.Phase is CopyPhase.Running or CopyPhase.Streaming ? "degraded" : "not streaming",
                    $"{database.Id} on {copy.Node}", copy.Fault == "" ? copy.Activity : copy.Fault);
        }
    }

    private bool HasRole(DatabaseSummary database, CopySummary copy) => _status.Resources
        .Where(each => each.Id == database.Id).SelectMany(each => each.Instances)
        .Any(each => each.Node == copy.Node && each.State == ResourceState.Promoted);

    private IEnumerable<HealthFinding> OfFencing()
    {
        foreach (var device in _details.Devices.Where(each => each.IsUsable == false))
            yield return new(HealthLevel.Warning, "failing fence device", device.Id);
        if (_facts.IsFencingDisabled && _status is { Nodes.Count: > 1, Resources.Count: > 0 })
            yield return new(HealthLevel.Warning, "fencing is disabled");
    }

    /// <summary>
    /// A warning that never ends hides the next one. So a single member, and a service that its constraints tie to one
    /// node, are taken as intended. What depends on a lost service adds nothing to the cause of that loss.
    /// </summary>
    private IEnumerable<HealthFinding> OfForecast(IReadOnlyList<NodeSurvival> forecast) =>
        from node in _status.Nodes.Count(each => !each.IsRemote) > 1 ? forecast : []
        from outage in node.Outages.Where(each => each.Cause is not (OutageCause.Constraint or OutageCause.Dependency))
            .Take(1)
        select new HealthFinding(HealthLevel.Warning, "no failover from", node.Node, outage.Reason);
}
