using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>
/// T_self &lt; T_wait: a model of self-fencing with three nodes, all of whose runs are looked at. Time passes in
/// periods. A lease may be on its way for any time, and each member may change to the new view at any moment.
/// </summary>
public sealed class WatchdogModelTests
{
    private static readonly WatchdogTimes Times = new(TimeSpan.FromTicks(WatchdogTimes.Steps));

    [Fact]
    public void The_isolated_node_is_reset_before_the_others_take_over() =>
        Assert.Equal(0, CountOverlaps(WatchdogTimes.Steps));

    /// <summary>So the model can fail, and the margin is known.</summary>
    [Fact]
    public void Three_quarters_of_the_wait_are_needed()
    {
        var needed = WatchdogTimes.Steps / 4 * 3;
        Assert.Equal(0, CountOverlaps(needed));
        Assert.True(CountOverlaps(needed - 3) > 0);
    }

    private static int CountOverlaps(int wait)
    {
        var (seen, open, overlaps) = (new HashSet<State>(), new Stack<State>(), 0);
        open.Push(new State(Fires: (int)Times.Fires.Ticks, Granted: false, InNewView: 0, Waited: 0));
        while (open.TryPop(out var state))
        {
            if (!seen.Add(state)) continue;
            if (state.Fires > 0 && state.Waited >= wait) overlaps++;
            else if (state.Fires > 0)
                foreach (var next in Next(state))
                    open.Push(next);
        }

        return overlaps;
    }

    private static IEnumerable<State> Next(State state)
    {
        // A member that is still in the old view may grant a lease, and one more may move to the new view.
        if (state.InNewView < 2 && !state.Granted) yield return state with { Granted = true };
        if (state.InNewView < 2) yield return state with { InNewView = state.InNewView + 1 };
        var fed = state with { Fires = (int)Times.Fires.Ticks };
        if (state is { Granted: true, HasDied: false }) yield return fed with { Granted = false };
        if (!state.HasDied) yield return fed with { HasDied = true };
        yield return state with
        {
            Fires = state.Fires - 1,
            Waited = state.InNewView == 2 ? state.Waited + 1 : 0,
        };
    }

    /// <param name="Fires">Periods until the watchdog resets the isolated node; zero once it has.</param>
    /// <param name="Granted">A lease is on its way to it.</param>
    /// <param name="InNewView">Members that are in the view without the isolated node.</param>
    /// <param name="Waited">Periods since both are.</param>
    /// <param name="HasDied">Its daemon has ended, and the kernel has fed the watchdog when it closed it.</param>
    private readonly record struct State(int Fires, bool Granted, int InNewView, int Waited, bool HasDied = false);
}
