using System.Runtime.CompilerServices;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// A publish-subscribe topic (paper 4.8.3). The cluster stores the published events, and clients on all nodes read them
/// in the same order, at once or later. Methods that change the topic fail in the same ways as a change of the
/// <see cref="ClusterState"/>.
/// </summary>
public sealed class Topic : ITopic
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly ClusterState _state;
    private readonly string _name;

    // The topic's generation tells apart the topics that have had this name, because UnlinkAsync gives the name to a
    // new one. If null, the handle refers to whichever topic has the name at the time of each request.
    private readonly ulong? _generation;

    internal Topic(ClusterState state, string name, ulong? generation = null)
    {
        TextLimit.Check(name, Topics.MaxName, "the name of a topic");
        _state = state;
        _name = name;
        _generation = generation;
    }

    /// <summary>
    /// Returns a handle to the topic that has this name now. Like an open file, it keeps referring to that topic after
    /// <see cref="UnlinkAsync"/>.
    /// </summary>
    public async Task<Topic> OpenAsync(CancellationToken cancellation = default)
    {
        if (_generation is not null) return this;
        // Bind returns the current generation.
        var generation = await ExecuteWithRetryAsync(TopicAct.Bind, cursor: "", number: null, cancellation)
            .ConfigureAwait(false);
        return new Topic(_state, _name, generation);
    }

    /// <summary>
    /// Creates the topic if it does not exist. Only administrators may do this; other users can then publish to it.
    /// </summary>
    public Task CreateAsync(CancellationToken cancellation = default) =>
        ExecuteAsync(TopicAct.Create, cursor: "", number: null, cancellation);

    /// <summary>
    /// Gives the name to a new, empty topic, and drops the cursors. Clients that are reading or have opened the old
    /// topic continue to use it among themselves. Only administrators may do this.
    /// </summary>
    public Task UnlinkAsync(CancellationToken cancellation = default) =>
        ExecuteAsync(TopicAct.Unlink, cursor: "", number: null, cancellation);

    /// <summary>Publishes an event exactly once, even if this node ends meanwhile.</summary>
    /// <returns>The event's number, once it is on the disks of a majority.</returns>
    /// <exception cref="RequestRefusedException">There is no such topic, and this user is no administrator.</exception>
    public Task<ulong> PublishAsync(string text, CancellationToken cancellation = default) =>
        PublishAsync(new NewEvent(text), cancellation);

    /// <summary>Publishes an event that has a subject, a priority or a retention.</summary>
    public async Task<ulong> PublishAsync(NewEvent news, CancellationToken cancellation = default)
    {
        TextLimit.Check(news.Text, StateLimits.Value, "the text of an event");
        TextLimit.Check(news.Subject, Topics.MaxName, "a subject");
        TextLimit.Check(news.Publisher, Topics.MaxName, "the name of a publisher");
        var length = news.Bytes?.Length;
        if (length > StateLimits.Bytes)
            throw new RequestRefusedException($"the event has {length} bytes, and may have {StateLimits.Bytes}");
        Payload? bytes = news.Bytes is { } content ? new Payload(content) : null;
        var result = await _state.ChangeAsync(
            (session, timeout) => new PublishEvent(
                _name,
                news.Text,
                news.Subject,
                news.Publisher,
                news.Priority,
                news.Retention,
                Once: "",
                timeout,
                _generation,
                bytes, news.Reference, session),
            cancellation).ConfigureAwait(false);
        // For a published event, the result's Revision field holds the event's number.
        if (result.Outcome == StateOutcome.Done) return result.Revision;
        throw new RequestRefusedException(
            $"there is no topic '{_name}'; an administrator makes it with 'ocf event create'")
        {
            IsForbidden = true,
        };
    }

    /// <summary>Drops an event before its retention is over.</summary>
    public Task ClearAsync(ulong number, CancellationToken cancellation = default) =>
        ExecuteAsync(TopicAct.Clear, cursor: "", number, cancellation);

    /// <summary>Removes a cursor (<see cref="Subscription.Cursor"/>).</summary>
    public Task ForgetAsync(string cursor, CancellationToken cancellation = default) =>
        ExecuteAsync(TopicAct.Forget, cursor, number: null, cancellation);

    /// <summary>
    /// Drops all events and cursors. Current readers continue, and the numbering of events is not reset.
    /// </summary>
    public Task RemoveAsync(CancellationToken cancellation = default) =>
        ExecuteAsync(TopicAct.Remove, cursor: "", number: null, cancellation);

    /// <summary>Reads the events of this topic in order, until the caller stops.</summary>
    /// <param name="after">See <see cref="Subscription.After"/>.</param>
    /// <param name="cancellation">Ends the wait for the next event.</param>
    public IAsyncEnumerable<TopicEvent> ReadAsync(ulong? after = null, CancellationToken cancellation = default) =>
        ReadAsync(new Subscription { After = after }, cancellation);

    /// <summary>
    /// Reads the events with filters or a cursor. The call waits while the node is down or has no quorum.
    /// </summary>
    public async IAsyncEnumerable<TopicEvent> ReadAsync(
        Subscription wanted, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        var (events, acknowledge) = await SubscribeAsync(wanted, cancellation).ConfigureAwait(false);
        await foreach (var next in events.WithCancellation(cancellation).ConfigureAwait(false))
        {
            yield return next;
            await acknowledge(next, cancellation).ConfigureAwait(false);
        }
    }

    async Task<ITopic> ITopic.OpenAsync(CancellationToken cancellation) =>
        await OpenAsync(cancellation).ConfigureAwait(false);

    /// <summary>Starts a subscription. Completes once the reader's starting position is fixed.</summary>
    internal async Task<TopicEventStream> SubscribeAsync(Subscription subscription, CancellationToken cancellation)
    {
        foreach (var subject in subscription.Subjects) TextLimit.Check(subject, Topics.MaxName, "a filter");
        if (subscription.Subjects.Count > ReadEvents.MaxSubjects)
            throw new RequestRefusedException($"a reader has at most {ReadEvents.MaxSubjects} filters");
        if (subscription.OtherTopics.Count > OtherTopics.MaxTopics)
            throw new RequestRefusedException($"a reader has at most {OtherTopics.MaxTopics} other topics");
        var topics = new List<Topic>();
        var positions = new List<TopicPlace>();
        var otherTopics = subscription.OtherTopics.Except([_name]).Select(name => new Topic(_state, name));
        foreach (var topic in otherTopics.Prepend(this))
        {
            var openTopic = await topic.OpenAsync(cancellation).ConfigureAwait(false);
            // Open resolves the cursor, or the requested position, into the event number after which to read.
            var startAfter = await openTopic.ExecuteWithRetryAsync(
                TopicAct.Open, subscription.Cursor, subscription.After, cancellation)
                .ConfigureAwait(false);
            topics.Add(openTopic);
            positions.Add(new TopicPlace(openTopic._name, startAfter, openTopic._generation));
        }

        // A reader that wants only new events starts at the current end of each topic. The loop above read those ends
        // one after another, so an event published meanwhile would be delivered for an earlier topic but not for a
        // later one. Skipping all events up to the current revision gives the topics a common start. Zero skips none.
        var readsOnlyNewEvents = subscription is { After: null, Cursor: "" };
        var startRevision = readsOnlyNewEvents && positions.Count > 1
            ? await _state.GetRevisionAsync(cancellation).ConfigureAwait(false)
            : 0;
        return new TopicEventStream(
            FollowAsync(subscription, [.. positions], startRevision, CancellationToken.None), AdvanceCursorAsync);

        Task AdvanceCursorAsync(TopicEvent processed, CancellationToken stop)
        {
            if (subscription.Cursor == "") return Task.CompletedTask;
            var source = topics.First(topic => topic._name == processed.Topic);
            return source.ExecuteWithRetryAsync(TopicAct.Acknowledge, subscription.Cursor, processed.Number, stop);
        }
    }

    /// <summary>
    /// Yields the events of the subscribed topics, and reconnects when the node restarts. The position in each topic is
    /// advanced in <paramref name="positions"/>. Events up to the revision <paramref name="startRevision"/> are
    /// skipped.
    /// </summary>
    private async IAsyncEnumerable<TopicEvent> FollowAsync(
        Subscription subscription, TopicPlace[] positions, ulong startRevision,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        // For each topic, how many events were dropped unread. The count is reported with the topic's next event.
        var missed = new ulong[positions.Length];
        while (true)
        {
            using var connection = await _state.Link.WaitForNodeAsync(cancellation).ConfigureAwait(false);
            while (await ReadBatchAsync(connection, subscription, positions, cancellation).ConfigureAwait(false)
                is { } response)
            {
                // IsLeaving means that the local node is leaving the cluster. Stop, or reconnect when it is back.
                if (response.IsLeaving && subscription.EndsWithNode) yield break;
                if (response.IsLeaving) break;
                // A batch has the events of one topic. Place is that topic's index in positions.
                var topicIndex = response.Place;
                positions[topicIndex] = positions[topicIndex] with { After = response.Last };
                missed[topicIndex] += response.Lost;
                // An event's Id is the revision that published it.
                foreach (var next in response.Events.Where(each => each.Id > startRevision))
                {
                    var (number, text, subject, priority, publisher, node, unixSeconds, id, reference, bytes) = next;
                    DateTimeOffset? time = unixSeconds == 0 ? null : DateTimeOffset.FromUnixTimeSeconds(unixSeconds);
                    yield return new TopicEvent(
                        number, text, missed[topicIndex], subject, priority, publisher, node, time)
                    {
                        Topic = positions[topicIndex].Topic, Id = id, Reference = reference, Binary = bytes,
                    };
                    missed[topicIndex] = 0;
                }
            }

            await ClientEnvironment.DelayAsync(RetryDelay, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Requests the next batch of events. Returns null if the node has ended.</summary>
    private static async Task<EventsTold?> ReadBatchAsync(
        Connection connection, Subscription subscription, TopicPlace[] positions, CancellationToken cancellation)
    {
        var (name, after, generation) = positions[0];
        var others = positions.Length > 1 ? new OtherTopics(positions[1..]) : null;
        var read = new ReadEvents(name, after, subscription.Subjects, subscription.Priority, generation, others);
        await connection.SendAsync(read, cancellation).ConfigureAwait(false);
        var answer = (await connection.ReadAsync(cancellation).ConfigureAwait(false))?.Answer;
        if (answer is ProgramRefused refused) throw new RequestRefusedException(refused.Why);
        return answer as EventsTold;
    }

    /// <summary>
    /// Repeats <see cref="ExecuteAsync"/> until it has a result. Gives up once the node has been silent, answering no
    /// request of this client at all, for 90% of the client's <c>WaitLimit</c>.
    /// </summary>
    internal async Task<ulong> ExecuteWithRetryAsync(
        TopicAct operation, string cursor, ulong? number, CancellationToken cancellation)
    {
        var node = _state.Link.Node;
        var answerCount = node.AnswerCount;
        var silentSince = ClientEnvironment.Timestamp;
        while (true)
        {
            try
            {
                return await ExecuteAsync(operation, cursor, number, cancellation).ConfigureAwait(false);
            }
            catch (Exception fault) when (fault is NodeUnavailableException or OutcomeUnknownException)
            {
                // Retry, because a reader survives restarts of its node, and its requests are idempotent.
                await ClientEnvironment.DelayAsync(RetryDelay, cancellation).ConfigureAwait(false);
                if (node.AnswerCount != answerCount)
                {
                    // The node has answered some request meanwhile, so it is alive. Measure its silence anew.
                    answerCount = node.AnswerCount;
                    silentSince = ClientEnvironment.Timestamp;
                }
                // A single attempt waits only for the fraction NodeShare (90%) of its timeout. The same fraction of
                // WaitLimit applies here, so this tests whether silence >= NodeShare * WaitLimit.
                else if (ClientEnvironment.ElapsedSince(silentSince) / ChangeSender.NodeShare >= node.WaitLimit)
                {
                    if (fault is NodeUnavailableException unavailable) throw unavailable;
                    throw new NodeUnavailableException(_state.Link.WhyUnanswered);
                }
            }
        }
    }

    /// <summary>Sends one operation on the topic to the cluster.</summary>
    /// <returns>
    /// For <see cref="TopicAct.Bind"/>, the topic's generation. For <see cref="TopicAct.Open"/>, the event number after
    /// which to read.
    /// </returns>
    private async Task<ulong> ExecuteAsync(
        TopicAct operation, string cursor, ulong? number, CancellationToken cancellation)
    {
        TextLimit.Check(cursor, Topics.MaxCursor, "the name of a cursor");
        // A reader's requests need no session, as they are idempotent. A read-only user could not get one.
        var isReading = operation is TopicAct.Open or TopicAct.Bind or TopicAct.Acknowledge;
        var (outcome, resultNumber, _) = await _state.ChangeAsync(
            (session, timeout) =>
                new UseTopic(_name, operation, cursor, number, Once: "", timeout, _generation, session),
            cancellation, isReading ? SessionScope.None : SessionScope.Cluster).ConfigureAwait(false);
        return outcome == StateOutcome.Done
            ? resultNumber
            : throw new RequestRefusedException($"'{_name}' has no event {number}; its last one is {resultNumber}");
    }
}

/// <summary>The events of a subscription, and the call that moves its cursor past an event.</summary>
internal sealed record TopicEventStream(
    IAsyncEnumerable<TopicEvent> Events, Func<TopicEvent, CancellationToken, Task> Acknowledge);
