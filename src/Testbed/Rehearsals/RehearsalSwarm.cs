using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>One way in which runs of the swarm fail.</summary>
/// <param name="Name">The name of its files.</param>
/// <param name="Seed">The first seed that shows it.</param>
internal sealed record SwarmFailure(string Name, string What, string Cure, ulong Seed, int Runs);

/// <summary>
/// Random faults that overlap, which no list of single faults covers. Every service must be back once they are mended.
/// </summary>
/// <param name="written">The parts <c>cluster</c> and <c>agents</c> of the scenario.</param>
/// <param name="allowance">The longest <see cref="RehearsalCell.Allowance"/>.</param>
internal sealed class RehearsalSwarm(ClusterConfiguration cluster, string written, SeedSet seeds, TimeSpan allowance)
{
    public const string Name = "random-faults";
    public const string Title = "Random faults, several at once";

    private readonly List<SwarmFailure> _failures = [];

    public string Text => $$$"""
        ocf: 1
        name: {{{Name}}}
        summary: "A rehearsal: does every service come back after a minute of random faults?"
        seeds: {{{seeds}}}
        limit: {{{TimeText.Write(TimeSpan.FromMinutes(10) + 4 * allowance)}}}

        {{{written.TrimEnd()}}}

        steps:
        {{{RehearsedFault.InitialSteps(cluster)}}}  - {at: {{{Begin}}}s, for: 60s, chaos: {mix: [{{{Mix}}}]}}
          - {at: {{{Begin + 70}}}s, id: mended, every: 30s, times: 4, power-on: all}

        expect:
          eventually:
        {{{string.Concat(cluster.Groups.Where(service => service.Started).Select(Claim))}}}
        """;

    public Scenario Scenario => field ??= EmbeddedScenario.Parse(Text, Name);

    public int Runs { get; private set; }

    public IReadOnlyList<SwarmFailure> Failures => _failures;

    public string Summary => $"every service came back in {Runs - _failures.Sum(each => each.Runs)} of {Runs} runs";

    public void Add(RunResult run)
    {
        Runs++;
        if (Failure.FirstOf(run) is not { } failure) return;
        var name = $"{Name}-{failure.Id.ToLowerInvariant()}";
        if (_failures.FindIndex(each => each.Name == name) is >= 0 and var known)
        {
            _failures[known] = _failures[known] with { Runs = _failures[known].Runs + 1 };
            return;
        }

        var service = cluster.Groups.FirstOrDefault(each => IdOf(each) == failure.Id);
        var what = service is null ? failure.Explanation : $"{service.Id} stays down";
        _failures.Add(new SwarmFailure(name, what, CureOf(failure), run.Seed, 1));
    }

    /// <summary>The smallest scenario that still fails so.</summary>
    public string Shrink(SwarmFailure failure, CancellationToken stop)
    {
        var budget = new ShrinkBudget { KeepsCluster = true, IsTimeUp = () => stop.IsCancellationRequested };
        return Shrinker.Shrink(Scenario, failure.Seed, RunOptions.Default, budget, null)?.Text ?? Text;
    }

    private string CureOf(Failure failure) => failure.Promise?.Help
        ?? (cluster.Resources.FirstOrDefault(each => each is { MigrationThreshold: > 0, FailureTimeout.Ticks: 0 })
            is { } worn
            ? $"Give {worn.Id} a 'failure-timeout': after its 'migration-threshold' a node never tries again."
            : "Its smallest scenario shows which faults it takes.");

    /// <summary>The second at which the faults begin.</summary>
    private long Begin => 30 + (long)allowance.TotalSeconds;

    private string Mix => $"power-off, kill, {RehearsedFault.HangIn(cluster)}, restart, resource-die"
        + (cluster.AllNodes.Count > 1 ? ", partition" : "");

    private static string IdOf(ResourceGroup service) => $"service-{service.Index + 1}";

    /// <summary>A start may have to end before the service can move, and the service may move back.</summary>
    private string Claim(ResourceGroup service) =>
        $"    - {{id: {IdOf(service)}, that: \"{RehearsalCell.IsBack(service)}\", after: mended, "
        + $"within: {TimeText.Write(RehearsalCell.Patience + 3 * allowance)}, hold: 10s}}\n";
}
