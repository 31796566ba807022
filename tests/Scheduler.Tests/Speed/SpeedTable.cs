using System.Diagnostics;
using System.Globalization;
using Ocf.Pacemaker;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>Measures how long a plan takes, by the size and the situation of the cluster.</summary>
internal static class SpeedTable
{
    private static readonly (int Nodes, int Resources)[] Sizes =
        [(5, 6), (3, 100), (8, 100), (16, 500), (32, 1000), (32, 2000), (64, 2500), (64, 5000)];

    /// <param name="timeout">After this time <c>crm_simulate</c> is ended; zero if it is not to be asked.</param>
    /// <param name="largest">Clusters with more resources are left out.</param>
    public static int Write(TimeSpan timeout, int largest)
    {
        var rows = new List<SpeedRow>();
        Console.WriteLine(SpeedRow.Head);
        foreach (var (nodes, resources) in Sizes.Where(size => size.Resources <= largest))
        foreach (var hasConstraints in (bool[])[false, true])
        foreach (var situation in LargeCluster.Situations)
        {
            rows.Add(Measure(new SpeedRow(nodes, resources, hasConstraints, situation), timeout));
            Console.WriteLine(rows[^1].Line);
        }

        var path = ReportFiles.Output("scheduler-speed");
        File.WriteAllLines(path + ".csv", [SpeedRow.Head, .. rows.Select(row => row.Line)]);
        File.WriteAllText(path + ".md", SpeedReport.Of(rows, timeout));
        SpeedPlot.Save(rows, path + ".png");
        return 0;
    }

    private static SpeedRow Measure(SpeedRow row, TimeSpan timeout)
    {
        var cluster = LargeCluster.Write(row.Nodes, row.Resources, row.Situation, row.HasConstraints);
        var input = CibReader.Read(cluster, 1_000_000).Input;
        var (plan, bytes) = Fastest(() => Scheduler.Plan(input));
        var isCompared = timeout > TimeSpan.Zero && CrmSimulate.IsInstalled && row.IsCompared;
        return row with
        {
            Read = Fastest(() => CibReader.Read(cluster, 1_000_000)).Time,
            Plan = plan,
            Bytes = bytes,
            Pacemaker = isCompared ? CrmSimulate.TimeToPlan(cluster, timeout) : null,
        };
    }

    /// <summary>
    /// The fastest of several runs, because other work on the machine only ever adds to their time, and what one of
    /// them allocates.
    /// </summary>
    private static (TimeSpan Time, long Bytes) Fastest(Action work)
    {
        var times = new List<TimeSpan>();
        var whole = Stopwatch.StartNew();
        long bytes = 0;
        while (times.Count < 3 || whole.ElapsedMilliseconds < 300)
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            var clock = Stopwatch.StartNew();
            work();
            times.Add(clock.Elapsed);
            bytes = GC.GetAllocatedBytesForCurrentThread() - before;
        }

        return (times.Min(), bytes);
    }
}

/// <summary>One cluster in one situation, and what it takes to read its CIB and to plan.</summary>
internal sealed record SpeedRow(int Nodes, int Resources, bool HasConstraints, string Situation)
{
    public const string Head = "nodes,resources,constraints,situation,read_ms,plan_ms,plan_megabytes,crm_simulate_ms";

    public TimeSpan Read { get; init; }

    public TimeSpan Plan { get; init; }

    public long Bytes { get; init; }

    /// <summary>What <c>crm_simulate</c> took, and whether it came to its end; null if it was not asked.</summary>
    public (TimeSpan Time, bool HasEnded)? Pacemaker { get; init; }

    /// <summary>For larger clusters <c>crm_simulate</c> would take hours.</summary>
    public bool IsCompared => !HasConstraints && Nodes <= 32;

    public string Line => string.Create(
        CultureInfo.InvariantCulture,
        $"{Nodes},{Resources},{(HasConstraints ? 1 : 0)},{Situation},{Read.TotalMilliseconds:0.000},{
            Plan.TotalMilliseconds:0.000},{Bytes / 1e6:0.000},{(Pacemaker is (_, false) ? ">" : "")}{
            Pacemaker?.Time.TotalMilliseconds:0}");
}
