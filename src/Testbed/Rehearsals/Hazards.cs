using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Defines the violations that a rehearsal reports as unsafe even if an exemption covers them: a resource that runs
/// twice, a lost write and a fence loop. An exemption means that Ocf works as designed, which does not make the
/// configuration safe.
/// </summary>
internal static class Hazards
{
    private static readonly Promise[] Invariants =
    [
        ResourcesTestbed.Exclusive, FencingTestbed.FenceFirst, ServicesTestbed.NoLostWrite, TicketsTestbed.OneSite,
        ServicesTestbed.NoFenceLoop,
    ];

    /// <summary>The line in a scenario's <c>expect</c> section that disables exemptions for these invariants.</summary>
    public static string Expectation { get; } =
        $"no-exemptions: [{string.Join(", ", Invariants.Select(invariant => invariant.Word))}]";

    public static bool IsUnsafe(Promise broken) => broken.Kind == FailureKind.Safety || Invariants.Contains(broken);

    /// <summary>Explains in whole sentences which setting causes a violation; null if no cause is known.</summary>
    /// <param name="service">If given, the settings of other services' resources are ignored.</param>
    public static string? FindCause(
        PromiseResult broken, ClusterConfiguration cluster, RehearsedService? service = null)
    {
        // A rehearsal refuses exemptions for these invariants. This is the one that would otherwise have applied.
        var exemption = broken.Violation?.RefusedExemption;
        var settings = UnsafeSetting.FindAll(cluster).Where(each => each.BrokenInvariants.Contains(broken.Promise.Id))
            .Where(each => each.Resource is null || service?.ContainsResourceOrAddress(each.Resource) != false)
            .ToList();
        // Prefer the settings that belong to the exemption which the rehearsal has refused.
        var settingsOfExemption = settings.FindAll(each => exemption is not null && each.Exemption == exemption);
        var problems = (settingsOfExemption.Count > 0 ? settingsOfExemption : settings).DistinctBy(each => each.Kind)
            .Select(each => each.Problem).ToList();
        if (problems.Count > 0) return $"The cause is the configuration: {string.Join("; and ", problems)}.";
        if (exemption == SwitchoverWithoutStopExemption.Definition.Name)
            return "The cause is the agent: with 'primary-until-stopped' a demoted instance serves until its stop.";
        return exemption is null ? null : $"Ocf works as designed here; see the exemption '{exemption}'.";
    }
}
