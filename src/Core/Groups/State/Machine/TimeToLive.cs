using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A <see cref="ChangeState"/> whose entries are removed after a time, unless they are written again. It is a separate
/// request type, because a node of an earlier release would ignore a new field of <c>ChangeState</c> and keep the
/// entries forever.
/// </summary>
/// <param name="TimeToLive">From a millisecond to 365 days.</param>
[Wire(10, 23), Since(FeatureLevel.TimesToLive)]
internal sealed partial record ChangeStateFor(
    [Max(StateLimits.Parts)] IReadOnlyList<StateCondition> Conditions,
    [Max(StateLimits.Parts)] IReadOnlyList<StateWrite> Writes,
    TimeSpan TimeToLive,
    [Max(StateCommand.MaxOnce)] string Once,
    TimeSpan Patience,
    SessionSequence? Session = null) : ClientRequest, IAuditedRequest
{
    /// <inheritdoc cref="ChangeState.Author"/>
    public StateAuthor? Author { get; init; }

    public override ClientAccess Needs => ClientAccess.Use;

    /// <summary>Why the request is invalid; null if it is valid.</summary>
    public string? Objection
    {
        get
        {
            if (TimeToLive < TimeSpan.FromMilliseconds(1) || TimeToLive > TimeLeft.MaxTimeToLive)
                return "a time to live is from 1 ms to 365 days";
            var hasReservedKey = Writes.Any(write => ClusterEntry.IsMeant(write.Key) || IsLocalKey(write.Key))
                || Conditions.Any(condition => IsLocalKey(condition.Key));
            return hasReservedKey ? "the keys of cluster/ and local/ cannot have a time to live" : null;
        }
    }

    /// <summary>Converts the request to a command, in which each action that writes carries the time to live.</summary>
    public StateCommand ToCommand()
    {
        var command = new ChangeState(Conditions, Writes, Once, Patience, Session) { Author = Author }.ToCommand();
        var timeLeft = TimeLeft.WithClockMargin(TimeToLive).Pack();
        return command with { Actions =
            [.. command.Actions.Select(action => action.CanGrowState ? action with { Data = timeLeft } : action)] };
    }

    private static bool IsLocalKey(string key) => key.StartsWith(StateLimits.LocalPrefix, StringComparison.Ordinal);

    ClientRequest IAuditedRequest.WithAuthor(StateAuthor author) => this with { Author = author };
}

/// <summary>
/// The remaining time to live of an entry. A node may remove the entry this long after learning the value, measured by
/// its own clock.
/// </summary>
[Wire]
internal sealed partial record TimeLeft(TimeSpan Time)
{
    public static readonly TimeSpan MaxTimeToLive = TimeSpan.FromDays(365);

    /// <summary>Whether the time is in the range that a valid request can produce.</summary>
    public bool IsSound => Time > TimeSpan.Zero && Time <= WithClockMargin(MaxTimeToLive).Time;

    /// <summary>
    /// Returns the time to live plus a margin for a fast clock: a sixteenth, capped at two seconds, but at least a
    /// thousandth.
    /// </summary>
    public static TimeLeft WithClockMargin(TimeSpan timeToLive)
    {
        var cappedMarginTicks = Math.Min(timeToLive.Ticks / 16, 2 * TimeSpan.TicksPerSecond);
        var marginTicks = Math.Max(timeToLive.Ticks / 1000, cappedMarginTicks);
        return new TimeLeft(timeToLive + new TimeSpan(marginTicks));
    }
}
