namespace Ocf.Tests;

/// <summary>Mistakes in fencing and in how resources are run.</summary>
internal static class ResourceMutants
{
    public static IReadOnlyList<SwarmMutant> All { get; } =
    [
        new("an-earlier-fencing-counts-for-every-life", "fencing", "Resources/Fencing/FenceLedger.cs",
            "known.Life >= view.LastLifeOf(node)",
            "(ON || known.Life >= view.LastLifeOf(node))",
            "A node that was fenced once is taken for off whenever it is lost again."),
        new("a-notice-is-taken-before-its-view", "fencing", "Resources/Fencing/FencingState.cs",
            "if (View is null || notice.View.CompareTo(View.Id) > 0)",
            "if (View is null || (!ON && notice.View.CompareTo(View.Id) > 0))",
            "What is known of nodes that are off is compared with the lives of an older view.") { Escapes = true },
        new("an-outdated-alarm-fences", "fencing", "Resources/Fencing/FenceAttempts.cs",
            "attempt && attempt.Id == id ? attempt : null;",
            "attempt && (ON || attempt.Id == id) ? attempt : null;",
            "The alarm of an attempt that is over is taken for that of the present one.") { Escapes = true },
        new("a-failed-start-leaves-nothing-behind", "instantiation", "Resources/Instantiation/AgentCalls.cs",
            "StartFailureIsFatal) ban = ResourceBan.Here;\n        resource.RecordFailure(reply, ban, effects);\n"
            + "        resources.EnterState(resource, ResourceState.Failed, effects);",
            "StartFailureIsFatal) ban = ResourceBan.Here;\n        resource.RecordFailure(reply, ban, effects);\n"
            + "        resources.EnterState(resource, ON ? ResourceState.Stopped : ResourceState.Failed, effects);",
            "A resource that failed to start is not stopped before another node starts it."),
        new("orders-of-an-earlier-view-are-obeyed", "instantiation", "Resources/Instantiation/LocalResources.cs",
            "View is not null && View.Id == view && View.Coordinator == from",
            "View is not null && (ON ? View.Id.CompareTo(view) >= 0 : View.Id == view) && View.Coordinator == from",
            "The executor looks at the sender of an order, and not at the view for which it was given."),
        new("only-missed-nodes-are-waited-for", "manager", "Resources/Planning/StandingRules.cs",
            "NodeStanding.Lost : NodeStanding.AwaitedToRejoin;",
            "NodeStanding.Lost : isSeen && ON ? NodeStanding.AssumedOff : NodeStanding.AwaitedToRejoin;",
            "Until a lost node is missed for long enough to be fenced, its resources are started elsewhere."),
        new("an-earlier-report-ends-an-action", "manager", "Resources/Manager/Acting/PendingActionTracker.cs",
            "if (pending.Node != node || pending.ActionId != status.ActionId) return;",
            "if (pending.Node != node || (!ON && pending.ActionId != status.ActionId)) return;",
            "A report that was sent before the node took up the action counts as its end."),
    ];
}
