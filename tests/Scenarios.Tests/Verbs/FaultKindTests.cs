using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>The rows of the table say of themselves what is so.</summary>
public sealed class FaultKindTests
{
    private const int Draws = 300;

    private static readonly TimeSpan Left = TimeSpan.FromSeconds(2);

    public static TheoryData<string> Names => [.. StandardVerbs.All.Faults.Select(kind => kind.Name)];

    [Theory, MemberData(nameof(Names))]
    public void What_a_kind_draws_is_of_that_kind_and_as_safe_as_it_says(string name)
    {
        var kind = StandardVerbs.All.Faults.First(each => each.Name == name);
        var isSafe = true;
        foreach (var deed in Draw(kind))
        {
            Assert.Equal(name, StandardVerbs.All.Faults[StandardVerbs.All.FaultOf(deed.Verb)].Name);
            isSafe &= StandardTestbed.Testbed.ExcusedBy(deed.Verb).Count == 0;
        }

        Assert.Equal(kind.IsSafe, isSafe);
    }

    [Theory, MemberData(nameof(Names))]
    public void No_fault_outlives_the_swarm(string name)
    {
        var kind = StandardVerbs.All.Faults.First(each => each.Name == name);
        foreach (var deed in Draw(kind))
        {
            var lasts = deed.For ?? deed.Verb switch
            {
                Kill { Process: KilledProcess.Agent } => TimeSpan.Zero,
                Kill kill => kill.DownFor?.First,
                Crash crash => crash.DownFor?.First,
                Restart restart => restart.DownFor.First,
                _ => TimeSpan.Zero,
            };
            Assert.NotNull(lasts);
            Assert.InRange(lasts.Value, TimeSpan.Zero, Left);
        }
    }

    private static IEnumerable<ChaosDeed> Draw(ChaosKind kind)
    {
        var text = Sample.Text(cluster: "networks: [lan, backup]\n  constraints: [{ticket: vip needs site}]");
        var cluster = Sample.Read(text.Replace("id: vip,", "id: vip, watch: {reports: true},")).Cluster;
        var state = 1UL;
        for (var i = 0; i < Draws; i++) yield return kind.Draw(new ChaosDraw(cluster, Below, Left));

        long Below(long count)
        {
            state = unchecked(state * 6364136223846793005 + 1442695040888963407);
            return (long)((state >> 33) % (ulong)count);
        }
    }
}
