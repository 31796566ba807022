using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// Tracks when a move or ban with a lifetime may expire, for the checkers. A command is identified by its resource
/// group (<c>Command.Resource</c>) and its end date (<c>until</c>). From <c>FeatureLevel.Countdowns</c> on, the
/// coordinator counts the lifetime down on its own clock. At earlier protocol levels it waits for the end date.
/// </summary>
internal sealed class CommandLifetimeTracker(World world)
{
    private readonly List<Attempt> _attempts = [];

    private long Now => world.Simulation.Now;

    public void OnCommandSent(SentCommand sent)
    {
        var hasLifetime = sent.Command.Until != 0;
        if (!hasLifetime) return;

        // A receiver without a view has no known protocol level, so the date may decide.
        var usesCountdown = world.Truth.Beliefs.ViewOf(sent.Receiver.Id)?.Level >= FeatureLevel.Countdowns;
        var expiresByDate = !usesCountdown;
        _attempts.Add(new Attempt(sent, Now, [.. world.Nodes.Select(node => node.Clock.Read(Now))], expiresByDate));

        // Real nodes compare their clocks all the time. Simulated nodes begin only with the first command that has a
        // lifetime, which saves those messages in all other runs.
        sent.Receiver.Schedule(delay: 0, NodeInput.Command, number: 0, new ClockComparisonWanted());
    }

    /// <summary>Whether the lifetime of any attempt to send this command may have ended.</summary>
    public bool MayHaveExpired(int group, long until) => AttemptsFor(group, until).Any(attempt =>
        MayCountdownHaveEnded(attempt) || (attempt.ExpiresByDate && HasAnyNodeReachedDate(until)));

    private bool HasAnyNodeReachedDate(long date) => world.Nodes.Any(node => node.Date >= date);

    /// <summary>
    /// Whether the lifetime has certainly ended: no attempt is unanswered, there is a coordinator, and no node still
    /// tracks the lifetime.
    /// </summary>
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
    /// Whether the countdown may have run out. A new coordinator continues the countdown on its own clock. So in the
    /// worst case it has run on each fast clock in turn, and the time that all of them have gained adds up.
    /// </summary>
    private bool MayCountdownHaveEnded(Attempt attempt)
    {
        var elapsed = Now - attempt.SentAt;
        var ticksGainedByFastClocks =
            world.Nodes.Zip(attempt.Clocks, (node, clockAtSend) => node.Clock.Read(Now) - clockAtSend - elapsed)
                .Sum(gain => Math.Max(0, gain));
        return elapsed + ticksGainedByFastClocks >= attempt.Sent.Command.Lifetime * TimeSpan.TicksPerSecond;
    }

    /// <summary>One sending of a command with a lifetime, and what each node's clock showed at that time.</summary>
    private sealed record Attempt(SentCommand Sent, long SentAt, long[] Clocks, bool ExpiresByDate);
}
