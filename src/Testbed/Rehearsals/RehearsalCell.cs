using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>One fault that strikes one service.</summary>
internal sealed record RehearsalCell(ClusterConfiguration Cluster, ResourceGroup Service, RehearsedFault Fault)
{
    /// <summary>A service that is down for longer counts as down for good, if its agents are quick.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    /// <inheritdoc cref="RestartTime"/>
    public TimeSpan Restart { get; init; }

    /// <summary>Is added to the time before the fault and to the patience. Both have 30 s to spare.</summary>
    public TimeSpan Allowance => TimeSpan.FromMinutes(
        Math.Round(Restart.TotalMinutes) + Math.Ceiling(new QuorumSurvey(Cluster).LongestReservation.TotalMinutes));

    public string Name => $"{Service.Id}-{Fault.Name}";

    private bool IsPromotable => Service.CloneOptions is { IsPromotable: true };

    /// <summary>The service serves again: a database through its promoted instance.</summary>
    public static string IsBack(ResourceGroup service) => service.CloneOptions switch
    {
        null => $"running({service.Id})",
        { IsPromotable: true } => $"promoted({service.Id}) >= 1",
        _ => $"active({service.Id}) >= 1",
    };

    /// <summary>Whether the service ran before the fault.</summary>
    public static bool HasRun(RunResult run) => run.Claims.Single(each => each.Claim.Id == "ran").Seen;

    /// <summary>Whether and when the service was back.</summary>
    public static ClaimResult ReturnIn(RunResult run) => run.Claims.Single(each => each.Claim.Id == "back");

    /// <summary>
    /// How long a service must run to count as back. A node that hangs or is cut off has its services until it is
    /// fenced, and serves nobody meanwhile. Nor is a service back that is still being stopped.
    /// </summary>
    private TimeSpan Hold =>
        5 * Cluster.Timing.Token + TimeSpan.FromSeconds(5 + (long)Restart.TotalSeconds)
        + Cluster.Properties.PriorityFencingDelay + Fault.Latency
        + Cluster.Fencing.SelectMany(each => each.Delays.Append(each.IsWatchdog ? 2 * each.Timeout : default))
            .DefaultIfEmpty().Max();

    /// <summary>The cell as a plain scenario file.</summary>
    /// <param name="cluster">The parts <c>cluster</c> and <c>agents</c> of the file.</param>
    public string Write(string cluster, SeedSet seeds)
    {
        var part = Service.Members[^1].Id;
        var homes = IsPromotable ? $"primary({part})" : $"owner({part})";

        // Of many equal instances any will do.
        var home = Service.CloneOptions is { IsPromotable: false } or { PromotedMax: > 1 } ? $"any-{homes}" : homes;
        var quiet = 60 + (long)Allowance.TotalSeconds;
        var steps = Fault.Steps.Replace("WHEN", $"{quiet}s..{quiet + 10}s").Replace("HOME", home).Replace("PART", part)
            .Replace("HANG", RehearsedFault.HangIn(Cluster));
        return $"""
            ocf: 1
            name: {Name}
            summary: "A rehearsal: what happens to {Service.Id} when {Fault.Title}?"
            seeds: {seeds}
            limit: {TimeText.Write(TimeSpan.FromMinutes(2) + Patience + 2 * Allowance + Hold)}

            {cluster.TrimEnd()}

            steps:
            {RehearsedFault.InitialSteps(Cluster)}  {steps}

            expect:
              sometimes:
                - id: ran
                  that: "{IsBack(Service)}"
                  until: fault
              eventually:
                - id: back
                  that: "{IsBack(Service)} and not hampered({homes})"
                  after: fault
                  within: {TimeText.Write(Patience + Allowance)}
                  hold: {TimeText.Write(Hold)}

            """;
    }
}
