using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// Tracks when a move or ban with a lifetime may expire, for the checkers. A command is identified by its group and its
/// end date (<c>until</c>). From <c>FeatureLevel.Countdowns</c> on, a countdown decides the expiry; at earlier protocol
/// levels the end date does.
/// </summary>
internal sealed class GivenLifetimes(World world)
{
    private readonly List<Attempt> _attempts = [];

    private long Now => world.Simulation.Now;

    public void OnGiven(GivenCommand given)
    {
        if (given.Command.Until == 0) return;
        var isByDate = !(world.Truth.Beliefs.ViewOf(given.Listener.Id)?.Level >= FeatureLevel.Countdowns);
        _attempts.Add(new Attempt(given, Now, [.. world.Nodes.Select(node => node.Clock.Read(Now))], isByDate));

        // Real nodes always compare their clocks. Simulated ones start only now, which saves the messages in runs
        // without lifetimes.
        given.Listener.Schedule(delay: 0, NodeInput.Command, number: 0, new ClockComparisonWanted());
    }

    public bool MayBeOver(int group, long until) => Of(group, until)
        .Any(each => HasRunOut(each) || (each.IsByDate && world.Nodes.Any(node => node.Date >= until)));

    /// <summary>Whether the lifetime has certainly ended, so that no coordinator can expire it later.</summary>
    public bool IsOver(int group, long until)
    {
        if (!MayBeOver(group, until) || !Of(group, until).All(each => each.Given.IsOver)) return false;
        var managers = world.Nodes.Select(node => node.Stack?.Of<IManager>()).OfType<IManager>().ToList();
        return managers.Exists(each => each.IsCoordinator)
            && !managers.SelectMany(each => each.Decisions.Lifetimes).Any(each => each.Until == until);
    }

    private IEnumerable<Attempt> Of(int group, long until) =>
        _attempts.Where(each => (each.Given.Command.Resource, each.Given.Command.Until) == (group, until));

    /// <summary>
    /// Whether the countdown may have run out. Nodes take it over from each other, so the gains of their fast clocks
    /// add up.
    /// </summary>
    private bool HasRunOut(Attempt attempt)
    {
        var passed = Now - attempt.At;
        var gained = world.Nodes.Zip(attempt.Clocks, (node, then) => node.Clock.Read(Now) - then - passed)
            .Sum(gain => Math.Max(0, gain));
        return passed + gained >= attempt.Given.Command.Lifetime * TimeSpan.TicksPerSecond;
    }

    /// <summary>One sending of a command with a lifetime, and what each node's clock showed at that time.</summary>
    private sealed record Attempt(GivenCommand Given, long At, long[] Clocks, bool IsByDate);
}
