using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Reports how full the replicated state is, as values and a warning for <c>ocf status</c>.</summary>
/// <param name="level">The protocol level in force.</param>
internal readonly struct StateUsage(StateMachine machine, int level)
{
    public static readonly Gauge BytesUsed = new("state", "bytes used");
    public static readonly Gauge BytesLimit = new("state", "bytes limit");
    public static readonly Gauge Sessions = new("state", "client sessions");

    private static readonly FindingKind NearlyFullWarning = new(
        "state-nearly-full", "finds the replicated state {percent}% full. A full state refuses new {refused}: {remedy}",
        "find large entries with 'ocf state list', and remove them with 'ocf state remove'");

    public IEnumerable<StatusValue> Status =>
    [
        BytesUsed.CreateValue(BytesAgainstLimit),
        BytesLimit.CreateValue(StateLimits.Total),
        new(StateLimits.PercentUsed, PercentUsed),
        new("bytes in reserves", machine.Bytes - BytesAgainstLimit),
        Sessions.CreateValue(machine.SessionCount),
    ];

    public IEnumerable<Finding> Findings
    {
        get
        {
            if (PercentUsed < StateLimits.WarningPercent) yield break;
            // Older protocol levels have no reserves, so a full state refuses the cluster's own entries too.
            var refusedKinds = level < FeatureLevel.StateReserves
                ? "data of clients, and until all nodes are upgraded also configurations, attributes and elections"
                : "data of clients";
            yield return NearlyFullWarning.Of($"{PercentUsed}", refusedKinds);
        }
    }

    /// <summary>
    /// The bytes that count against the limit. These exclude the reserves, which are space set aside for the cluster's
    /// own entries, such as configurations, so that clients cannot crowd them out.
    /// </summary>
    private int BytesAgainstLimit => machine.Space.GetSharedBytes(level);

    // Rounded to the nearest percent, because otherwise a state that refuses every new entry would show 99.
    private long PercentUsed => (100L * BytesAgainstLimit + StateLimits.Total / 2) / StateLimits.Total;
}
