namespace Ocf.Tests;

/// <summary>Coyote explores the tasks, locks and cancellation of the client, and the C library's mailbox.</summary>
[Slow]
public sealed class RaceTests(ITestOutputHelper output)
{
    /// <summary>A search ends at its first failure, so this costs nothing while the races are found.</summary>
    private const int Limit = 5000;

    private static readonly int Iterations = Number("OCF_ITERATIONS") ?? (Sweep.IsRelease ? 300 : 12);

    private static readonly int FirstSeed = Number("OCF_SEED") ?? 1;

    public static TheoryData<string> Scenes =>
        [.. Scene.All.Select(scene => scene.Name).Where(name => name.Contains(Variable("OCF_SCENE")))];

    public static TheoryData<string> Races => [.. PlantedRace.All.Select(race => race.Id)];

    public static TheoryData<string> Primitives => [.. Escapes.All.Keys];

    [Theory]
    [MemberData(nameof(Scenes))]
    public void The_product_holds(string scene)
    {
        var (listed, seen) = (Scene.All.Single(each => each.Name == scene).Outcomes, new HashSet<string>());

        // It goes on until each side of the race has won.
        for (var done = 0; done == 0 || done < Limit && !seen.IsSupersetOf(listed); done += Iterations)
        {
            var search = Search.Run(scene, "", Iterations, FirstSeed + done);
            output.WriteLine($"{search.Iterations} iterations, {search.Held.Distinct().Count()} different");
            if (search.Failure is { } failure)
                Assert.Fail($"OCF_SEED={FirstSeed + done}, iteration {search.Iterations}: {failure}");
            Assert.Equal(Iterations, search.Held.Count);
            seen.UnionWith(search.Outcomes);
        }

        Assert.Equal(listed.Order(), seen.Order());
    }

    [Theory]
    [MemberData(nameof(Races))]
    public void A_planted_race_is_found_and_its_trace_replays(string id)
    {
        var race = PlantedRace.All.Single(each => each.Id == id);
        for (var i = 0; i < (Sweep.IsRelease ? 5 : 1); i++)
        {
            var search = Search.Run(race.Scene, id, Limit, FirstSeed + i * Limit);
            output.WriteLine($"iteration {search.Iterations}");
            Assert.Contains(race.Symptom, search.Failure);
            Assert.Equal(search.Failure, Search.Replay(race.Scene, id, search.Trace).Failure);
        }
    }

    [Theory]
    [MemberData(nameof(Scenes))]
    public void A_seed_gives_the_same_statements_in_the_same_order(string scene)
    {
        var count = Sweep.IsRelease ? 8 : 2;
        var held = Search.Run(scene, "", count, Limit).Held;
        Assert.Equal(count, held.Count(fingerprint => fingerprint != 0));
        Assert.Equal(held, Search.Run(scene, "", count, Limit).Held);
    }

    [Theory]
    [MemberData(nameof(Primitives))]
    public void A_primitive_without_its_substitute_ends_the_search(string primitive) =>
        Assert.Contains("is not intercepted and controlled", Search.Run(primitive, "", iterations: 1).Failure);

    private static string Variable(string name) => Environment.GetEnvironmentVariable(name) ?? "";

    private static int? Number(string name) => Variable(name) is [_, ..] text ? int.Parse(text) : null;
}
