using System.Text.Json.Serialization;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>The operator intervention that is needed to get all services back, in ascending order.</summary>
internal enum OperatorNeed
{
    [JsonStringEnumMemberName("none")]
    None,

    /// <summary>A service is down until the faults are repaired, and then returns by itself.</summary>
    [JsonStringEnumMemberName("repair")]
    Repair,

    /// <summary>A service is still down after the faults are repaired, and needs a command.</summary>
    [JsonStringEnumMemberName("command")]
    Command,
}

/// <summary>An invariant that a sequence of faults has violated.</summary>
/// <param name="IsSafety">
/// Whether the violation makes the run unsafe. A fence loop (a node that is fenced again and again) counts as unsafe.
/// </param>
internal sealed record BrokenInvariant(string Invariant, bool IsSafety, string Explanation)
{
    /// <summary>
    /// A sentence that names the setting which causes the violation; null if no such setting is known.
    /// </summary>
    public string? Cause { get; init; }
}

/// <summary>The outcome of one sequence of faults.</summary>
internal sealed record SequenceOutcome
{
    public required ulong Seed { get; init; }

    /// <summary>A readable description of each fault and of when it was injected.</summary>
    public required IReadOnlyList<string> Faults { get; init; }

    /// <summary>The steps of the scenario that replays the sequence.</summary>
    public required IReadOnlyList<string> Steps { get; init; }

    public required IReadOnlyList<BrokenInvariant> Broken { get; init; }

    /// <summary>Why an invariant has no verdict; null if all have one.</summary>
    public string? Undecided { get; init; }

    /// <summary>The names of the exemptions that the run needed.</summary>
    public required IReadOnlyList<string> Exemptions { get; init; }

    public required OperatorNeed Operator { get; init; }

    /// <summary>The ids of the services that did not recover while the faults lasted.</summary>
    public required IReadOnlyList<string> DownUntilRepaired { get; init; }

    /// <summary>
    /// The downtime of <see cref="LongestDown"/>, which is the longest among the services that recovered by themselves.
    /// </summary>
    public required decimal DowntimeSeconds { get; init; }

    /// <summary>The id of the service with the longest downtime; null if no service that recovered was down.</summary>
    public string? LongestDown { get; init; }

    /// <summary>
    /// A sort key for outcomes, by which the worst comes last. The elements are compared from left to right: an unsafe
    /// run is worse than any safe one, and the downtime only breaks ties.
    /// </summary>
    [JsonIgnore]
    public (bool IsUnsafe, bool IsBroken, bool IsUndecided, OperatorNeed, decimal) Severity =>
        (Broken.Any(each => each.IsSafety), Broken.Count > 0, Undecided is not null, Operator, DowntimeSeconds);
}

/// <summary>
/// One cell of a <see cref="FaultMatrix"/>: the results of all sequences that begin with the same two faults.
/// </summary>
/// <param name="First">The name of the first fault, which selects the row.</param>
/// <param name="Second">The name of the second fault, which selects the column; null for the first fault alone.</param>
internal sealed record MatrixCell(string First, string? Second)
{
    /// <summary>Whether all sequences of this cell were run. False if the search ended early.</summary>
    public bool Exhausted { get; set; }

    /// <summary>The number of sequences that were run. Zero if the second fault never has a target.</summary>
    public long Runs { get; set; }

    /// <summary>The number of points at which the search had several ways to continue.</summary>
    public long ChoicePoints { get; set; }

    /// <summary>The number of runs that violated an invariant.</summary>
    public long FailedRuns { get; set; }

    /// <summary>The number of runs that needed an exemption.</summary>
    public long ExcusedRuns { get; set; }

    /// <summary>For each exemption, the number of runs that needed it.</summary>
    public SortedDictionary<string, long> Exemptions { get; set; } = new(StringComparer.Ordinal);

    /// <summary>
    /// False if a run was unsafe, and true if all sequences were run and none was. Null if no run was unsafe so far,
    /// but one of the sequences that were not tried could be.
    /// </summary>
    public bool? Safe
    {
        get
        {
            if (Worst?.Severity.IsUnsafe == true) return false;
            return Exhausted ? true : null;
        }
    }

    /// <summary>The greatest intervention that any of the runs needed.</summary>
    public OperatorNeed Operator { get; set; }

    /// <summary>The longest downtime among the services that recovered by themselves.</summary>
    public decimal WorstDowntimeSeconds { get; set; }

    /// <summary>The run with the highest <see cref="SequenceOutcome.Severity"/>; null before the first run.</summary>
    public SequenceOutcome? Worst { get; set; }

