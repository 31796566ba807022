using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Judges a cluster's health from a snapshot. Every status format, the web page, metrics, SNMP and alerts show this
/// one verdict. In tests, the invariant L8 (<c>no-false-ok</c>) checks it against the actual state.
/// </summary>
/// <remarks>
/// This folder judges the health of a cluster. <c>ServiceTargetCalculator</c> says what should run, and
/// <c>ResourceHealthEvaluator</c> compares that with what runs. <c>HealthVerdict</c> gives the overall result, with a
/// <c>HealthFinding</c> for each problem.
/// </remarks>
internal sealed class HealthVerdict
{
    private const int MaxFindingsInSummary = 20;

    // Each kind of finding has a code, a text and a remedy. The Of and About methods fill in its placeholders.
    private static readonly FindingKind NoCoordinator = new(
        "no-dc", "no DC", "start the other nodes, or fix the network between them")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind NoQuorum = new(
        "no-quorum", "no quorum", "start the absent nodes, or follow the wait in 'ocf status'")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind NodeUnclean = new(
        "node-unclean", "unclean node",
        "run: ocf fence {node}; if that fails, make sure that it is off and run: ocf fence confirm {node}")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind NodeStandby = new(
        "node-standby", "standby node", "after the work run: ocf node unstandby {node}")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind NodeMaintenance = new(
        "node-maintenance", "maintenance node", "after the work run: ocf node unmaintenance {node}")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind NodeAbsent = new(
        "node-absent", "{condition} node", "on {node} run: systemctl start ocf") { Form = FindingForm.OfCluster };

    private static readonly FindingKind NodeSilent = new(
        "node-silent", "no report from", "see the log of {node}, and its disk")
    { Level = HealthLevel.Unknown, Form = FindingForm.OfCluster };

    private static readonly FindingKind ServerEnded = new(
        "database-ended", "no primary", "see the log of its server, and run: ocf why {resource}")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind PrimaryUnreachable = new(
        "primary-unreachable", "primary unreachable", "fix listen_addresses of {resource}")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind PrimaryDiskFull = new(
        "primary-disk-full", "primary's disk full", "make room on the primary of {resource}, or on a standby")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind CommitsBlocked = new(
        "commits-wait", "commits wait", "fix the disk of the primary, or bring a standby of {resource} back")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind CopyDegraded = new("copy-degraded", "degraded", "fix what the reason names")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind CopyNotStreaming = new(
        "copy-not-streaming", "not streaming", "wait while it rewinds or copies, or fix what the reason names")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind ArchiveFailing = new(
        "archive-failing", "archiving fails", "see the server's log on {node}, and fix archive_command or the archive")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind ProcedureOpen = new(
        "database-procedure", "unfinished procedure",
        "wait, repeat its command to follow it, or run: ocf database cancel {resource}")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind DeviceFailing = new(
        "fence-device-failing", "failing fence device", "fix it, and run: ocf fence device test {device}")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind FencingDisabled = new(
        "fencing-disabled", "fencing is disabled", "add a fence device, and remove 'fencing-enabled: false'")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind NoFailover = new(
        "no-failover", "no failover from", "{advice}") { Form = FindingForm.OfCluster };

    private readonly StatusTold _status;
    private readonly StatusDetails _details;
    private readonly HealthFacts _facts;

    public HealthVerdict(ClusterSnapshot snapshot, IReadOnlyList<NodeSurvival> forecast)
    {
        _status = snapshot.Status;
        _details = snapshot.Details;
        _facts = snapshot.Facts;
        Resources = [.. _status.Resources.Select(new ResourceHealthEvaluator(_status, _facts).Evaluate)];
        var derivedFindings = CheckNodes().Concat(CheckResources()).Concat(CheckDatabases()).Concat(CheckFencing())
            .Concat(CheckForecast(forecast)).Select(AdjustForMaintenanceMode);
        var reportedFindings = snapshot.Findings.Select(each => new HealthFinding(each));
        Findings = [.. derivedFindings.Concat(reportedFindings).OrderByDescending(each => each.Level)];
    }

    /// <summary>The verdict on each resource, in the order of the configuration.</summary>
    public IReadOnlyList<ResourceVerdict> Resources { get; }

