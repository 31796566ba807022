using System.Globalization;
using System.Text.RegularExpressions;
using Ocf.Events;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the invariant S9 (event-order) for the cluster's built-in topics. All readers must receive the same event for
/// each number, each line must match its topic's schema, and each view must be published once and in order.
/// <para>
/// The topic <c>Lives</c> publishes the list of the members' incarnations. It must never publish the same list twice in
/// a row, and its last list must match some node's current view.
/// </para>
/// </summary>
internal sealed class ClusterTopicChecker(ITruth truth)
{
    // By topic: the regular expression that each line of an event must match in full.
    private static readonly Dictionary<string, Regex> Schemas =
        ClusterTopic.All.ToDictionary(topic => topic.Name, topic => new Regex($"^(?:{topic.Schema})$"));

    // The first delivery of each event to any reader, with which later deliveries are compared.
    private readonly Dictionary<(string Topic, ulong Number), EventTold> _events = [];

    public static bool IsClusterTopic(string topic) => Schemas.ContainsKey(topic);

    public bool HasEvent(string topic, ulong number) => _events.ContainsKey((topic, number));

    /// <summary>
    /// Returns whether a reader of the topic <c>Lives</c> must receive another event. It must if the last event that it
    /// has read is unknown to this checker, or matches no node's current view.
    /// </summary>
    public bool IsIncarnationEventDue(ReadEvents read)
    {
        if (read.Topic != Topics.Lives) return false;
        if (!_events.TryGetValue((read.Topic, read.After), out var last)) return true;

        // The event lists the members as NAME:INCARNATION, separated by commas.
        var published = Schemas[Topics.Lives].Match(last.Text).Groups["lives"].Value.Split(',').ToHashSet();
        foreach (var node in truth.Nodes)
        {
            if (truth.ViewOf(node) is not { } view) continue;
            var members = view.Members.Select(each => $"{truth.Cluster.NameOf(each.Node)}:{each.Incarnation}");
            if (published.SetEquals(members)) return false;
        }

        return true;
    }

    /// <summary>Checks the answer to one read.</summary>
    /// <returns>The violation, as text that continues a sentence about the reader; null if there is none.</returns>
    public string? FindViolation(ReadEvents read, EventsTold response)
    {
        // The reader has asked for the events after number read.After, and the response covers those up to its Last.
        var previousNumber = read.After;
        foreach (var next in response.Events)
        {
            if (next.Number <= previousNumber)
                return $"is told event {next.Number} of '{read.Topic}' again or out of order";
            previousNumber = next.Number;
            if (FindViolation(read.Topic, next) is { } violation) return violation;
        }

        // Each number in the range that the answer covers must be either delivered or reported as lost.
        var coveredCount = response.Last - read.After;
        var accountedCount = response.Lost + (ulong)response.Events.Count;
        return coveredCount > accountedCount
            ? $"misses an event of '{read.Topic}' after number {read.After}"
            : null;
    }

    /// <summary>
    /// Whether two reports of an event are equal. One may lack the name of a publisher that has been removed.
    /// </summary>
    private bool AreSame(EventTold first, EventTold other)
    {
        if (first == other) return true;
        var differOnlyInMissingPublisher = first with { Node = "" } == other || other with { Node = "" } == first;
        if (!differOnlyInMissingPublisher) return false;

        // One of the two names is empty, so joining them gives the other.
        var publisher = first.Node + other.Node;
        return RemovedPublisherExemption.Excuses(truth, publisher);
    }

    /// <summary>Compares an event with earlier reports of it or, if new, with its schema and predecessor.</summary>
    private string? FindViolation(string topic, EventTold published)
    {
        var isNew = _events.TryAdd((topic, published.Number), published);
        if (!isNew)
            return AreSame(_events[(topic, published.Number)], published)
                ? null
                : $"is told another event {published.Number} of '{topic}' than others are";
        if (published.Text.Split('\n').FirstOrDefault(line => !Schemas[topic].IsMatch(line)) is { } line)
            return $"is told '{line}', which has not the schema of '{topic}'";
        if (!_events.TryGetValue((topic, published.Number - 1), out var previous)) return null;
        var isStale = IsStaleSuccessor(topic, published, previous);
        return isStale ? $"is told '{published.Text}' after '{previous.Text}'" : null;
    }

    /// <summary>
    /// Whether an event should not have followed the previous one. A membership event must have a later view, and an
    /// event of the topic <c>Lives</c> a different set of incarnations.
    /// </summary>
    private static bool IsStaleSuccessor(string topic, EventTold published, EventTold previous)
    {
        if (topic == Topics.Membership) return ParseViewId(published).CompareTo(ParseViewId(previous)) <= 0;
        if (topic != Topics.Lives) return false;

        // Compare the texts as sets of their fields, so that the order of the members does not matter.
        return published.Text.Split('=', ',').ToHashSet().SetEquals(previous.Text.Split('=', ','));
    }

    /// <summary>Parses the view id of a membership event, which has the form EPOCH.FOUNDER.</summary>
    private static (ulong Epoch, int Founder) ParseViewId(EventTold published)
    {
        var parts = Schemas[Topics.Membership].Match(published.Text).Groups["view"].Value.Split('.');
        return (ulong.Parse(parts[0], CultureInfo.InvariantCulture), int.Parse(parts[1], CultureInfo.InvariantCulture));
    }
}
