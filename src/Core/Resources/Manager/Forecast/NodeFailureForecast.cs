using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Determines which of the running services would stay down after one node fails, by running a <see cref="Forecast"/>.
/// </summary>
/// <param name="beforeFailure">The stable situation, as the coordinator knows it.</param>
/// <remarks>
/// A "loss" is one group that would be down or without a primary. An "outage" is the set of losses with the same
/// diagnosis.
/// <para>
/// <c>readiness</c> holds the known faults that make a fencing or a start fail. <c>doubtful</c> holds the members on
/// which a start may or may not fail. If the recovery depends on such a member, the verdict is unknown.
/// </para>
/// </remarks>
internal sealed class NodeFailureForecast(
    Situation beforeFailure, NodeId failedNode, NodeId coordinatorNode, RecoveryReadiness readiness,
    DoubtfulNodes doubtful)
{
    /// <summary>How many losses are explained before control is yielded.</summary>
    private const int LossesExplainedPerStep = 50;

    /// <summary>The promotion score assumed for an electable standby once its primary is lost.</summary>
    private const int ElectedScore = 1000;

    /// <summary>The number of values of <see cref="OutageCause"/>, of which Ticket is the last.</summary>
    private const int OutageCauseCount = (int)OutageCause.Ticket + 1;

    /// <summary>
    /// The limit on outages with their own diagnosis. Further losses are merged into one generic outage for each cause.
    /// The result holds at most <c>MaxOutages</c>, so this limit leaves room for all the generic outages.
    /// </summary>
    private const int MaxDistinctOutages = NodeSurvival.MaxOutages - OutageCauseCount;

    private ClusterConfiguration Cluster => beforeFailure.Configuration;

    /// <summary>
    /// Computes the forecast in steps, so that the caller can do other work between them. Yields null after each step,
    /// which takes about as long as one plan. The last item is the result.
    /// </summary>
    public IEnumerable<NodeSurvival?> Predict()
    {
        // Do not count on the witness for the members that reach it but would be refused its vote.
        var membersWithWitnessVote = beforeFailure.Quorum.MembersReachingWitness - readiness.WithoutVote;
        var quorum = beforeFailure.Quorum with { MembersReachingWitness = membersWithWitnessVote };
        var assumed = beforeFailure with
        {
            MayRun = PredictPossibleHosts(), PromotionScores = PredictPromotionScores(), Quorum = quorum,
        };

        // Simulate the failure, and run rounds of planning. The last round gives the situation after the recovery.
        var forecast = new Forecast(assumed) { KnownFaults = readiness };
        forecast.SimulateLoss(NodeSet.Of(failedNode));
        var afterRecovery = beforeFailure;
        foreach (var next in forecast.RunRounds())
        {
            afterRecovery = next;
            yield return null;
        }

        // Explain each group that has not recovered.
        bool[] isLost =
            [.. Cluster.Groups.Select(group => IsDown(group, afterRecovery) || LosesPrimary(group, afterRecovery))];
        var diagnoser = new OutageDiagnoser(afterRecovery, failedNode, isLost, readiness);
        var losses = new List<Loss>();
        // A cause that prevents every recovery, such as the loss of quorum; null if each group needs its own diagnosis.
        var commonCause = diagnoser.DiagnoseCluster(beforeFailure.Members - failedNode);
        foreach (var group in Cluster.Groups.Where(each => isLost[each.Index]))
        {
            var isDown = IsDown(group, afterRecovery);
            losses.Add(new Loss(group.Id, isDown, commonCause ?? diagnoser.DiagnoseGroup(group, isDown)));
            if (commonCause is null && losses.Count % LossesExplainedPerStep == 0) yield return null;
        }

        var notLost = Cluster.Groups.Where(each => !isLost[each.Index]);
        losses.AddRange(notLost.Select(group => FindLossOfCommits(group, afterRecovery)).OfType<Loss>());
        yield return BuildResult(losses, afterRecovery);
    }

    /// <summary>
    /// Returns the loss of a database whose primary would wait for a standby; null for any other group. To its clients
    /// such a primary is as good as none.
    /// </summary>
    private Loss? FindLossOfCommits(ResourceGroup group, Situation afterRecovery)
    {
        var database = group.Members.FirstOrDefault(
            each => DatabaseCopies.LosesLastStrictStandby(each, beforeFailure, afterRecovery.Table));
        if (database is null) return null;
        const string reason = "its commits would wait, because strict replication needs a standby";

        // If a standby remains, the parameter never_sync names it.
        if (!DatabaseCopies.FindStandbys(database, afterRecovery.Table).IsEmpty)
        {
            const string remedy = "remove a node from 'never_sync', or set 'replication=sync'";
            return new Loss(group.Id, IsDown: false, new Diagnosis(OutageCause.Constraint, reason, remedy));
        }

        var hasThirdCopy = DatabaseSettings.FromResource(database).GetAllowedNodes(Cluster).Count > 2;
        var diagnosis = hasThirdCopy
            ? new Diagnosis(OutageCause.NoReplica, reason, "let another node run its copy")
            : new Diagnosis(OutageCause.Constraint, reason, "add a third copy, or set 'replication=sync'");
        return new Loss(group.Id, IsDown: false, diagnosis);
    }

    private NodeSurvival BuildResult(List<Loss> losses, Situation afterRecovery)
    {
        var name = Cluster.NameOf(failedNode);
        if (losses.Count > 0)
            return new NodeSurvival(name, SurvivalVerdict.Outage, WhyUnknown: "", [.. Summarize(losses)]);
        if (doubtful.DescribeDependence(beforeFailure, afterRecovery) is { } doubt)
            return NodeSurvival.Unknown(name, doubt);
        if (FindUncheckedDevice() is { } id)
            return NodeSurvival.Unknown(name, $"the fence device {id} awaits its first check");
        return new NodeSurvival(name, SurvivalVerdict.Survives, WhyUnknown: "", Outages: []);
    }

    /// <summary>
    /// Merges the losses with the same diagnosis into one outage each, within the limits of a message.
    /// </summary>
    private static IEnumerable<Outage> Summarize(List<Loss> losses)
    {
        var listedDiagnoses = losses.Select(loss => loss.Diagnosis).Distinct().Take(MaxDistinctOutages).ToList();
        // One budget of service names is shared by all outages. Services beyond it are counted, but not named.
        var remainingNameCount = Outage.MaxListedServices;
        foreach (var sameDiagnosis in losses.GroupBy(
            loss => listedDiagnoses.Contains(loss.Diagnosis) ? loss.Diagnosis : ToGenericDiagnosis(loss.Diagnosis)))
        {
            var namedLosses = sameDiagnosis.Take(remainingNameCount).ToList();
            var (cause, reason, remedy) = sameDiagnosis.Key;
            remainingNameCount -= namedLosses.Count;
            var isSingleService = sameDiagnosis.Count() == 1;
            if (isSingleService)
            {
                var serviceId = sameDiagnosis.First().Id;
                remedy = remedy.Replace(Diagnosis.ServicePlaceholder, serviceId, StringComparison.Ordinal);
            }

            yield return new Outage(
                cause, reason, remedy, sameDiagnosis.Count(),
                [.. from loss in namedLosses where loss.IsDown select loss.Id],
                [.. from loss in namedLosses where !loss.IsDown select loss.Id]);
        }

        static Diagnosis ToGenericDiagnosis(Diagnosis diagnosis) =>
            new(diagnosis.Cause, "there are more reasons than can be listed",
                $"see 'ocf why {Diagnosis.ServicePlaceholder}'");
    }

    /// <summary>Whether the resource runs, or is promoted, on a member or on a detached node.</summary>
    private static bool IsActive(in Situation situation, Resource resource, bool isPromoted)
    {
        var table = situation.Table;
        var detached = situation.Detached;
        var index = resource.Index;
        foreach (var detachedNode in situation.AbsentDetached & detached.NodesWithKnownResources)
        {
            var state = detached.StateOf(detachedNode, resource.Id);
            if (state.IsRunning() && (!isPromoted || state == ResourceState.Promoted)) return true;
        }
        return !(isPromoted ? table.In(index, ResourceState.Promoted) : table.RunningOn(index)).IsEmpty;
    }

    private bool IsDown(ResourceGroup group, Situation afterRecovery) =>
        group.Members
            .Any(each =>
                IsActive(beforeFailure, each, isPromoted: false) && !IsActive(afterRecovery, each, isPromoted: false));

    /// <summary>Whether the group loses its primary. Any instance of a unique clone may take over the role.</summary>
    private bool LosesPrimary(ResourceGroup group, Situation afterRecovery) =>
        IsActive(beforeFailure, group.Members[0], isPromoted: true)
        && !group.SiblingsIn(Cluster.Groups).Append(group)
            .Any(each => IsActive(afterRecovery, each.Members[0], isPromoted: true));

    /// <summary>
    /// Predicts <c>MayRun</c>, which lists for each resource the nodes that may still run it once they are lost. The
    /// failed node is removed from the list of each resource that it has reported as stopped. If the coordinator itself
    /// fails, the next coordinator lacks those reports. The result is then null, which means any node.
    /// </summary>
    private NodeSet[]? PredictPossibleHosts()
    {
        if (failedNode == coordinatorNode) return null;
        return beforeFailure.MayRun?
            .Select((nodes, i) =>
                beforeFailure.Table[failedNode, i].State == ResourceState.Stopped ? nodes - failedNode : nodes)
                    .ToArray();
    }

    /// <summary>Returns the promotion scores after the standbys have noticed the loss of their primary.</summary>
    private int?[,]? PredictPromotionScores()
    {
        var scores = beforeFailure.PromotionScores?.Clone() as int?[,];
        foreach (var (resource, standby) in beforeFailure.Electable)
            if (beforeFailure.Table[failedNode, resource].State == ResourceState.Promoted && scores is not null)
                scores[resource, standby.Index] = ElectedScore;
        return scores;
    }

    /// <summary>
    /// Returns the id of a fence device that awaits its first check, if fencing the failed node depends on such a
    /// device; otherwise null. One working fencing level whose devices have all been checked is enough.
    /// </summary>
    private string? FindUncheckedDevice()
    {
        // For each working level: the id of its first unchecked device, or null if all of its devices are checked.
        var uncheckedByLevel = readiness.GetWorkingLevels(failedNode, beforeFailure.Members)
            .Select(level => level.Devices.FirstOrDefault(readiness.IsAwaitingFirstCheck)?.Id).ToList();
        var hasFullyCheckedLevel = uncheckedByLevel.Contains(null);
        return Cluster.Properties.FencingEnabled && !hasFullyCheckedLevel ? uncheckedByLevel.FirstOrDefault() : null;
    }

    /// <summary>A group that the failure would take down or, if not <c>IsDown</c>, leave without a primary.</summary>
    private sealed record Loss(string Id, bool IsDown, Diagnosis Diagnosis);
}
