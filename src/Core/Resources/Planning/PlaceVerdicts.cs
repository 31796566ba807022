using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>What speaks for a group on a node, or against it (paper 4.4.5).</summary>
/// <param name="Text">Such as "could run it" or "is in standby".</param>
/// <param name="Score">How much it wants to be there; null where that does not matter.</param>
public readonly record struct PlaceVerdict(NodeId Node, string Text, int? Score);

/// <summary>For people: node by node, why a group runs there, or does not.</summary>
internal static class PlaceVerdicts
{
    public static IReadOnlyList<PlaceVerdict> Of(in Situation situation, ResourceGroup group)
    {
        var scores = AskScheduler(situation, group);
        var verdicts = new List<PlaceVerdict>();
        foreach (var node in situation.Configuration.AllNodes)
            verdicts.Add(Judge(situation, group, node, scores[node.Index]));
        return verdicts;
    }

    private static PlaceVerdict Judge(in Situation situation, ResourceGroup group, NodeId node, int score)
    {
        var last = group.Members[^1].Index;
        if (situation.Members.Contains(node) && situation.Table[node, last].State is var state && state.IsRunning())
            return new PlaceVerdict(node, state == ResourceState.Promoted ? "runs it, promoted" : "runs it", score);
        if (Refusals.Reason(situation, group, node) is { } reason) return new PlaceVerdict(node, reason, null);
        Invariant.That(situation.Members.Contains(node));
        return score <= Score.MinusInfinity
            ? new PlaceVerdict(node, "is ruled out by a resource that it depends on", null)
            : new PlaceVerdict(node, "could run it", score);
    }

    /// <summary>Of the instances of a clone the one counts that wants most to be there.</summary>
    private static int[] AskScheduler(in Situation situation, ResourceGroup group)
    {
        var model = SchedulerModel.Of(situation.Configuration);
        var scores = new int[situation.Configuration.Nodes.Count];
        Array.Fill(scores, Score.MinusInfinity);
        var nothing = new Plan(situation.Configuration.Groups.Count);
        foreach (var each in Scheduler.Plan(SchedulerStatus.Describe(model, situation, nothing)).Scores)
        {
            if (model.ResourceNamed(each.Resource) != group.Members[0].Index) continue;
            ref var score = ref scores[model.NodeNamed(each.Node).Index];
            score = Math.Max(score, each.Score);
        }

        Invariant.That(group.Members.Count > 0);
        return scores;
    }
}
