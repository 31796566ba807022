using System.Diagnostics;
using System.Globalization;
using Ocf.Cli;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// The results of a rehearsal, from which all its reports are made. <see cref="Perform"/> performs the rehearsal:
/// single faults, then random faults, then the search for remedies.
/// </summary>
internal sealed record Rehearsal(
    ImportedCluster Source, RehearsedCluster Cluster, IReadOnlyList<RehearsalRow> Rows, RehearsalSwarm Swarm,
    IReadOnlyList<Advice> Advice, SeedSet Seeds, int Runs)
{
    public const string Caveat = "These are simulated downtimes of Ocf, not those of Pacemaker.";

    private const int MaxListed = 6;

    public string Name => Source.Cluster.Name;

    public string SizeText => $"{HumanFormat.Count(Source.Cluster.AllNodes.Count, "node")}, "
        + $"{HumanFormat.Count(Source.Cluster.Fencing.Count, "fence device")}, "
        + $"token {HumanFormat.ExactDuration(Source.Cluster.Timing.Token)}, {HumanFormat.Count(Runs, "run")} with "
        + $"seeds {Seeds}";

    public IReadOnlyList<DoctorFinding> DoctorFindings { get; private init; } = [];

    /// <summary>The assumptions that the simulation makes about the cluster, as texts for the report.</summary>
    public IReadOnlyList<string> AssumptionTexts => new Assumptions(Source.Cluster, Cluster).ListAll();

    /// <summary>The durations that the simulation uses, and where each comes from.</summary>
    public IEnumerable<TimeSource> Times => Cluster.Models.SourcesOf(
        [
            .. Cluster.Services.SelectMany(service => service.Members).Select(member => member.Agent),
            .. Cluster.Cluster.Fencing.Select(device => device.Agent),
        ]).Append(new TimeSource("a boot", TimeBasis.Guessed, "5 to 15 s; a physical server takes minutes"));

    /// <param name="minutes">How long random faults are tried; null for once with each seed.</param>
    public static Rehearsal Perform(
        RehearsedInput input, KnownTimes knownTimes, RehearsalRunner runner, double? minutes)
    {
        // Pacemaker gives neither node of a pair a head start in a fence race, so an imported cluster gets none.
        var isImported = input.Origin is not null;
        var cluster =
            RehearsedCluster.Prepare(input.Source.Cluster, knownTimes with { DisablesPairHeadStart = isImported });

        // Measure each service's downtime under each single fault.
        var faults = RehearsedFault.ListForCluster(cluster.Original).ToList();
        var measured = faults.SelectMany((fault, i) =>
                runner.Run(cluster, fault, runner.Seeds, $"fault {i + 1} of {faults.Count}: {fault.Title}"))
            .ToLookup(row => row.Service);
        // A service that never ran has no measurements, and gets an empty row for each fault.
        var rows = cluster.Services.SelectMany(service => measured.Contains(service)
            ? measured[service]
            : faults.Select(fault => new RehearsalRow(cluster, service, fault, outages: []))).ToList();

        // Run random faults. With a time limit, use seeds from 1 upward until the time is over, but at least one.
        var swarm = new RehearsalSwarm(cluster, runner.Seeds, cluster.SettleTime);
        var clock = Stopwatch.StartNew();
        var seeds = minutes is null
            ? runner.Seeds.All()
            : new SeedSet([new SeedRange(First: 1, int.MaxValue)]).All()
                .TakeWhile(seed => seed == 1 || clock.Elapsed.TotalMinutes < minutes);
        runner.Run(swarm, seeds, (long)runner.Seeds.Count, "random faults");

        // Search for remedies, both for the single faults and for the failures under random faults.
        var adviser = new Adviser(cluster, rows, runner, input.Origin);
        var advice = adviser.Advise();
        swarm.Failures = swarm.Failures.ConvertAll(adviser.Advise);
        return new(input.Source, cluster, rows, swarm, advice, runner.Seeds,
            runner.Runs) { DoctorFindings = input.DoctorFindings };
    }

    public static string FormatSeconds(TimeSpan span) =>
        span.TotalSeconds.ToString("F1", CultureInfo.InvariantCulture) + " s";

    /// <summary>
    /// Formats a duration in seconds, or in larger units from two minutes on, where a value like 754.2 s is hard to
    /// read.
    /// </summary>
    public static string FormatTime(TimeSpan span) =>
        span < TimeSpan.FromMinutes(2) ? FormatSeconds(span) : HumanFormat.Duration(span);

    public static string NameOf(TimeBasis basis) =>
        basis == TimeBasis.Lab ? "lab-measured" : basis.ToString().ToLowerInvariant();

    public static string NameOf(ImportImpact impact) => impact.ToString().ToLowerInvariant();

    /// <summary>Joins names with commas. A long list is cut off, and ends with "and N more".</summary>
    public static string FormatList(IEnumerable<string> names)
    {
        var all = names.Distinct().ToList();
        if (all.Count <= MaxListed) return string.Join(", ", all);
        return $"{string.Join(", ", all.Take(MaxListed - 1))} and {all.Count - MaxListed + 1} more";
    }
}
