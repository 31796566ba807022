using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// A promotion waits for the planned stops of its clone (paper 4.4.5), as in Pacemaker. The demotion of some databases
/// only records the role, so the former primary serves until it has stopped, and both would accept writes
/// (a-promotion-waits-until-the-former-primary-has-stopped).
/// </summary>
/// <remarks>
/// Constraints can make a stop wait for the promotion. So a promotion waits only while something else is to happen
/// that may lead to the stop, and this cannot deadlock.
/// </remarks>
internal sealed class PromotionOrder(SchedulerModel model, StepsAhead steps, Plan plan)
{
    /// <summary>Removes the promotions that must wait from the actions that could be ordered now.</summary>
    /// <param name="awaitsOthers">Steps are missing from them: starts that wait for probes, or a backlog.</param>
    public void Delay(in Situation situation, bool awaitsOthers)
    {
        var actions = plan.Actions;
        // A node that is to be fenced gets no stop, and its instance ends with its power.
        var awaitsNodes = awaitsOthers || !(plan.Fence | (plan.NotKnownOff - plan.Spared)).IsEmpty;
        for (var i = actions.Count - 1; i >= 0; i--)
            if (FollowsStop(actions[i]) && (awaitsNodes || MakesProgress(actions[i].Resource, situation)))
                actions.RemoveAt(i);
    }

    /// <summary>A stop that is under way, or has failed on a node to be fenced, is still in the schedule.</summary>
    private bool FollowsStop(in PlannedAction step)
    {
        if (step.Action != AgentAction.Promote) return false;
        var group = model.GroupOf(step.Resource);
        Invariant.That(group.IsPromotable);
        foreach (var instance in group.Instance is null ? [group] : group.SiblingsIn(model.Groups))
        foreach (var member in instance.Members)
            if (!steps.NodesAwaiting(AgentAction.Stop, member.Index).IsEmpty)
                return true;
        return false;
    }

    /// <summary>Whether an action for a related resource is under way, or will be without such a promotion.</summary>
    private bool MakesProgress(int resource, in Situation situation)
    {
        var related = model.Related[resource];
        foreach (var other in plan.Actions)
            if (model.Related[other.Resource] == related && !FollowsStop(other))
                return true;
        foreach (var group in model.RelatedGroups[related])
        {
            if (PlacementLock.Delays(group, situation)) return true;
            foreach (var member in group.Members)
            foreach (var node in situation.Members)
                if (situation.UnderWay(member.Index, node) is not null)
                    return true;
        }

        return false;
    }
}
