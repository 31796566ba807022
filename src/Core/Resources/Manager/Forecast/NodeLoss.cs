using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Determines which of the running services would stay down after one node fails, by running a <see cref="Forecast"/>.
/// </summary>
/// <param name="now">The stable situation, as the coordinator knows it.</param>
internal sealed class NodeLoss(
    Situation now, NodeId node, NodeId coordinator, Readiness readiness, DoubtfulNodes doubtful)
{
    /// <summary>How many losses are explained before control is yielded.</summary>
    private const int ExplainedPerStep = 50;

    /// <summary>The promotion score assumed for an electable standby once its primary is lost.</summary>
    private const int ElectedScore = 1000;

    /// <summary>
    /// The limit on distinct outages. Further ones are merged by cause, and the limit leaves room for each cause.
    /// </summary>
    private const int MaxDistinct = NodeSurvival.MaxOutages - ((int)OutageCause.Ticket + 1);

    private ClusterConfiguration Cluster => now.Configuration;

    /// <summary>Yields null after each unit of work that takes about as long as a plan, and then the result.</summary>
    public IEnumerable<NodeSurvival?> Foresee()
    {
        var quorum = now.Quorum with { Claimants = now.Quorum.Claimants - readiness.WithoutVote };
        var supposed = now with { MayRun = MayRun(), PromotionScores = Scores(), Quorum = quorum };
        var forecast = new Forecast(supposed) { Readiness = readiness };
        forecast.Lose(NodeSet.Of(node));
        var after = now;
        foreach (var next in forecast.Rounds())
        {
            after = next;
            yield return null;
        }

        bool[] isLost = [.. Cluster.Groups.Select(group => IsDown(group, after) || LosesPrimary(group, after))];
        var causes = new OutageCauses(after, node, isLost, readiness);
        var losses = new List<Loss>();
        var common = causes.OfAll(now.Members - node);
        foreach (var group in Cluster.Groups.Where(each => isLost[each.Index]))
        {
            var isDown = IsDown(group, after);
            losses.Add(new Loss(group.Id, isDown, common ?? causes.Of(group, isDown)));
            if (common is null && losses.Count % ExplainedPerStep == 0) yield return null;
        }

        yield return BuildResult(losses, after);
    }

    private NodeSurvival BuildResult(List<Loss> losses, Situation after)
    {
        var name = Cluster.NameOf(node);
        if (losses.Count > 0)
            return new NodeSurvival(name, SurvivalVerdict.Outage, WhyUnknown: "", [.. Summarize(losses)]);
        if (doubtful.FindReliance(now, after) is { } doubt) return NodeSurvival.Unknown(name, doubt);
        if (UncheckedDevice() is { } id)
            return NodeSurvival.Unknown(name, $"the fence device {id} awaits its first check");
        return new NodeSurvival(name, SurvivalVerdict.Survives, WhyUnknown: "", Outages: []);
    }

    /// <summary>
    /// Merges the losses with the same diagnosis into one outage each, within the limits of a message.
    /// </summary>
    private static IEnumerable<Outage> Summarize(List<Loss> losses)
    {
        var distinct = losses.Select(each => each.Why).Distinct().Take(MaxDistinct).ToList();
        var room = Outage.MaxNamed;
        foreach (var same in losses.GroupBy(each => distinct.Contains(each.Why) ? each.Why : Merged(each.Why)))
        {
            var named = same.Take(room).ToList();
            var (cause, reason, remedy) = same.Key;
            room -= named.Count;
            if (same.Count() == 1)
                remedy = remedy.Replace(Diagnosis.Service, same.First().Id, StringComparison.Ordinal);
            yield return new Outage(
                cause, reason, remedy, same.Count(), [.. from each in named where each.IsDown select each.Id],
                [.. from each in named where !each.IsDown select each.Id]);
        }

        static Diagnosis Merged(Diagnosis why) =>
            new(why.Cause, "there are more reasons than can be listed", $"see 'ocf why {Diagnosis.Service}'");
    }

    /// <summary>Whether the resource runs, or is promoted, on a member or on a detached node.</summary>
    private static bool Has(in Situation situation, Resource resource, bool isPromoted)
    {
        var table = situation.Table;
        var detached = situation.Detached;
        var index = resource.Index;
        foreach (var away in situation.Away & detached.Described)
        {
            var state = detached.StateOf(away, resource.Id);
            if (state.IsRunning() && (!isPromoted || state == ResourceState.Promoted)) return true;
        }
        return !(isPromoted ? table.In(index, ResourceState.Promoted) : table.RunningOn(index)).IsEmpty;
    }

    private bool IsDown(ResourceGroup group, Situation after) =>
        group.Members.Any(each => Has(now, each, isPromoted: false) && !Has(after, each, isPromoted: false));

    /// <summary>Whether the group loses its primary. Any instance of a unique clone may take over the role.</summary>
    private bool LosesPrimary(ResourceGroup group, Situation after) => Has(now, group.Members[0], isPromoted: true)
        && !group.SiblingsIn(Cluster.Groups).Append(group).Any(each => Has(after, each.Members[0], isPromoted: true));

    /// <summary>
    /// Returns what <see cref="LostNodes"/> would know after the failure; null if the coordinator fails, because its
    /// successor knows nothing.
    /// </summary>
    private NodeSet[]? MayRun()
    {
        if (node == coordinator) return null;
        return now.MayRun?
            .Select((nodes, i) => now.Table[node, i].State == ResourceState.Stopped ? nodes - node : nodes).ToArray();
    }

    /// <summary>Returns the promotion scores after the standbys have noticed the loss of their primary.</summary>
    private int?[,]? Scores()
    {
        var scores = now.PromotionScores?.Clone() as int?[,];
        foreach (var (resource, standby) in now.Electable)
            if (now.Table[node, resource].State == ResourceState.Promoted && scores is not null)
                scores[resource, standby.Index] = ElectedScore;
        return scores;
    }

    /// <summary>
    /// Returns a fence device that awaits its first check, if every working level of the node has one; otherwise null.
    /// </summary>
    private string? UncheckedDevice()
    {
        var awaited = readiness.WorkingLevels(node, now.Members)
            .Select(level => level.Devices.FirstOrDefault(readiness.AwaitsCheck)?.Id).ToList();
        return Cluster.Properties.FencingEnabled && !awaited.Contains(null) ? awaited.FirstOrDefault() : null;
    }

    /// <summary>A group that the failure would take down or, if not <c>IsDown</c>, leave without a primary.</summary>
    private sealed record Loss(string Id, bool IsDown, Diagnosis Why);
}
