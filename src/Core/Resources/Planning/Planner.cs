using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Computes what the coordinator should do now in a given situation (paper 4.4.5: local or distant recovery,
/// exclusivity, groups as atomic units). The scheduler compares the actual state with the desired state. Nothing has to
/// be aborted when the situation changes: the next plan simply starts from the new state.
/// </summary>
/// <remarks>
/// A start is planned only where all of this holds: quorum; every member of the view has reported; no other node may
/// still run the resource; nothing is pending for it; the members of its group before it run on the same node.
/// <para>
/// This folder turns a <c>Situation</c> into a <c>Plan</c>. <c>Planner</c> first has <c>FencingNeed</c> and
/// <c>StandingRules</c> find the nodes to fence. <c>ScheduleExecutor</c> then takes the steps that are due from a
/// <c>ClusterSchedule</c>, and <c>StepGuard</c> and <c>OrderGuard</c> hold back any that are unsafe.
/// <c>ScheduleExplainer</c> and <c>Refusals</c> give operators the reasons.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Planner
{
    public static Plan Make(in Situation situation)
    {
        var plan = new Plan(situation.Configuration.Groups.Count);
        Make(situation, plan);
        return plan;
    }

    /// <summary>Computes a plan into an existing object, replacing its contents.</summary>
    public static void Make(in Situation situation, Plan plan)
    {
        Invariant.That(plan.Targets.Length == situation.Configuration.Groups.Count);
        plan.Clear();
        if (!situation.Quorate)
        {
            plan.Block(Obstacle.Of(ObstacleKind.NoQuorum));
            return;
        }

        Invariant.That(situation.Members.Contains(situation.Reported));
        Invariant.That(situation.Members.Contains(situation.Leaving));
        // Add the nodes that must be fenced to the plan. Fencing does not wait for the conditions below.
        FencingNeed.Find(situation, plan);
        Invariant.That(situation.Configuration.AllNodes.Contains(situation.Members));

        // Resources are scheduled only once every member has reported their state, and the replicated state is known.
        var unreported = situation.Members - situation.Reported;
        if (!unreported.IsEmpty)
            plan.Block(Obstacle.Of(ObstacleKind.WaitsForReports, unreported));
        else if (situation.StateFreshness == StateFreshness.Awaited)
            plan.Block(Obstacle.Of(ObstacleKind.WaitsForState, situation.Members));
        else
            plan.Schedule(situation);
    }

    /// <summary>Returns the input from which a schedule for the situation would be computed.</summary>
    internal static PlanningInput CreateInput(in Situation situation) =>
        new(SchedulerModel.GetOrCreate(situation.Configuration), situation, FencingNeed.FindLosses(situation));
}
