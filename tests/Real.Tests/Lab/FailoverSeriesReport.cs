using System.Globalization;

namespace Ocf.Tests;

/// <summary>The page <c>artifacts/reports/failover-series.md</c>.</summary>
internal static class FailoverSeriesReport
{
    public const int Wanted = 1000;

    public static string Page(string rival, FailoverSeries ours, FailoverSeries theirs)
    {
        (string Name, FailoverSeries Series)[] stacks = [("Ocf", ours), ("Pacemaker", theirs)];
        var load = ours.Rounds.Select(round => round.Load).Order().ElementAt(ours.Rounds.Count / 2);
        var machine = load > Environment.ProcessorCount
            ? "**The machine was busy**, so the times are upper bounds, and only their ratio counts."
            : "The machine had processor time to spare.";
        var program = OcfProgram.Tested == OcfProgram.Managed
            ? "ran on the .NET runtime, which starts more slowly than the native program"
            : "ran as the native program";
        var safety =
            from stack in stacks
            let it = stack.Series
            select Line(
                $"| {stack.Name} | {it.Rounds.Count:N0} | {it.Took.TotalMinutes:F0} min | {it.Writes:N0} ",
                $"| {it.LateWrites} | {it.Increments:N0} | {it.Setbacks} | {it.FurtherBoots} |");
        // The load changes over an hour, so only the rounds of the same minutes can be compared.
        var meanwhile = ours.Rounds.Where(round => round.At <= theirs.Rounds[^1].At).ToList();
        (string Name, IReadOnlyList<FailoverSeries.Round> Rounds)[] compared =
            [("Ocf", ours.Rounds), ("Ocf beside Pacemaker", meanwhile), ("Pacemaker", theirs.Rounds)];
        var outages =
            from kind in ours.Rounds.Select(round => round.Kind).Distinct().Append("all")
            from stack in compared
            let rounds = stack.Rounds.Where(round => kind == "all" || round.Kind == kind)
            let sorted = rounds.Select(round => round.Outage / 1000.0).Order().ToList()
            where sorted.Count > 0
            select Line(
                $"| {kind} | {stack.Name} | {sorted.Count:N0} ",
                $"| {At(sorted, 0.5):F2} s | {At(sorted, 0.99):F2} s | {sorted[^1]:F2} s |");
        return string.Create(CultureInfo.InvariantCulture, $"""
            # Real failovers in a row

            Made by [`FailoverSeriesTests`](../../docs/internals/test-suite.md#a-series-of-failovers).
            {(ours.Rounds.Count < Wanted ? $"This series is shorter than the {Wanted} failovers of a full one." : "")}
            Ocf and {rival} over Corosync began at the same time, on three machines each. Both have the same agents,
            the same power switch, and a token of one second. Corosync's default token is longer.
            Ocf watches the process of the database, and Pacemaker monitors the database each second.
            Ocf {program}.

            The host had {Environment.ProcessorCount} processors and a load average of {load:F1} (median).
            {machine}

            | stack | failovers | in | witness lines | by a second writer | increments | lost | further fencings |
            |---|--:|--:|--:|--:|--:|--:|--:|
            {string.Join('\n', safety)}

            An outage is the longest time in a round without an acknowledged write of the client. It includes the agents
            of a file system, a database and an address. "Ocf beside Pacemaker" has the rounds of the minutes in which
            both stacks ran.

            | fault | stack | failovers | outage, median | p99 | maximum |
            |---|---|--:|--:|--:|--:|
            {string.Join('\n', outages)}

            """);
    }

    private static double At(List<double> sorted, double part) => sorted[(int)Math.Ceiling(part * sorted.Count) - 1];

    private static string Line(params FormattableString[] parts) =>
        string.Concat(parts.Select(FormattableString.Invariant));
}
