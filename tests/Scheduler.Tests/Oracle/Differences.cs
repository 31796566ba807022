using System.Globalization;

namespace Ocf.Tests;

/// <summary>Compares plans for random clusters with those of Pacemaker's own program.</summary>
internal static class Differences
{
    private const long Date = 1_000_000;

    /// <summary>The seeds among these whose clusters end up differently, and those that the program refuses.</summary>
    public static (List<int> Different, List<int> Refused) Among(IEnumerable<int> seeds)
    {
        var answers = seeds.AsParallel().AsOrdered().WithDegreeOfParallelism(2)
            .Select(seed => (seed, IsEqual: Compare(RandomCib.Write(seed)))).ToList();
        return ([.. answers.Where(each => each.IsEqual == false).Select(each => each.seed)],
            [.. answers.Where(each => each.IsEqual is null).Select(each => each.seed)]);
    }

    /// <summary>Counts the differences, and writes clusters that differ, made as small as they can be.</summary>
    public static int Count(int first, int count, string folder, int shown)
    {
        var (different, refused) = Among(Enumerable.Range(first, count));
        var answered = count - refused.Count;
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{answered - different.Count} of {
            answered} equal ({100.0 * (answered - different.Count) / answered:0.0} %), {refused.Count} refused"));
        Console.WriteLine($"different: {string.Join(' ', different)}");
        if (refused.Count > 0) Console.WriteLine($"refused: {string.Join(' ', refused)}");
        Directory.CreateDirectory(folder);
        Parallel.ForEach(different.Take(shown), new ParallelOptions { MaxDegreeOfParallelism = 2 }, seed =>
        {
            var fails = Plan(RandomCib.Write(seed)) is { Fault: not null };
            var cluster = Smaller.Find(RandomCib.Write(seed), text => IsSame(text, fails));
            File.WriteAllText(Path.Combine(folder, $"{seed}.xml"), cluster);
            if (CrmSimulate.Ask(cluster) is not { } summary) return;
            lock (Console.Out) SuiteScore.Show(new SuiteCase($"{seed}", cluster, summary, Date));
        });
        return 0;
    }

    public static void Show(string file)
    {
        var cluster = File.ReadAllText(file);
        if (CrmSimulate.Ask(cluster) is { } summary)
            SuiteScore.Show(new SuiteCase(
                Path.GetFileNameWithoutExtension(file), cluster, summary,
                cluster.Contains("execution-date=") ? 0 : Date));
        else Console.WriteLine($"{file}: refused");
    }

    /// <summary>Null if the program refuses the cluster.</summary>
    private static bool? Compare(string cluster) => Plan(cluster)?.HasEqualPlaces;

    private static bool IsSame(string cluster, bool fails) =>
        Plan(cluster) is { HasEqualPlaces: false } plan && plan.Fault is not null == fails;

    private static SuiteCase? Plan(string cluster) =>
        CrmSimulate.Ask(cluster) is { } summary ? new SuiteCase("", cluster, summary, Date) : null;
}