    public void Add(SequenceOutcome run)
    {
        Runs++;
        if (run.Broken.Count > 0) FailedRuns++;
        if (run.Exemptions.Count > 0) ExcusedRuns++;
        foreach (var name in run.Exemptions) Exemptions[name] = Exemptions.GetValueOrDefault(name) + 1;
        if (run.Operator > Operator) Operator = run.Operator;
        WorstDowntimeSeconds = Math.Max(WorstDowntimeSeconds, run.DowntimeSeconds);
        if (Worst is null || run.Severity.CompareTo(Worst.Severity) > 0) Worst = run;
    }
}

/// <summary>A fault as it is listed in the matrix.</summary>
/// <param name="CanBeFirst">False if the fault has no target in the settled cluster.</param>
/// <param name="SameAs">The symmetric fault whose row also stands for this one; null if there is none.</param>
internal sealed record MatrixFault(string Name, string Title, bool CanBeFirst, string? SameAs);

/// <summary>What all scenarios of one rehearsal have in common.</summary>
/// <param name="Limit">The limit of a run's simulated time.</param>
/// <param name="Cluster">The YAML sections <c>cluster</c> and <c>agents</c>, without passwords.</param>
/// <param name="InitialSteps">The YAML lines of the steps that precede the faults in every scenario.</param>
internal sealed record ScenarioFrame(string Limit, string Cluster, string InitialSteps)
{
    /// <summary>
    /// Returns the text of a scenario file. <paramref name="comment"/> is put before its first line as it is.
    /// </summary>
    public string Write(string name, string comment, ulong seed, IEnumerable<string> steps) => $"""
        {comment}ocf: 1
        name: {name}
        seeds: {seed}
        limit: {Limit}

        {Cluster}

        steps:
        {InitialSteps}{string.Concat(steps.Select(step => $"  - {{{step}}}\n"))}
        expect:
          invariants: [default, {ServicesTestbed.ServedDuringFaults.Word}]
          {Hazards.Expectation}
          sometimes:
            - that: stable

        """;
}

/// <summary>
/// The result of an exhaustive rehearsal, which tries every sequence of faults up to a given length. The matrix has a
/// row for each first fault and a column for each second one. A search can be divided into shards, each of which yields
/// a matrix with a part of the cells. All reports can be generated from the JSON form of this record.
/// </summary>
internal sealed record FaultMatrix
{
    public const string FormatName = "ocf-exhaustive-1";

    public string Format => FormatName;

    public required string Version { get; init; }

    public required string Cluster { get; init; }

    /// <summary>The maximum number of faults in one run.</summary>
    public required int Depth { get; init; }

    public required string Seeds { get; init; }

    /// <summary>The shard that this result covers; null for the whole search.</summary>
    public string? Shard { get; init; }

    public required decimal WallSeconds { get; init; }

    /// <summary>The longest downtime that the user accepts; null for any.</summary>
    public decimal? MaxDowntimeSeconds { get; init; }

    public bool Passed => Cells.All(each => each.FailedRuns == 0 && !ExceedsLimit(each));

    /// <summary>Whether every sequence of the whole search was run. This is never true of a single shard.</summary>
    public bool Exhausted => Shard is null && Cells.All(each => each.Exhausted);

    public long Runs => Cells.Sum(each => each.Runs);

    public long ChoicePoints => Cells.Sum(each => each.ChoicePoints);

    public long ExcusedRuns => Cells.Sum(each => each.ExcusedRuns);

    /// <summary>Describes the cases that the search has treated as equivalent, and so has run only once.</summary>
    public required IReadOnlyList<string> AssumedEqual { get; init; }

    /// <summary>The assumptions behind the figures, and the cases that were not rehearsed.</summary>
    public required IReadOnlyList<string> Assumptions { get; init; }

    public required IReadOnlyList<MatrixFault> Faults { get; init; }

    public required IReadOnlyList<MatrixCell> Cells { get; init; }

    public required ScenarioFrame Scenario { get; init; }

    [JsonIgnore]
    public int ExitCode
    {
        get
        {
            if (!Passed) return Cli.ExitCode.ClaimFailed;
            var isUndecided = Cells.Any(each => !each.Exhausted || each.Worst?.Undecided is not null);
            return isUndecided ? Cli.ExitCode.Undecided : Cli.ExitCode.Success;
        }
    }

    public FaultMatrix WithLimit(TimeSpan? maxDowntime) =>
        this with { MaxDowntimeSeconds = maxDowntime is { } limit ? JsonText.ToSeconds(limit) : null };

    /// <summary>
    /// Returns whether a cell exceeds the accepted downtime. A service that is down until the repair exceeds any limit.
    /// </summary>
    public bool ExceedsLimit(MatrixCell cell) => MaxDowntimeSeconds is { } limit
        && (cell.Operator != OperatorNeed.None || cell.WorstDowntimeSeconds > limit);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true,
    RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(FaultMatrix))]
internal sealed partial class MatrixJson : JsonSerializerContext;
