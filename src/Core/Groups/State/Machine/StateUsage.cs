using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>How full the replicated state is, for <c>ocf status</c>.</summary>
/// <param name="level">The protocol level in force.</param>
internal readonly struct StateUsage(StateMachine machine, int level)
{
    public IEnumerable<StatusValue> Status =>
    [
        new("bytes used", Shared),
        new("bytes limit", StateLimits.Total),
        new(StateLimits.PercentUsed, Percent),
        new("bytes in reserves", machine.Bytes - Shared),
        new("client sessions", machine.Sessions),
    ];

    public IEnumerable<string> Warnings
    {
        get
        {
            if (Percent < StateLimits.WarningPercent) yield break;
            var refused = level < FeatureLevel.StateReserves
                ? "data of clients, and until all nodes are upgraded also configurations, attributes and elections"
                : "data of clients";
            yield return $"finds the replicated state {Percent}% full. A full state refuses new {refused}: find large "
                + "entries with 'ocf state list', and remove them with 'ocf state remove'";
        }
    }

    private int Shared => machine.Room.SharedAt(level);

    // Rounded, or a state that refuses every new entry would show 99.
    private long Percent => (100L * Shared + StateLimits.Total / 2) / StateLimits.Total;
}
