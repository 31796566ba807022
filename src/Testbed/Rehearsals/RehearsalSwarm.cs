using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>One way in which runs of the swarm fail.</summary>
/// <param name="Name">The base name of its scenario and timeline files.</param>
/// <param name="Description">The description of the failure.</param>
/// <param name="Service">The service that stays down; null if an invariant is violated.</param>
internal sealed record SwarmFailure(string Name, string Description, RehearsedService? Service)
{
    public List<ulong> Seeds { get; } = [];

    /// <summary>
    /// All failures of these runs, and not only the first of each. The user may have accepted the first failure as
    /// known, and that must not hide another.
    /// </summary>
    public List<FailureLine> FailureLines { get; } = [];

    /// <summary>The violated invariant; null if a service stays down.</summary>
    public Promise? Broken { get; init; }

    /// <summary>The advice that the report prints for the failure.</summary>
    public string Remedy { get; init; } = "";

    /// <summary>The change of the cluster file that prevents the failure; empty if no tried change does.</summary>
    public string Change { get; init; } = "";

    /// <inheritdoc cref="Advice.Fixes"/>
    public IReadOnlyList<Fix> Fixes { get; init; } = [];

    /// <inheritdoc cref="Advice.Attribution"/>
    public Attribution? Attribution { get; init; }

    /// <inheritdoc cref="Advice.Commands"/>
    public IReadOnlyList<string> Commands { get; init; } = [];

    public string RunCountText => $"{HumanFormat.Count(Seeds.Count, "run")}, first with seed {Seeds[0]}";
}

/// <summary>
/// Rehearses random, overlapping faults, which no list of single faults covers. Every service must be back after they
/// are repaired.
/// </summary>
/// <param name="faultsStart">When the faults begin.</param>
internal sealed class RehearsalSwarm(RehearsedCluster cluster, SeedSet seeds, TimeSpan faultsStart)
{
    public const string Name = "random-faults";
    public const string Title = "Random faults, several at once";

    /// <summary>
    /// The time that the services get to come back after the repair. A start in progress may have to end before the
    /// service can move, and the service may then move back, so the settle time counts three times. The last term is
    /// the longest time that monitors need to declare a resource failed.
    /// </summary>
    private readonly TimeSpan _recoveryTime = cluster.Timeout + 3 * cluster.SettleTime
        + cluster.Services.Max(service => service.Members.Max(each =>
            each.Watch.StartGrace + service.GetMonitorInterval(each) * each.Watch.Failures));

    /// <summary>
    /// How many times all nodes are powered on, because slow fencing may switch a node off long after the faults. It is
    /// twice, and once more for every 30 s by which the cluster's timeout exceeds the base timeout.
    /// </summary>
    private readonly long _powerOnCount = 2 + (long)(cluster.Timeout - RehearsedCluster.BaseTimeout).TotalSeconds / 30;

    /// <summary>
    /// The scenario file: a minute of random faults, after which all nodes are powered on every 30 s. Each service that
    /// runs without faults must then come back. The time limit is 90 s for the faults and a margin, plus the power-ons
    /// and the recovery time.
    /// </summary>
    public string Text => $$$"""
        ocf: 1
        name: {{{Name}}}
        summary: "A rehearsal: does every service come back after a minute of random faults?"
        seeds: {{{seeds}}}
        limit: {{{TimeText.Write(faultsStart + TimeSpan.FromSeconds(90 + 30 * _powerOnCount) + _recoveryTime)}}}

        {{{cluster.Models.ScenarioText.TrimEnd()}}}

        steps:
        {{{InitialSteps}}}  - {at: {{{TimeAfterStart(0)}}}, for: 60s, chaos: {mix: [{{{FaultKinds}}}]}}
          - {at: {{{TimeAfterStart(70)}}}, id: repaired, every: 30s, times: {{{_powerOnCount}}}, power-on: all}

        expect:
          {{{Hazards.Expectation}}}
          sometimes:
            - that: stable
        {{{RecoveryClaims}}}
        """;

    public Scenario Scenario => field ??= RehearsedCluster.ParseWithSafetyInvariants(Text);

    public int Runs { get; private set; }

    public List<SwarmFailure> Failures { get; set; } = [];

    public string Summary =>
        $"every service {(cluster.RunningServices.Count < cluster.Services.Count ? "that ran " : "")}"
            + $"came back safely in {Runs - Failures.Sum(each => each.Seeds.Count)} of {Runs} runs";

    private string InitialSteps => RehearsedFault.InitialSteps(cluster.Original);

    private string RecoveryClaims =>
        (cluster.RunningServices.Count == 0 ? "" : "  eventually:\n")
            + string.Concat(cluster.RunningServices.Select(RecoveryClaim));

    private string FaultKinds =>
        $"power-off, kill, {RehearsedFault.HangVerbFor(cluster.Original)}, restart, resource-die"
            + (cluster.Original.AllNodes.Count > 1 ? ", partition" : "");

    /// <summary>Counts a run. If it failed, groups it with the runs whose first failure is the same.</summary>
    public void Add(RunResult run)
    {
        Runs++;
        if (Failure.FirstOf(run) is not { } failure) return;
        // The failure is either the unmet claim that a service comes back, or a violated invariant.
        var service = cluster.RunningServices.FirstOrDefault(each => ClaimIdOf(each) == failure.Id);
        var description = service is not null ? $"{service.Id} stays down" : DescribeViolation(run, failure);
        var swarmFailure = Failures.Find(each => each.Description == description);
        if (swarmFailure is null)
        {
            swarmFailure = new SwarmFailure($"{Name}-{failure.Id.ToLowerInvariant()}", description, service)
            {
                Broken = failure.Promise,
            };
            Failures.Add(swarmFailure);
        }

        swarmFailure.Seeds.Add(run.Seed);
        swarmFailure.FailureLines
            .AddRange([.. Failure.FindAll(run).Select(CreateFailureLine).Except(swarmFailure.FailureLines)]);
    }

    /// <summary>
    /// Returns the smallest scenario with the same failure that can be found within the given number of runs.
    /// </summary>
    public string Shrink(SwarmFailure failure, int maxRuns, CancellationToken stop)
    {
        var budget = new ShrinkBudget
        {
            Runs = maxRuns, KeepsCluster = true, IsTimeUp = () => stop.IsCancellationRequested,
        };
        return Shrinker.Shrink(Scenario, failure.Seeds[0], RunOptions.Default, budget, search: null)?.Text ?? Text;
    }

    private string DescribeViolation(RunResult run, Failure failure) =>
        run.Promises.FirstOrDefault(each => each.Promise == failure.Promise) is { } broken
            ? RehearsalRow.Explain(broken, cluster).TrimEnd('.')
            : failure.Explanation;

    private string TimeAfterStart(int seconds) => TimeText.Write(faultsStart + TimeSpan.FromSeconds(seconds));

    private FailureLine CreateFailureLine(Failure failure) =>
        cluster.RunningServices.FirstOrDefault(each => ClaimIdOf(each) == failure.Id) is { } service
            ? new(service.Id, Name, FailureLine.Down)
            : new(failure.Id, Name, FailureLine.Unsafe);

    private static string ClaimIdOf(RehearsedService service) => $"service-{service.Index + 1}";

    private string RecoveryClaim(RehearsedService service) =>
        $"    - {{id: {ClaimIdOf(service)}, that: \"{service.UpCondition}\", after: repaired, "
        + $"within: {TimeText.Write(_recoveryTime)}, hold: 10s}}\n";
}
