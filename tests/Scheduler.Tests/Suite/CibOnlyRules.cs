using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>
/// The rules of the scheduler that no running cluster of Ocf reaches. A case depends on one if its plan changes when
/// the input is stripped of what the manager never passes.
/// </summary>
internal static class CibOnlyRules
{
    public static IReadOnlyList<(string Rule, string Instead, Func<SuiteCase, bool> Decides)> All { get; } =
    [
        ("fencing and unfencing", "`FencingNeed`", Without(input => Set(input, "stonith-enabled", "false"))),
        ("loss of quorum", "the executor", Without(input => input with { HasQuorum = true })),
        ("notifications", "`CloneNotificationRounds`",
            each => each.Schedule?.Actions.Any(step => step.Task == "notify") == true),
        ("fail counts, their expiry, `on-fail`", "the executor, `ResourceTable`", Without(FailureRules)),
        ("changed parameters", "the executor", Without(input => input with { Digest = null })),
        ("deleted resources", "the manager", Without(input => Set(input, "stop-orphan-resources", "false"))),
        ("shutdown locks", "`PlacementLocks`", Without(input => Set(input, "shutdown-lock", "false"))),
        ("bundles, guests, remote connections", "other designs", each => each.Input.Resources.Any(IsRemote)),
        ("Pacemaker's own choices", "fewer restarts", Without(input => input with { IsOfPacemaker = false })),
    ];

    private static Func<SuiteCase, bool> Without(Func<SchedulerInput, SchedulerInput> strip) => each =>
        each.Schedule is { } schedule && !Lines(schedule).SetEquals(Lines(Scheduler.Plan(strip(each.Input))));

    private static HashSet<string> Lines(Schedule schedule) =>
        [.. SuiteCase.PlacesOf(schedule), .. schedule.Actions.Where(step => !step.IsPseudo).Select(SuiteCase.Text)];

    private static SchedulerInput Set(SchedulerInput input, string name, string value) =>
        input with { Options = [Overriding(name, value), .. input.Options] };

    private static AttributeBlock Overriding(string name, string value) =>
        new("cib-bootstrap-options", int.MaxValue, null, [new(name, value)]);

    private static SchedulerInput FailureRules(SchedulerInput input) =>
        input with { Resources = [.. input.Resources.Select(FailureRules)] };

    private static ResourceDefinition FailureRules(ResourceDefinition resource) => resource with
    {
        Meta = [Overriding("migration-threshold", "0"), Overriding("failure-timeout", "0"), .. resource.Meta],
        Operations = [.. resource.Operations.Select(each => each with { OnFail = null })],
        Children = [.. resource.Children.Select(FailureRules)],
    };

    private static bool IsRemote(ResourceDefinition resource) =>
        resource is { Kind: ResourceKind.Bundle } or { Type: "remote" } || resource.Children.Any(IsRemote)
        || resource.Meta.SelectMany(block => block.Values).Any(each => each.Key is "remote-node" or "container");
}
