using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Reports the failed messages of all queues as a metric and as a health warning.</summary>
internal static class QueueHealth
{
    /// <summary>
    /// The most queues that the warning names. All queues share one warning, so that they do not crowd out others.
    /// </summary>
    private const int MaxNamed = 5;

    public static readonly Gauge FailedMessages = new("state", "failed messages");

    private static readonly FindingKind FailedInQueues = new(
        "messages-failed", "knows that messages have failed in the {queues}: {remedy}",
        "see 'ocf queue list QUEUE --failed'") { Form = FindingForm.Shared };

    public static IEnumerable<StatusValue> StatusOf(StateEditor state) => [FailedMessages.Of(Failed(state).Count())];

    /// <summary>
    /// Returns the warning about failed messages. It has no count, because members whose states briefly differ would
    /// then each be listed separately.
    /// </summary>
    public static IEnumerable<Finding> FindingsOf(StateEditor state)
    {
        var queues = new SortedSet<string>(
            Failed(state).Select(each => WorkQueue.NameIn(each.Key)), StringComparer.Ordinal);
        if (queues.Count == 0) yield break;
        var more = queues.Count > MaxNamed ? $" and {queues.Count - MaxNamed} more" : "";
        yield return FailedInQueues.Of(
            $"queue{(queues.Count > 1 ? "s" : "")} {string.Join(", ", queues.Take(MaxNamed).Select(Quoted))}{more}");
    }

    private static IEnumerable<StateEntry> Failed(StateEditor state) =>
        state.Below(WorkQueue.MessagePrefix).Where(WorkQueue.HasFailed);

    /// <summary>
    /// Quotes and sanitizes a queue name. Any client can choose one, and must not be able to forge lines or Nagios data
    /// in the status.
    /// </summary>
    private static string Quoted(string name) =>
        $"'{string.Concat(name.Select(each => char.IsControl(each) || each == '|' ? '?' : each))}'";
}
