using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Reports the failed messages of all queues as a metric and as a health warning.</summary>
internal static class QueueHealth
{
    /// <summary>
    /// The most queues that the warning names. All queues share one warning, so that many failing queues do not crowd
    /// other warnings out of the status.
    /// </summary>
    private const int MaxNamedQueues = 5;

    public static readonly Gauge FailedMessages = new("state", "failed messages");

    private static readonly FindingKind FailedMessagesWarning = new(
        "messages-failed", "knows that messages have failed in the {queues}: {remedy}",
        "see 'ocf queue list QUEUE --failed'") { Form = FindingForm.Shared };

    public static IEnumerable<StatusValue> GetStatus(StateEditor state) =>
        [FailedMessages.CreateValue(FindFailedMessages(state).Count())];

    /// <summary>
    /// Returns the warning about failed messages. The warning omits their number, because the status merges only equal
    /// warnings, and nodes whose states briefly differ would report different numbers.
    /// </summary>
    public static IEnumerable<Finding> GetFindings(StateEditor state)
    {
        var queues = new SortedSet<string>(
            FindFailedMessages(state).Select(message => WorkQueue.GetQueueName(message.Key)), StringComparer.Ordinal);
        if (queues.Count == 0) yield break;
        var omittedSuffix = queues.Count > MaxNamedQueues ? $" and {queues.Count - MaxNamedQueues} more" : "";
        var pluralSuffix = queues.Count > 1 ? "s" : "";
        var quotedNames = queues.Take(MaxNamedQueues).Select(QuoteName);
        yield return FailedMessagesWarning.Of($"queue{pluralSuffix} {string.Join(", ", quotedNames)}{omittedSuffix}");
    }

    private static IEnumerable<StateEntry> FindFailedMessages(StateEditor state) =>
        state.FindByPrefix(WorkQueue.MessagePrefix).Where(WorkQueue.HasFailed);

    /// <summary>
    /// Quotes a queue name, and replaces control characters and '|', which begins the performance data of Nagios. Any
    /// client can choose a name, and must not be able to forge lines or such data in the status.
    /// </summary>
    private static string QuoteName(string name) =>
        $"'{string.Concat(name.Select(character => char.IsControl(character) || character == '|' ? '?' : character))}'";
}
