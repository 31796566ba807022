using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Records, during one run of a rehearsal, each resource that runs or may run on two nodes at once. The run's verdict
/// names only the first violation. With this record, the report can blame exactly the services that were involved,
/// and not every service of that run.
/// </summary>
internal sealed class ViolationRecorder
{
    private readonly HashSet<(string Invariant, int Resource)> _violations = [];
    private (ExclusivityChecker, FenceBeforeTakeoverChecker)? _checkers;

    /// <summary>Returns options with which the run calls this recorder whenever the simulated world changes.</summary>
    public RunOptions AttachTo(RunOptions options) => options with { Observer = options.Observer + Observe };

    /// <summary>
    /// Returns whether the service is involved in a violated invariant. A lost write is blamed on every service that
    /// has local data.
    /// </summary>
    public bool IsBlamed(RehearsedService service, Promise violatedInvariant) =>
        violatedInvariant == ServicesTestbed.NoLostWrite
            ? service.Members.Any(member => member.HasLocalData)
            : service.Members.Concat(service.Addresses)
                .Any(member => _violations.Contains((violatedInvariant.Id, member.Index)));

    private static (ExclusivityChecker, FenceBeforeTakeoverChecker) CreateCheckers(WorldFacts facts) =>
        (new(facts), new(facts));

    private void Observe(World world, Aspect changed)
    {
        _checkers ??= CreateCheckers(new WorldFacts(world, isStepDone: _ => false));
        var (exclusive, fenceFirst) = _checkers.Value;
        foreach (var resource in world.Truth.ChangedResources)
        {
            Check(ResourcesTestbed.Exclusive, exclusive.Check, resource);
            Check(FencingTestbed.FenceFirst, fenceFirst.Check, resource);
        }

        // A rehearsal refuses some exemptions for particular invariants. The exemption log must therefore know which
        // invariant is being checked, or it would grant them.
        void Check(Promise invariant, Func<int, string?> findViolation, int resource)
        {
            world.Exemptions.CurrentInvariant = invariant.Id;
            if (findViolation(resource) is not null) _violations.Add((invariant.Id, resource));
            world.Exemptions.CurrentInvariant = null;
        }
    }
}
