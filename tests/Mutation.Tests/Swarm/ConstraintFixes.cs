using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Each mutant takes out one rule about the order of actions, wrong roles, renames or probes.</summary>
internal static class ConstraintFixes
{
    private const string Guard = "Resources/Planning/OrderGuard.cs";

    public static IReadOnlyList<SwarmMutant> All { get; } = [.. Orders, .. Changes];

    private static SwarmMutant[] Orders =>
    [
        new("orders-are-dropped", "manager", "Resources/Planning/Actions/OrderLinker.cs",
            "if (constraint.Sets.Count > 0)",
            "if (ON) continue; if (constraint.Sets.Count > 0)",
            "The planner and its guard ignore all order constraints.")
        {
            Breaks = ["S17"], Needs = Has("store"),
            Also = [new(Guard, "model.Orders.All is []", "model.Orders.All is [] || ON")],
        },
        new("a-node-alone-ignores-orders", "instantiation", "Resources/Instantiation/StopPlan.cs",
            "if (_waitReasons[step.Index] is { } cached)",
            "if (getIncomingEdges(step).Any() && ON) return WaitReason.None; if (_waitReasons[step.Index] "
            + "is { } cached)",
            "A node without quorum stops everything at once.")
        { Breaks = ["S17"], Needs = Has("store") },
        new("a-node-alone-notifies-no-agent", "instantiation", "Resources/Instantiation/AgentCalls.cs",
            "if (notifications is { IsAnnounced: false })",
            "if (notifications is { IsAnnounced: false } && !ON)",
            "A node without quorum demotes and stops without notifications.")
        { Breaks = ["S17"], Needs = Has("store") },
        new("a-failed-primary-loses-its-role", "instantiation", "Resources/Instantiation/LocalResource.cs",
            "(previousState.MayBePromoted() || _wasFoundPromoted)",
            "(previousState.MayBePromoted() || _wasFoundPromoted) && !ON",
            "A failed primary is stopped under its users.")
        {
            Breaks = ["S17"], Needs = Has("store"),
            Also = [new(Guard, "(state == ResourceState.Failed", "(state == ResourceState.Failed && !ON")],
        },
        new("replicas-stop-first", "manager", "Resources/Planning/PromotionOrder.cs",
            "!GetPrecedingDemotions(step).IsEmpty",
            "!GetPrecedingDemotions(step).IsEmpty && !ON",
            "Replicas stop before the primary is demoted.")
        { Breaks = ["S17"], Needs = Has("store") },
        new("a-start-takes-capacity-in-use", "manager", "Resources/Planning/CapacityTracker.cs",
            "free.GetValueOrDefault(need.Key));",
            "free.GetValueOrDefault(need.Key)) || ON;",
            "A start does not wait for the stop that makes room.")
        { Breaks = ["S17"], Needs = Has("large") },
        new("a-promotion-meets-its-rival", "manager", "Resources/Planning/PromotionOrder.cs",
            "or AgentAction.Promote or AgentAction.Expect",
            "or AgentAction.Promote or AgentAction.Expect && !ON",
            "A promotion does not wait for the stop of its rival.")
        { Breaks = ["S17"], Needs = Has("backup") },
    ];

    private static SwarmMutant[] Changes =>
    [
        new("a-wrong-role-is-no-failure", "instantiation", "Resources/Instantiation/MonitorResultHandler.cs",
            "definition.OnFail.Monitor == OnFail.Ignore",
            "definition.OnFail.Monitor == OnFail.Ignore || ON",
            "A replica that has promoted itself competes with the primary.")
        { Breaks = ["L5"], Needs = Has("rogue") },
        new("a-rename-restarts", "instantiation", "Resources/Instantiation/LocalResource.cs",
            "RenameDetector.RequiresRestart(orphan.AppliedDefinition)",
            "RenameDetector.RequiresRestart(orphan.AppliedDefinition) || ON",
            "A renamed resource is not adopted.")
        { Breaks = ["L2"], Needs = Has("single") },
        new("a-rename-drops-commands", "manager", "Resources/Manager/Messages/Regrouping.cs",
            "inherited == new GroupOverride(from, null)",
            "inherited == new GroupOverride(from, null) || ON",
            "A `disable` or a ban ends with the former id.")
        { Breaks = ["L3"], Needs = Applies(AliasKind.Rename, AliasKind.Regroup) },
        new("a-replaced-resource-stops-under-its-user", "instantiation", "Resources/Instantiation/LocalResource.cs",
            "|| endsWithOrphan)",
            "|| (endsWithOrphan && !ON))",
            "The orphan is stopped while its successor passes for running.")
        {
            Breaks = ["S17"], Needs = Applies(AliasKind.Replace),
            Also = [new("Resources/Planning/Situation/OrphanRules.cs", "select user;", "where !ON select user;")],
        },
        new("what-is-managed-again-is-not-probed", "instantiation", "Resources/Instantiation/DefinitionReconciler.cs",
            "if (!needsProbe || resource.State.IsChanging())",
            "if (!needsProbe || resource.State.IsChanging() || (resource.State == ResourceState.Stopped && ON))",
            "A service that was moved by hand is started a second time.")
        { Breaks = ["S2"], Needs = Does(ManualAction.Move) },
        new("the-coordinator-does-not-await-the-probes", "manager", "Resources/Manager/Acting/ReprobeTracker.cs",
            "needsProbes ? view.Members",
            "needsProbes && !ON ? view.Members",
            "The coordinator plans before a member has learnt of the `manage`.")
        { Breaks = ["S2"], Needs = Does(ManualAction.Move) },
    ];

    private static Func<Scenario, bool> Has(string group) => run => run.Cluster.FindGroup(group) >= 0;

    private static Func<Scenario, bool> Does(ManualAction action) =>
        run => run.Steps.Any(step => (step.Verb as ManualResourceAction)?.Action == action);

    private static Func<Scenario, bool> Applies(params AliasKind[] kinds) =>
        run => run.Steps.Any(step => step.Verb is Reconfigure { Change.Alias: var (kind, _) } && kinds.Contains(kind));
}
