using System.Diagnostics;
using System.Globalization;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>A heading of a report, and its items with their lines.</summary>
internal sealed record ReportSection(string Title, string[][] Items);

/// <summary>What a rehearsal has found, for all its reports.</summary>
internal sealed record Rehearsal(
    ImportedCluster Source, RehearsedCluster Cluster, IReadOnlyList<RehearsalRow> Rows, RehearsalSwarm Swarm,
    IReadOnlyList<Advice> Advice, SeedSet Seeds, int Runs)
{
    public const string Caveat =
        "These are simulated downtimes of Ocf with this configuration, not those of Pacemaker.";

    private const int MostListed = 6;

    public bool IsGood => Rows.All(row => row.IsGood) && Swarm.Failures.Count == 0;

    public string Name => Source.Cluster.Name;

    public string Size => $"{Words.Count(Source.Cluster.AllNodes.Count, "node")}, "
        + $"{Words.Count(Source.Cluster.Fencing.Count, "fence device")}, "
        + $"token {Words.Exact(Source.Cluster.Timing.Token)}, {Words.Count(Runs, "run")} with seeds {Seeds}";

    public IReadOnlyList<DoctorFinding> Doctor { get; private init; } = [];

    public IReadOnlyList<string> Assumed => new Assumptions(Source.Cluster, Cluster).All();

    public IEnumerable<TimeSource> Times => Cluster.Models.SourcesOf(
        [
            .. Cluster.Services.SelectMany(service => service.Members).Select(member => member.Agent),
            .. Cluster.Cluster.Fencing.Select(device => device.Agent),
        ]).Append(new TimeSource("a boot", TimeBasis.Guessed, "5 to 15 s; a physical server takes minutes"));

    public ReportSection Import => new(
        "What the import left out or changed",
        [
            .. from same in Source.Remarks.GroupBy(each => each.Impact)
               from line in same.Key == ImportImpact.Cosmetic
                   ? [$"{Words.Count(same.Count(), "setting")}, which 'ocf import' lists"]
                   : same.Select(each => $"{each.What} ({PlaceOf(each)})").ToArray()
               select new[] { $"{Word(same.Key)}: {line}" },
        ]);

    public ReportSection[] Findings => [SectionOf("What to fix", false), SectionOf("What to make faster", true)];

    public ReportSection[] Notes =>
    [
        new("Where the times come from (a row is marked by the least reliable one)",
        [
            .. from same in Times.GroupBy(each => each.Basis)
               orderby same.Key descending
               select same.GroupBy(each => each.Times, each => each.Subject)
                   .Select(each => $"{List(each)}: {each.Key}").Prepend(Explain(same.Key)).ToArray(),
        ]),
        new("What is assumed", [.. Assumed.Select(each => new[] { each })]),
    ];

    /// <param name="minutes">How long random faults are tried; null for once with each seed.</param>
    public static Rehearsal Of(RehearsedInput input, KnownTimes known, RehearsalRunner runner, double? minutes)
    {
        var cluster = RehearsedCluster.Of(input.Source.Cluster, known);
        var faults = RehearsedFault.For(cluster.Given).ToList();
        var measured = faults.SelectMany((fault, i) =>
                runner.Run(cluster, fault, runner.Seeds, $"fault {i + 1} of {faults.Count}: {fault.Title}"))
            .ToLookup(row => row.Service);
        var rows = cluster.Services.SelectMany(service => measured.Contains(service)
            ? measured[service]
            : faults.Select(fault => new RehearsalRow(cluster, service, fault, []))).ToList();
        var swarm = new RehearsalSwarm(cluster, runner.Seeds, cluster.AtRest);
        var clock = Stopwatch.StartNew();
        var seeds = minutes is null
            ? runner.Seeds.All()
            : new SeedSet([new SeedRange(1, int.MaxValue)]).All()
                .TakeWhile(seed => seed == 1 || clock.Elapsed.TotalMinutes < minutes);
        runner.Run(swarm, seeds, (long)runner.Seeds.Count, "random faults");
        var adviser = new Adviser(cluster, rows, runner, input.Origin);
        var advice = adviser.Advise();
        swarm.Failures = swarm.Failures.ConvertAll(adviser.Advise);
        return new(input.Source, cluster, rows, swarm, advice, runner.Seeds, runner.Runs) { Doctor = input.Doctor };
    }

    public static string Seconds(TimeSpan span) =>
        span.TotalSeconds.ToString("F1", CultureInfo.InvariantCulture) + " s";

    public static string Word(TimeBasis basis) =>
        basis == TimeBasis.Lab ? "lab-measured" : basis.ToString().ToLowerInvariant();

    public static string Word(ImportImpact impact) => impact.ToString().ToLowerInvariant();

    public static string List(IEnumerable<string> names) =>
        names.Distinct().ToList() is var all && all.Count > MostListed
            ? $"{string.Join(", ", all.Take(MostListed - 1))} and {all.Count - MostListed + 1} more"
            : string.Join(", ", all);

    private static string PlaceOf(ImportRemark remark) =>
        Path.GetFileName(remark.File) + (remark.Line > 0 ? $":{remark.Line}" : "");

    private static string Explain(TimeBasis basis) => Word(basis) + basis switch
    {
        TimeBasis.Measured => ", in your cluster:",
        TimeBasis.Lab => ", with Debian's agents, no data and emulated devices; yours may be much slower:",
        _ => "; --agent-times and --device-times take your measurements:",
    };

    private ReportSection SectionOf(string title, bool areGood) => new(title,
    [
        .. from advice in Advice
           where advice.Before.IsGood == areGood
           orderby advice.Before.Service.Index
           group advice by (advice.Before.Why, advice.Remedy) into same
           select (string[])
           [
               $"{List(same.Select(each => each.Before.Service.Id))}: {same.Key.Why}", same.Key.Remedy,
               .. same.Where(each => each.Before.Runs > 0).GroupBy(each => each.Before.Fault.Title).Select(Effect),
           ],
    ]);

    /// <summary>Of the service that fares worst.</summary>
    private static string Effect(IGrouping<string, Advice> same)
    {
        var (before, after, _, _) = same.OrderBy(each => (each.Before.Shown?.Severity, each.After?.Worst)).Last();
        return after is null
            ? $"When {before.Title}: {before.Result}."
            : $"Tried when {before.Title}: {before.Result} before, {after.Result} after (at worst).";
    }
}
