using System.Text;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// Publishes events for a command's changes to the replicated state, as part of that same command. So every change has
/// its event, whichever node fails.
/// </summary>
/// <remarks>
/// There are two kinds of event. The audit topic records who changed which keys, if the command has an author. And some
/// of the cluster's own topics "follow" a key prefix: while such a topic exists ("is open"), it gets a line for each
/// change under that prefix.
/// </remarks>
internal static class StateChangePublisher
{
    private const string Subject = "state";

    private const int MaxLinesPerEvent = AuditRecord.MaxKeys;

    private static readonly string AuditKey = Topics.KeyOf(Topics.Audit);

    /// <summary>
    /// Audits the changes of the current command if it has an author, and publishes them to each open topic that
    /// follows one of the changed keys.
    /// </summary>
    public static void PublishChanges(StateEditor state, StateAuthor? author)
    {
        // Publishing adds changes of its own, so count those of the command first.
        var changeCount = state.Changes.Count;
        Invariant.That(changeCount > 0);
        if (author is not null)
        {
            if (state.Level >= FeatureLevel.AuditRecords) AddAuditRecords(state, author);
            else AuditAsText(state, author);
        }

        foreach (var topic in ClusterTopic.BuiltInTopics)
        {
            if (topic.Follows is not { } prefix || !HasChangeUnder(state, prefix, changeCount)) continue;
            var isOpen = state.Find(topic.Key)?.Data.Unpack<TopicHead>() is { IsRemoved: false };
            if (!isOpen) continue;

            if (topic.Name == Topics.Configuration)
                PublishFileRevisions(state, topic.Key, changeCount, date: author?.At ?? 0);
            else
                PublishEntryChanges(state, topic.Key, prefix, changeCount);
        }
    }

    /// <summary>
    /// Creates the header of an audit event. A full topic drops its lowest priority first, so an administrative change,
    /// which is one to the cluster's own keys, gets the highest priority (zero).
    /// </summary>
    public static EventHeader CreateAuditHeader(StateAuthor author, bool isAdministrative) =>
        new(Subject, author.User, isAdministrative ? 0 : Topics.LowestPriority, author.At);

    /// <summary>Whether one of the first <paramref name="changeCount"/> changes has a key with the prefix.</summary>
    private static bool HasChangeUnder(StateEditor state, string prefix, int changeCount)
    {
        for (var i = 0; i < changeCount; i++)
            if (state.Changes[i].Key.StartsWith(prefix, StringComparison.Ordinal))
                return true;
        return false;
    }

    /// <summary>Adds audit records for the changed keys, except for writes that only record progress.</summary>
    private static void AddAuditRecords(StateEditor state, StateAuthor author)
    {
        // A command with an author comes from a client, so the incarnation (Life) of the calling node is known.
        Invariant.That(state.Caller.Life > 0);
        var keys = new List<AuditedKey>(state.Changes.Count);
        var isAdministrative = false;
        for (var i = 0; i < state.Changes.Count; i++)
        {
            // "after" is the entry after the change, or null if the change removed it.
            var (key, _, after, _) = state.Changes[i];
            if (after is not null && ClusterEntry.IsProgressKey(key)) continue;
            keys.Add(new AuditedKey(key, IsRemoved: after is null));
            var isClusterOwnKey = ClusterEntry.IsMeant(key);
            isAdministrative |= isClusterOwnKey;
        }

        for (var first = 0; first < keys.Count; first += MaxLinesPerEvent)
        {
            var number = TopicLog.GetLastNumber(state, AuditKey) + 1;
            var batch =
                keys.Count <= MaxLinesPerEvent ? keys : keys[first..Math.Min(keys.Count, first + MaxLinesPerEvent)];
            state.AddAuditRecord(
                new AuditRecord(number, state.Revision, state.Caller.Node, author, isAdministrative, batch));
        }
    }

    /// <summary>
    /// Audits the changes as an ordinary text event of the audit topic. This is used while the protocol level is below
    /// <see cref="FeatureLevel.AuditRecords"/>.
    /// </summary>
    private static void AuditAsText(StateEditor state, StateAuthor author)
    {
        Invariant.That(state.Caller.Life > 0);
        string[] lines =
            [.. state.Changes
                .Select(change => new AuditedKey(change.Key, change.After is null).FormatLine(state.Revision))];
        var isAdministrative = state.Changes.Any(change => ClusterEntry.IsMeant(change.Key));
        PublishLines(state, AuditKey, lines, CreateAuditHeader(author, isAdministrative));
    }

    /// <summary>
    /// Publishes a line for each of the first <paramref name="changeCount"/> changes under the prefix.
    /// </summary>
    private static void PublishEntryChanges(StateEditor state, string topicKey, string prefix, int changeCount)
    {
        Invariant.That(!topicKey.StartsWith(prefix, StringComparison.Ordinal));
        var lines = new List<string>();
        foreach (var change in state.Changes.Take(changeCount))
        {
            if (!change.Key.StartsWith(prefix, StringComparison.Ordinal)) continue;
            // An entry that is empty and held by a client without being exclusive only marks that client's presence.
            // Only its creation and removal are of interest to a reader.
            var isPresenceMarker = change.After is { Value: "", Holder: not null, IsExclusive: false };
            var existedBefore = change.Before is not null;
            if (isPresenceMarker && existedBefore) continue;
            var changeAndKeyFields = new AuditedKey(change.Key, IsRemoved: change.After is null).Line;
            var valueText = change.After is { } after ? $" value={StateTopic.Quote(after.Value)}" : "";
            lines.Add(changeAndKeyFields + valueText);
        }
        PublishLines(state, topicKey, [.. lines], new EventHeader(Subject, Publisher: "", Priority: 0, At: 0));
    }

    /// <summary>
    /// Publishes the number of each new revision of the cluster file. The file itself is not published, because it can
    /// contain passwords. Revision zero is the file before any change, and is skipped.
    /// </summary>
    private static void PublishFileRevisions(StateEditor state, string topicKey, int changeCount, long date)
    {
        Invariant.That(changeCount <= state.Changes.Count);
        var lines =
            from change in state.Changes.Take(changeCount)
            let number = ConfigurationChanges.NumberOf(change.Key)
            where number > 0 && change.Before is null
            select $"change={number}";
        PublishLines(state, topicKey, [.. lines], new EventHeader("change", Publisher: "", Priority: 0, date));
    }

    private static void PublishLines(StateEditor state, string topicKey, string[] lines, EventHeader header)
    {
        for (var first = 0; first < lines.Length; first += MaxLinesPerEvent)
        {
            var text = string.Join('\n', lines, first, Math.Min(MaxLinesPerEvent, lines.Length - first));
            // A snapshot would truncate a longer text, and its receiver would end up with a different state.
            Invariant.That(Encoding.UTF8.GetByteCount(text) <= StateLimits.Value);
            new TopicLog(state, topicKey).Publish(text, header, isChangeRecord: true);
        }
    }
}