    /// <summary>The findings, worst first, and causes before their effects.</summary>
    public IReadOnlyList<HealthFinding> Findings { get; }

    public HealthLevel Level => Findings is [var worst, ..] ? worst.Level : HealthLevel.Ok;

    /// <summary>The first findings in one line; empty if there are none.</summary>
    public string Summary =>
        string.Join(", ", Findings.Take(MaxFindingsInSummary).Select(each => each.Text)).ReplaceLineEndings(" ")
        + (Findings.Count > MaxFindingsInSummary ? $", and {Findings.Count - MaxFindingsInSummary} more" : "");

    public static HealthLevel LevelOf(NodeSummary node) => node.Condition switch
    {
        NodeCondition.Unclean => HealthLevel.Critical,
        NodeCondition.Online => node.HasReported ? HealthLevel.Ok : HealthLevel.Unknown,
        _ => HealthLevel.Warning,
    };

    /// <summary>
    /// Returns the health of a database copy. A copy that does not run is inactive; whether it should run is judged
    /// with its node or its resource.
    /// </summary>
    public static HealthLevel LevelOf(CopySummary copy) => copy.Phase switch
    {
        CopyPhase.Offline or CopyPhase.Stopped => HealthLevel.Inactive,
        CopyPhase.Running or CopyPhase.Streaming when copy.Fault == "" => HealthLevel.Ok,
        _ => HealthLevel.Warning,
    };

    /// <summary>
    /// Replaces the remedy of a maintenance finding while the whole cluster is in maintenance mode, because no command
    /// for a single node or resource ends that mode.
    /// </summary>
    private HealthFinding AdjustForMaintenanceMode(HealthFinding healthFinding)
    {
        // EndOfMaintenance is the command that ends maintenance mode, and is empty outside that mode.
        if (_facts.EndOfMaintenance == "") return healthFinding;
        var finding = healthFinding.Finding;
        if (!finding.IsOfKind(NodeMaintenance) && !finding.IsOfKind(ResourceHealthEvaluator.Unmanaged))
            return healthFinding;
        var withRemedy = finding with { Remedy = $"after the work run: {_facts.EndOfMaintenance}" };
        return healthFinding with { Finding = withRemedy };
    }

    private IEnumerable<HealthFinding> CheckNodes()
    {
        // A "wait" says what the cluster is waiting for, with commands that end it. The cluster-wide wait is for quorum
        // or, if there is quorum, for fencing.
        var clusterRemedies =
            _details.Waits.FirstOrDefault(each => each.Subject == WaitSummary.ClusterSubject)?.Remedies ?? [];
        if (_details.View is null) yield return new(NoCoordinator.Of(), $"{_details.Node} has not joined the cluster");
        else if (!_details.IsQuorate)
            yield return new(NoQuorum.Of(), "another partition may have it") { Remedies = clusterRemedies };
        foreach (var node in _status.Nodes)
        {
            if (node.Condition == NodeCondition.Unclean)
                yield return new(NodeUnclean.Of(node.Name) with { Node = node.Name }, "lost, and not confirmed off")
                {
                    Remedies = _details.IsQuorate ? clusterRemedies : [],
                };
            else if (node.Condition != NodeCondition.Online)
                yield return new(DescribeNodeNotOnline(node) with { Node = node.Name });
            if (node.IsMember && (!node.HasReported || _facts.Silent.Contains(node.Name)))
                yield return new(NodeSilent.Of(node.Name) with { Node = node.Name });
        }
    }

    private static Finding DescribeNodeNotOnline(NodeSummary node) => node.Condition switch
    {
        NodeCondition.Standby => NodeStandby.Of(node.Name),
        NodeCondition.Maintenance => NodeMaintenance.Of(node.Name),
        _ => NodeAbsent.Of(node.Condition.ToString().ToLowerInvariant(), node.Name),
    };

