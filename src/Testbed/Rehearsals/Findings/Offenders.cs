using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Records each resource that runs twice, or may. The verdict of a run has only the first offence, and would blame the
/// services that merely share the run.
/// </summary>
internal sealed class Offenders
{
    private readonly HashSet<(string Invariant, int Resource)> _offences = [];
    private (Exclusive, FenceFirst)? _checkers;

    public RunOptions Watch(RunOptions options) => options with { Observer = options.Observer + Observe };

    public bool Blames(RehearsedService service, Promise broken) => broken.Id == "S14"
        ? service.Members.Any(member => member.IsDatabase)
        : service.Members.Any(member => _offences.Contains((broken.Id, member.Index)));

    private static (Exclusive, FenceFirst) CheckersOf(WorldFacts facts) => (new(facts), new(facts));

    private void Observe(World world, Aspect changed)
    {
        var (exclusive, fenceFirst) = _checkers ??= CheckersOf(new WorldFacts(world, _ => false));
        foreach (var resource in world.Truth.Touched)
        {
            if (exclusive.Check(resource) is not null) _offences.Add(("S1", resource));
            if (fenceFirst.Check(resource) is not null) _offences.Add(("S2", resource));
        }
    }
}
