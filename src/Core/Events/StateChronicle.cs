using System.Text;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// Publishes events for a command's changes to the replicated state, as part of that same command. So every change has
/// its event, whichever node fails.
/// </summary>
internal static class StateChronicle
{
    private const string Subject = "state";

    private const int MaxLines = AuditRecord.MaxKeys;

    private static readonly string AuditKey = Topics.KeyOf(Topics.Audit);

    /// <summary>
    /// Audits the changes of the current command if it has an author, and publishes them to each open topic that
    /// follows one of the changed keys.
    /// </summary>
    public static void Note(StateEditor state, StateAuthor? author)
    {
        // Publishing adds changes of its own, so count those of the command first.
        var count = state.Changes.Count;
        Invariant.That(count > 0);
        if (author is not null && state.Level >= FeatureLevel.AuditRecords) Audit(state, author);
        else if (author is not null) AuditAsText(state, author);
        foreach (var topic in ClusterTopic.Known)
        {
            if (topic.Follows is not { } prefix || !Concerns(state, prefix, count)) continue;
            if (state.Find(topic.Key)?.Data.Unpack<TopicHead>() is not { IsRemoved: false }) continue;
            if (topic.Name == Topics.Configuration) FollowFile(state, topic.Key, count, author?.At ?? 0);
            else Follow(state, topic.Key, prefix, count);
        }
    }

    /// <summary>Creates the header of an audit event. Changes to the cluster's own keys are evicted last.</summary>
    public static EventHeader HeaderOf(StateAuthor author, bool isAdministrative) =>
        new(Subject, author.User, isAdministrative ? 0 : Topics.LowestPriority, author.At);

    /// <summary>Whether one of the first <paramref name="count"/> changes has a key with the prefix.</summary>
    private static bool Concerns(StateEditor state, string prefix, int count)
    {
        for (var i = 0; i < count; i++)
            if (state.Changes[i].Key.StartsWith(prefix, StringComparison.Ordinal))
                return true;
        return false;
    }

    /// <summary>Adds audit records for the changed keys, except for writes that only record progress.</summary>
    private static void Audit(StateEditor state, StateAuthor author)
    {
        Invariant.That(state.Caller.Life > 0);
        var keys = new List<AuditedKey>(state.Changes.Count);
        var isAdministrative = false;
        for (var i = 0; i < state.Changes.Count; i++)
        {
            var (key, _, after, _) = state.Changes[i];
            if (after is not null && ClusterEntry.IsProgress(key)) continue;
            keys.Add(new AuditedKey(key, IsRemoved: after is null));
            // IsMeant tells whether the key is one of the cluster's own.
            isAdministrative |= ClusterEntry.IsMeant(key);
        }

        for (var first = 0; first < keys.Count; first += MaxLines)
        {
            var number = TopicLog.LastOf(state, AuditKey) + 1;
            var batch = keys.Count <= MaxLines ? keys : keys[first..Math.Min(keys.Count, first + MaxLines)];
            state.Audit(new AuditRecord(number, state.Revision, state.Caller.Node, author, isAdministrative, batch));
        }
    }

    /// <summary>
    /// Audits a change below <see cref="FeatureLevel.AuditRecords"/>, where the audit topic stores it as an ordinary
    /// event.
    /// </summary>
    private static void AuditAsText(StateEditor state, StateAuthor author)
    {
        Invariant.That(state.Caller.Life > 0);
        string[] lines =
            [.. state.Changes.Select(each => new AuditedKey(each.Key, each.After is null).LineAt(state.Revision))];
        var isAdministrative = state.Changes.Any(each => ClusterEntry.IsMeant(each.Key));
        Publish(state, AuditKey, lines, HeaderOf(author, isAdministrative));
    }

    /// <summary>Publishes a line for each of the first <paramref name="count"/> changes under the prefix.</summary>
    private static void Follow(StateEditor state, string key, string prefix, int count)
    {
        Invariant.That(!key.StartsWith(prefix, StringComparison.Ordinal));
        // An entry that is empty and held by a client without being exclusive only marks that client's presence. Only
        // its creation and removal are of interest to a reader.
        var lines =
            from change in state.Changes.Take(count)
            where change.Key.StartsWith(prefix, StringComparison.Ordinal)
            where change.Before is null || change.After is not { Value: "", Holder: not null, IsExclusive: false }
            select new AuditedKey(change.Key, change.After is null).Line
                + (change.After is { } after ? $" value={StateTopic.Quote(after.Value)}" : "");
        Publish(state, key, [.. lines], new EventHeader(Subject, Publisher: "", Priority: 0, At: 0));
    }

    /// <summary>
    /// Publishes the numbers of new revisions, but not the file, which can contain passwords. Revision zero is the file
    /// before any change, and is skipped.
    /// </summary>
    private static void FollowFile(StateEditor state, string key, int count, long date)
    {
        Invariant.That(count <= state.Changes.Count);
        var lines =
            from change in state.Changes.Take(count)
            let number = ConfigurationChanges.NumberOf(change.Key)
            where number > 0 && change.Before is null
            select $"change={number}";
        Publish(state, key, [.. lines], new EventHeader("change", Publisher: "", Priority: 0, date));
    }

    private static void Publish(StateEditor state, string key, string[] lines, EventHeader header)
    {
        for (var first = 0; first < lines.Length; first += MaxLines)
        {
            var text = string.Join('\n', lines, first, Math.Min(MaxLines, lines.Length - first));
            // A snapshot would truncate a longer text, and its receiver would end up with a different state.
            Invariant.That(Encoding.UTF8.GetByteCount(text) <= StateLimits.Value);
            new TopicLog(state, key).Publish(text, header, isChronicle: true);
        }
    }
}
