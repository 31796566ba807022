using System.Globalization;

namespace Ocf.Tests.Soak;

/// <summary>
/// The packages run for hours under commands, faults and clients, and what they use must level off.
/// <c>OCF_SOAK_MINUTES</c> sets the duration, and <c>OCF_FAULT_SEED</c> the commands and faults.
/// </summary>
[Slow]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Databases, Need.Python, Need.Grpc, Need.Dpkg)]
public sealed class SoakTests(ITestOutputHelper output)
{
    /// <summary>A restart would hide a leak, so these processes must live through the whole run.</summary>
    private static readonly string[] Lasting =
        ["daemon n1", "daemon n2", "monitor", "gateway", ".NET client", "Python client"];

    [Fact(Explicit = true), Trait("run", "on-request")]
    public async Task Memory_descriptors_threads_and_disk_level_off()
    {
        using var lab = new SoakLab();
        var sampler = new Sampler(lab, ReportFiles.Output("soak.csv"));
        var seed = ReadSetting("OCF_FAULT_SEED", 1);
        var user = new SoakOperator(lab, (ulong)seed);
        var failure = await Xunit.Record.ExceptionAsync(() => SoakAsync(lab, sampler, user));
        var series = sampler.ToSeries();
        var report = $"""
            # Soak

            Seed {seed} ran for {sampler.Elapsed.TotalMinutes:0} minutes, with {user.Faults} faults and
            {user.Commands} commands, of which {user.SuccessfulCommands} succeeded. {lab.DescribeService()}
            {(failure is null ? "Each copy of the database has all these rows." : "**The run has failed.**")}

            {FormatTable(series)}

            """;
        await File.WriteAllTextAsync(ReportFiles.Output("soak.md"), report);
        output.WriteLine(report);
        if (failure is not null) Assert.Fail($"{failure}\n{ScriptedLab.Logs(lab.Folder)}");

        Assert.True(2 * user.SuccessfulCommands > user.Commands, "most commands have failed");
        foreach (var name in Lasting)
            Assert.True(series.Any(each => each.Subject == name && each.IsUnbroken), $"the {name} has not lasted");
        Assert.Empty(series.Where(each => each.Trend == Trend.Growing).Select(NameOf));
        Assert.SkipWhen(
            series.Any(each => each.Trend == Trend.TooShort),
            $"Clients were served and no row was lost, but a trend needs {Series.ShortestRun.TotalMinutes} minutes.");
    }

    private async Task SoakAsync(SoakLab lab, Sampler sampler, SoakOperator user)
    {
        var duration = TimeSpan.FromMinutes(ReadSetting("OCF_SOAK_MINUTES", 120));
        lab.Start();
        using var stop = new CancellationTokenSource();
        var sampling = Task.Run(() => sampler.RunAsync(stop.Token));
        try
        {
            while (sampler.Elapsed < duration && !sampling.IsCompleted)
            {
                await user.RunRoundAsync();
                output.WriteLine($"{sampler.Elapsed:h\\:mm\\:ss}: {user.Commands} commands, {user.Faults} faults");
            }
        }
        finally
        {
            await stop.CancelAsync();
            await sampling;
        }

        lab.Run("check_rows");
    }

    private static int ReadSetting(string variable, int byDefault) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } text
            ? int.Parse(text, CultureInfo.InvariantCulture)
            : byDefault;

    private static string NameOf(Series series) => $"{series.Subject}: {series.Measure.Name}";

    private static string FormatTable(Series[] all) => $"""
        The numbered columns have the median of each sixth of the run.

        | what | first | 1 | 2 | 3 | 4 | 5 | 6 | peak | rise | allowed | verdict |
        |---|--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|---|
        {string.Join('\n', all.Select(FormatRow))}
        """;

    private static string FormatRow(Series series)
    {
        double[] figures =
        [
            series.First, .. Enumerable.Range(0, Series.Windows).Select(window => series.Percentile(window, 50)),
            series.Peak, series.IsUnbroken ? series.Rise : double.NaN, series.Allowance,
        ];
        var cells = figures
            .Select(each => double.IsNaN(each) ? "" : each.ToString("0.#", CultureInfo.InvariantCulture));
        var verdict = series.Trend switch
        {
            Trend.Level => "levels off",
            Trend.Growing => "**grows**",
            Trend.TooShort => "too short to judge",
            _ => "restarted, not judged",
        };
        return $"| {NameOf(series)} | {string.Join(" | ", cells)} | {verdict} |";
    }
}