    private IEnumerable<HealthFinding> CheckResources()
    {
        foreach (var verdict in Resources)
        {
            var resource = verdict.Resource;
            var failures = resource.Instances.Where(each => each.FailCount > 0).ToList();
            // A wait says what the resource's group is waiting for, and gives the commands that end the wait.
            var wait = _details.Waits.FirstOrDefault(each => each.Subject == resource.Group);
            // A plain "failed" verdict is left out if the loop below lists the failures node by node.
            if (verdict.Problem is { } problem
                && (!problem.IsOfKind(ResourceHealthEvaluator.Failed) || failures.Count == 0))
                yield return new(problem, wait?.Reason ?? resource.Obstacle) { Remedies = wait?.Remedies ?? [] };
            else if (!resource.IsManaged)
                yield return new(ResourceHealthEvaluator.Unmanaged.Of(resource.Group) with { Subject = resource.Id });
            foreach (var failure in failures)
                yield return new(
                    ResourceHealthEvaluator.Failed.About(resource.Id) with { Node = failure.Node }, failure.Reason);
        }
    }

    /// <summary>
    /// Lists the findings about databases. The resource state is not enough, because an instance counts as started
    /// while its agent waits, rewinds or copies.
    /// </summary>
    private IEnumerable<HealthFinding> CheckDatabases()
    {
        foreach (var database in _facts.Databases)
        {
            if (database.Copies.Any(copy => copy.Phase == CopyPhase.Stopped && IsPromotedCopy(database, copy)))
                yield return new(ServerEnded.About(database.Id), "its server or its agent has ended");
            if (database.IsUnreachable)
                yield return new(PrimaryUnreachable.About(database.Id), "it listens on no address of its node");
            if (database.IsFull)
                yield return new(
                    PrimaryDiskFull.About(database.Id), "writes fail until a standby with room takes over");
            if (database.CannotFlush)
                yield return new(CommitsBlocked.About(database.Id), "the primary cannot flush its WAL");
            else if (database.IsBlocked)
                yield return new(CommitsBlocked.About(database.Id), "no synchronous standby streams");
            if (database.Procedure is { IsOpen: true, IsCheckOnly: false } procedure)
                yield return new(ProcedureOpen.About(database.Id), $"{procedure.Name}: {procedure.Activity}");
            // Unarchived is the number of WAL files that wait to be archived.
            foreach (var copy in database.Copies.Where(each => each.Facts is { Unarchived: > 0 }))
                yield return new(
                    ArchiveFailing.About(database.Id) with { Node = copy.Node },
                    $"WAL files that wait: {copy.Facts?.Unarchived}");
            // Levels are ordered by severity, so this selects the copies that are worse than ok.
            foreach (var copy in database.Copies.Where(each => LevelOf(each) > HealthLevel.Ok))
            {
                var finding = copy.Phase is CopyPhase.Running or CopyPhase.Streaming
                    ? CopyDegraded.Of()
                    : CopyNotStreaming.Of();
                yield return new(
                    finding with { Subject = database.Id, Node = copy.Node },
                    copy.Fault == "" ? copy.Activity : copy.Fault);
            }
        }
    }

    /// <summary>Whether the resource manager counts this copy as the promoted instance of its database.</summary>
    private bool IsPromotedCopy(DatabaseSummary database, CopySummary copy) => _status.Resources
        .Where(each => each.Id == database.Id).SelectMany(each => each.Instances)
        .Any(each => each.Node == copy.Node && each.State == ResourceState.Promoted);

    private IEnumerable<HealthFinding> CheckFencing()
    {
        // IsUsable is null, rather than false, while the device's health is unknown.
        foreach (var device in _details.Devices.Where(each => each.IsUsable == false))
            yield return new(DeviceFailing.About(device.Id));
        if (_facts.IsFencingDisabled && _status is { Nodes.Count: > 1, Resources.Count: > 0 })
            yield return new(FencingDisabled.Of());
    }

    /// <summary>
    /// Warns of each node whose loss would cause an outage, and names the first such outage. A permanent warning would
    /// hide new ones, so there is no warning in a single-member cluster, or for a service that constraints restrict to
    /// one node. An outage that only follows from the outage of a dependency is left out too.
    /// </summary>
    private IEnumerable<HealthFinding> CheckForecast(IReadOnlyList<NodeSurvival> forecast) =>
        from node in _status.Nodes.Count(each => !each.IsRemote) > 1 ? forecast : []
        from outage in node.Outages.Where(each => each.Cause is not (OutageCause.Constraint or OutageCause.Dependency))
            .Take(1)
        select new HealthFinding(NoFailover.Of(outage.Remedy) with { Node = node.Node }, outage.Reason);
}
