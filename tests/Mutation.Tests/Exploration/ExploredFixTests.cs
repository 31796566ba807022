using Ocf.Sim.Coyote;

namespace Ocf.Tests;

/// <summary>
/// Coyote finds each of these reverted fixes without a hint. The bound is many times the mean in SearchReport,
/// so the tests survive a change of a protocol.
/// </summary>
[Slow, ReleaseOnly]
public sealed class ExploredFixTests
{
    private const int MostRuns = 3000;

    private static readonly Lazy<MutatedWorld> World = new(() => new MutatedWorld(MutatedCore.Image));

    public static TheoryData<string> Ids => [.. ExploredFix.All.Select(fix => fix.Id)];

    [Theory, MemberData(nameof(Ids))]
    public void Coyote_finds_a_reverted_fix(string id)
    {
        var fix = ExploredFix.All.Single(each => each.Id == id);
        var trial = fix.Search(World.Value, nameof(CoyoteScheduler.Portfolio), firstSeed: 1, MostRuns);
        Assert.True(trial.HasFound, $"{trial.Runs} runs of {fix.File} have not found it");
    }
}
