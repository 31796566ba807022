using System.Globalization;
using System.Text;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// Publishes what a command has changed in the replicated state, within that command. So no change is without its
/// event, whichever node is lost.
/// </summary>
internal static class StateChronicle
{
    /// <summary>So many of the longest lines fit an event.</summary>
    private const int MaxLines = 24;

    public static void Note(StateEditor state, StateAuthor? author)
    {
        var count = state.Changes.Count;
        Invariant.That(count > 0);
        if (author is not null) Audit(state, author);
        foreach (var topic in ClusterTopic.Known)
        {
            if (topic.Follows is not { } prefix || !Concerns(state, prefix, count)) continue;
            if (state.Find(topic.Key)?.Data.Unpack<TopicHead>() is not { IsRemoved: false }) continue;
            if (topic.Name == Topics.Configuration) FollowFile(state, topic.Key, count, author?.At ?? 0);
            else Follow(state, topic.Key, prefix, count);
        }
    }

    private static bool Concerns(StateEditor state, string prefix, int count)
    {
        for (var i = 0; i < count; i++)
            if (state.Changes[i].Key.StartsWith(prefix, StringComparison.Ordinal))
                return true;
        return false;
    }

    /// <summary>Values are left out, because they may be secrets that were removed for good.</summary>
    private static void Audit(StateEditor state, StateAuthor author)
    {
        Invariant.That(state.Caller.Life > 0);
        var (lines, priority) = (new string[state.Changes.Count], Topics.LowestPriority);
        var revision = state.Revision.ToString(CultureInfo.InvariantCulture);
        for (var i = 0; i < lines.Length; i++)
        {
            var change = state.Changes[i];
            lines[i] = $"revision={revision} {LineOf(change)}";
            // No flood of writes by other users pushes out those of administrators.
            if (ClusterEntry.IsMeant(change.Key)) priority = 0;
        }

        Publish(state, Topics.KeyOf(Topics.Audit), lines, new EventHeader("state", author.User, priority, author.At));
    }

    private static void Follow(StateEditor state, string key, string prefix, int count)
    {
        Invariant.That(!key.StartsWith(prefix, StringComparison.Ordinal));
        // Of the entries of single clients only the coming and going tells a reader anything.
        var lines =
            from change in state.Changes.Take(count)
            where change.Key.StartsWith(prefix, StringComparison.Ordinal)
            where change.Before is null || change.After is not { Value: "", Holder: not null, IsExclusive: false }
            select LineOf(change) + (change.After is { } after ? $" value={ClusterTopic.Quote(after.Value)}" : "");
        Publish(state, key, [.. lines], new EventHeader("state", "", 0, 0));
    }

    /// <summary>The file is left out, as it can have passwords. Number zero is the file before any change.</summary>
    private static void FollowFile(StateEditor state, string key, int count, long date)
    {
        Invariant.That(count <= state.Changes.Count);
        var lines =
            from change in state.Changes.Take(count)
            let number = ConfigurationChanges.NumberOf(change.Key)
            where number > 0 && change.Before is null
            select $"change={number}";
        Publish(state, key, [.. lines], new EventHeader("change", "", 0, date));
    }

    private static string LineOf(StateChange change) =>
        $"change={(change.After is null ? "removed" : "set")} key={ClusterTopic.Quote(change.Key)}";

    private static void Publish(StateEditor state, string key, string[] lines, EventHeader header)
    {
        for (var first = 0; first < lines.Length; first += MaxLines)
        {
            var text = string.Join('\n', lines, first, Math.Min(MaxLines, lines.Length - first));
            // A snapshot would cut a longer text, and its receiver would have another state.
            Invariant.That(Encoding.UTF8.GetByteCount(text) <= StateLimits.Value);
            new TopicLog(state, key).Publish(text, header, isChronicle: true);
        }
    }
}
