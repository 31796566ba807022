using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// Tracks when a move or ban with a lifetime may expire, for the checkers. A command is identified by its group and its
/// end date (<c>until</c>). From <c>FeatureLevel.Countdowns</c> on, a countdown decides the expiry; at earlier protocol
/// levels the end date does.
/// </summary>
internal sealed class CommandLifetimeTracker(World world)
{
    private readonly List<Attempt> _attempts = [];

    private long Now => world.Simulation.Now;

    public void OnCommandSent(SentCommand sent)
    {
        if (sent.Command.Until == 0) return;
        var expiresByDate = !(world.Truth.Beliefs.ViewOf(sent.Receiver.Id)?.Level >= FeatureLevel.Countdowns);
        _attempts.Add(new Attempt(sent, Now, [.. world.Nodes.Select(node => node.Clock.Read(Now))], expiresByDate));

        // Real nodes always compare their clocks. Simulated ones start only now, which saves the messages in runs
        // without lifetimes.
        sent.Receiver.Schedule(delay: 0, NodeInput.Command, number: 0, new ClockComparisonWanted());
    }

    public bool MayHaveExpired(int group, long until) => AttemptsFor(group, until)
        .Any(each => MayHaveRunOut(each) || (each.ExpiresByDate && world.Nodes.Any(node => node.Date >= until)));

    /// <summary>Whether the lifetime has certainly ended, so that no coordinator can expire it later.</summary>
    public bool HasCertainlyExpired(int group, long until)
    {
        if (!MayHaveExpired(group, until) || !AttemptsFor(group, until).All(each => each.Sent.IsFinished)) return false;
        var managers = world.Nodes.Select(node => node.Stack?.Of<IManager>()).OfType<IManager>().ToList();
        return managers.Exists(each => each.IsCoordinator)
            && !managers.SelectMany(each => each.Decisions.Lifetimes).Any(each => each.Until == until);
    }

    private IEnumerable<Attempt> AttemptsFor(int group, long until) =>
        _attempts.Where(each => (each.Sent.Command.Resource, each.Sent.Command.Until) == (group, until));

    /// <summary>
    /// Whether the countdown may have run out. Nodes take it over from each other, so the gains of their fast clocks
    /// add up.
    /// </summary>
    private bool MayHaveRunOut(Attempt attempt)
    {
        var elapsed = Now - attempt.SentAt;
        var gained =
            world.Nodes.Zip(attempt.Clocks, (node, clockAtSend) => node.Clock.Read(Now) - clockAtSend - elapsed)
                .Sum(gain => Math.Max(0, gain));
        return elapsed + gained >= attempt.Sent.Command.Lifetime * TimeSpan.TicksPerSecond;
    }

    /// <summary>One sending of a command with a lifetime, and what each node's clock showed at that time.</summary>
    private sealed record Attempt(SentCommand Sent, long SentAt, long[] Clocks, bool ExpiresByDate);
}
