using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>One mistake in each duty of <c>quorum-scope</c>.</summary>
internal static class ScopeMutants
{
    public static IReadOnlyList<SwarmMutant> All { get; } =
    [
        new("the-clusters-quorum-is-each-zones", "quorum scopes", "Configuration/ZoneQuorum.cs",
            ">= (hasClusterQuorum ? 0 : 1)",
            ">= (hasClusterQuorum ? 0 : 1) || (hasClusterQuorum && ON)",
            "A resource starts on the last node of its zone.") { Breaks = ["S3"], Needs = HasScopes },
        new("a-zone-follows-no-quorum-policy", "quorum scopes", "Resources/Instantiation/AutonomousStopPolicy.cs",
            "StopsAutonomously && !HasZoneQuorum(group)",
            "StopsAutonomously && (!HasZoneQuorum(group) || (StopsUnscopedGroups && ON))",
            "A zone that is cut off stops its own resources.") { Breaks = ["L2"], Needs = HasScopes },
        new("a-new-scope-is-trusted-at-once", "quorum scopes", "Resources/Planning/StepGuard.cs",
            "(situation.Confined &",
            "((group.IsScoped && !situation.Confined.Contains(plan.NotKnownOff) && ON "
            + "? plan.NotKnownOff : situation.Confined) &",
            "A start waits for no node outside the zone, although the resource ran there before a change.")
            { Breaks = ["S1", "S2"], Needs = ChangesScope },
    ];

    private static bool ChangesScope(Scenario run) =>
        run.Steps.Any(step => $"{step.Verb}".Contains("quorum-scope", StringComparison.Ordinal));

    private static bool HasScopes(Scenario run) =>
        SettingList.Of(run.Cluster).All.Any(each => each.Path.EndsWith(".quorum-scope", StringComparison.Ordinal));
}
