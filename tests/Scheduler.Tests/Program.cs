using System.Globalization;
using System.Runtime.CompilerServices;

namespace Ocf.Tests;

/// <summary>
/// The tests of the scheduler and, with <c>score</c>, its comparison with a suite of cases of another scheduler.
/// </summary>
internal static class Program
{
    private const string Usage = """
        score FOLDER          compare with the cases of FOLDER, and write artifacts/reports/scheduler.*
        score FOLDER CASE...  show how these cases differ
        order FOLDER          list the edges of crm_simulate's graphs that our plans lack, with all quirks and with none
        speed SECONDS [MOST]  measure plans for clusters of many sizes (up to MOST resources), and write
                              artifacts/reports/scheduler-speed.*; crm_simulate has SECONDS for each; 0 skips it
        write SEED            print a random cluster
        compare SEED N DIR    compare N random clusters with crm_simulate, and write those that differ to DIR
        mutate FOLDER SEED N [DIR]
                              compare N mutants of the cases with crm_simulate, and write those that differ to DIR
        oracle FOLDER         list the cases for which crm_simulate does not give the recorded result
        show FILE...          show how the plans for these clusters differ from those of crm_simulate
        """;

    public static string Root { get; } = FindRoot();

    public static async Task<int> Main(string[] arguments)
    {
        switch (arguments)
        {
            case ["score", var folder]:
                return SuiteScore.Write(folder, Root);
            case ["score", var folder, .. var names]:
                foreach (var name in names) SuiteScore.Show(folder, name);
                return 0;
            case ["order", var folder]:
                return SuiteScore.CompareOrder(folder);
            case ["speed", var seconds, .. var largest]:
                return SpeedTable.Write(TimeSpan.FromSeconds(Number(seconds)),
                    largest is [var size] ? Number(size) : int.MaxValue);
            case ["write", var seed]:
                await Console.Out.WriteLineAsync(RandomCib.Write(Number(seed))).ConfigureAwait(true);
                return 0;
            case ["compare", var seed, var count, var folder, .. var shown]:
                return Differences.Count(Number(seed), Number(count), folder, shown is [var most] ? Number(most) : 10);
            case ["mutate", var folder, var seed, var count, .. var kept]:
                return new MutantScore(folder).Write(Number(seed), Number(count), kept.FirstOrDefault());
            case ["oracle", var folder]:
                return new MutantScore(folder).CheckOracle();
            case ["show", .. var files]:
                foreach (var file in files) Differences.Show(file);
                return 0;
            case ["score" or "speed"] or ["compare" or "mutate" or "oracle" or "order", ..]:
                await Console.Error.WriteLineAsync(Usage).ConfigureAwait(true);
                return 64;
            default:
                return await Xunit.Runner.InProc.SystemConsole.ConsoleRunner.Run(arguments).ConfigureAwait(true);
        }
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static string FindRoot([CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(here) ?? ".", "..", ".."));
}
