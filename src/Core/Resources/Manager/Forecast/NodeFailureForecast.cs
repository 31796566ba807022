using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Determines which of the running services would stay down after one node fails, by running a <see cref="Forecast"/>.
/// </summary>
/// <param name="before">The stable situation, as the coordinator knows it.</param>
internal sealed class NodeFailureForecast(
    Situation before, NodeId failedNode, NodeId coordinator, RecoveryReadiness readiness, DoubtfulNodes doubtful)
{
    /// <summary>How many losses are explained before control is yielded.</summary>
    private const int LossesExplainedPerStep = 50;

    /// <summary>The promotion score assumed for an electable standby once its primary is lost.</summary>
    private const int ElectedScore = 1000;

    /// <summary>
    /// The limit on distinct outages. Further ones are merged by cause, and the limit leaves room for each cause.
    /// </summary>
    private const int MaxDistinctOutages = NodeSurvival.MaxOutages - ((int)OutageCause.Ticket + 1);

    private ClusterConfiguration Cluster => before.Configuration;

    /// <summary>Yields null after each unit of work that takes about as long as a plan, and then the result.</summary>
    public IEnumerable<NodeSurvival?> Predict()
    {
        var quorum = before.Quorum with { MembersReachingWitness =
            before.Quorum.MembersReachingWitness - readiness.WithoutVote };
        var assumed = before with { MayRun = PredictPossibleHosts(), PromotionScores = PredictPromotionScores(),
            Quorum = quorum };
        var forecast = new Forecast(assumed) { Readiness = readiness };
        forecast.SimulateLoss(NodeSet.Of(failedNode));
        var after = before;
        foreach (var next in forecast.RunRounds())
        {
            after = next;
            yield return null;
        }

        bool[] isLost = [.. Cluster.Groups.Select(group => IsDown(group, after) || LosesPrimary(group, after))];
        var causes = new OutageDiagnoser(after, failedNode, isLost, readiness);
        var losses = new List<Loss>();
        var commonCause = causes.DiagnoseCluster(before.Members - failedNode);
        foreach (var group in Cluster.Groups.Where(each => isLost[each.Index]))
        {
            var isDown = IsDown(group, after);
            losses.Add(new Loss(group.Id, isDown, commonCause ?? causes.DiagnoseGroup(group, isDown)));
            if (commonCause is null && losses.Count % LossesExplainedPerStep == 0) yield return null;
        }

        yield return BuildResult(losses, after);
    }

    private NodeSurvival BuildResult(List<Loss> losses, Situation after)
    {
        var name = Cluster.NameOf(failedNode);
        if (losses.Count > 0)
            return new NodeSurvival(name, SurvivalVerdict.Outage, WhyUnknown: "", [.. Summarize(losses)]);
        if (doubtful.DescribeDependence(before, after) is { } doubt) return NodeSurvival.Unknown(name, doubt);
        if (FindUncheckedDevice() is { } id)
            return NodeSurvival.Unknown(name, $"the fence device {id} awaits its first check");
        return new NodeSurvival(name, SurvivalVerdict.Survives, WhyUnknown: "", Outages: []);
    }

    /// <summary>
    /// Merges the losses with the same diagnosis into one outage each, within the limits of a message.
    /// </summary>
    private static IEnumerable<Outage> Summarize(List<Loss> losses)
    {
        var distinct = losses.Select(loss => loss.Diagnosis).Distinct().Take(MaxDistinctOutages).ToList();
        var remainingNames = Outage.MaxListedServices;
        foreach (var sameDiagnosis in losses.GroupBy(
            loss => distinct.Contains(loss.Diagnosis) ? loss.Diagnosis : ToGenericDiagnosis(loss.Diagnosis)))
        {
            var named = sameDiagnosis.Take(remainingNames).ToList();
            var (cause, reason, remedy) = sameDiagnosis.Key;
            remainingNames -= named.Count;
            if (sameDiagnosis.Count() == 1)
                remedy =
                    remedy.Replace(Diagnosis.ServicePlaceholder, sameDiagnosis.First().Id, StringComparison.Ordinal);
            yield return new Outage(
                cause, reason, remedy, sameDiagnosis.Count(), [.. from loss in named where loss.IsDown select loss.Id],
                [.. from loss in named where !loss.IsDown select loss.Id]);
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

    private bool IsDown(ResourceGroup group, Situation after) =>
        group.Members
            .Any(each => IsActive(before, each, isPromoted: false) && !IsActive(after, each, isPromoted: false));

    /// <summary>Whether the group loses its primary. Any instance of a unique clone may take over the role.</summary>
    private bool LosesPrimary(ResourceGroup group, Situation after) =>
        IsActive(before, group.Members[0], isPromoted: true)
        && !group.SiblingsIn(Cluster.Groups).Append(group)
            .Any(each => IsActive(after, each.Members[0], isPromoted: true));

    /// <summary>
    /// Returns what <see cref="LostNodeTracker"/> would know after the failure; null if the coordinator fails, because
    /// its successor knows nothing.
    /// </summary>
    private NodeSet[]? PredictPossibleHosts()
    {
        if (failedNode == coordinator) return null;
        return before.MayRun?
            .Select((nodes, i) =>
                before.Table[failedNode, i].State == ResourceState.Stopped ? nodes - failedNode : nodes).ToArray();
    }

    /// <summary>Returns the promotion scores after the standbys have noticed the loss of their primary.</summary>
    private int?[,]? PredictPromotionScores()
    {
        var scores = before.PromotionScores?.Clone() as int?[,];
        foreach (var (resource, standby) in before.Electable)
            if (before.Table[failedNode, resource].State == ResourceState.Promoted && scores is not null)
                scores[resource, standby.Index] = ElectedScore;
        return scores;
    }

    /// <summary>
    /// Returns a fence device that awaits its first check, if every working level of the node has one; otherwise null.
    /// </summary>
    private string? FindUncheckedDevice()
    {
        var uncheckedByLevel = readiness.GetWorkingLevels(failedNode, before.Members)
            .Select(level => level.Devices.FirstOrDefault(readiness.IsAwaitingFirstCheck)?.Id).ToList();
        return Cluster.Properties.FencingEnabled && !uncheckedByLevel.Contains(null)
            ? uncheckedByLevel.FirstOrDefault()
            : null;
    }

    /// <summary>A group that the failure would take down or, if not <c>IsDown</c>, leave without a primary.</summary>
    private sealed record Loss(string Id, bool IsDown, Diagnosis Diagnosis);
}
