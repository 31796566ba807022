using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>The check of the suite finds a start that does not wait for the stop, or has none.</summary>
public sealed class DoubleActivityTests
{
    private static readonly PlannedAction Stop = new("stop", "A", "n1", 0, false, "", []);
    private static readonly PlannedAction Gate = new("stopped", "G", null, 0, true, "", [0]);
    private static readonly PlannedAction Start = new("start", "A", "n2", 0, false, "", []);

    [Fact]
    public void A_start_that_waits_for_the_stop_is_safe() =>
        Assert.Empty(Doubled(["n2"], Stop, Gate, Start with { After = [1] }));

    [Fact]
    public void A_start_beside_the_stop_is_found() => Assert.Equal(["A"], Doubled(["n2"], Stop, Gate, Start));

    [Fact]
    public void A_start_beside_a_copy_that_stays_is_found() => Assert.Equal(["A"], Doubled(["n1", "n2"], Start));

    private static IEnumerable<string> Doubled(string[] nodes, params PlannedAction[] steps) =>
        DoubleActivity.In(new Schedule([new PlacedResource("A", "A", null, Role.Started, nodes)], steps, []));
}
