using System.Globalization;
using Ocf.Kernel;
using Worker = Ocf.Groups.Session<Ocf.Groups.WorkerEntry>;

namespace Ocf.Groups;

/// <summary>
/// The state machine of one work queue. The oldest message of the highest priority goes to the worker that has waited
/// longest, and stays in the queue until a worker has finished it. A message that comes back unfinished keeps its place
/// for as long as its <see cref="QueueOrder"/> allows. It is set aside as failed only if it has its own limit of
/// attempts; otherwise it is retried with backoff.
/// </summary>
internal sealed class WorkQueue(StateEditor state, string key) : Gathering<QueueHead, WorkerEntry>(state, key)
{
    /// <summary>The key prefix of queues and their workers.</summary>
    public const string Prefix = "queues/";

    /// <summary>The key prefix of messages. It differs, so that messages do not count as sessions.</summary>
    public const string MessagePrefix = "queued/";

    /// <summary>The most messages in one queue.</summary>
    public const int MaxLength = 10_000;

    /// <summary>
    /// A message's key has a section and a number, so key order is delivery order. Messages that can be handed out are
    /// in the active sections, which are named after the priorities. These two sections hold the other messages, and
    /// sort after every priority.
    /// </summary>
    private const string SetAside = "failed", Paused = "paused";

    /// <summary>The section of the lowest priority. A message that loses its place goes to the end of it.</summary>
    private static readonly string Back = $"{PutInQueue.LowestPriority}";

    private readonly string _messages = StateTopic.PrefixOf(MessagePrefix + key[Prefix.Length..]);

    protected override string Value => Head.Length == 0 ? "" : Head.Length.ToString(CultureInfo.InvariantCulture);

    /// <summary>The name of the queue in a key that begins with <see cref="MessagePrefix"/>.</summary>
    public static string NameIn(string key) => key[MessagePrefix.Length..].Split(StateTopic.Separator)[0];

    /// <summary>
    /// Whether a message has failed. Most messages of a long queue were never given to a worker, and need not be
    /// unpacked.
    /// </summary>
    public static bool HasFailed(StateEntry message) => message.Changed != message.Created
        && (PlaceOf(message).StartsWith(SetAside) || message.Data.Unpack<QueuedEntry>().IsFailing);

    public StateResult Put(string text, QueuedEntry entry)
    {
        Invariant.That(entry is { Priority: >= 0 and <= PutInQueue.LowestPriority, Attempts: 0 });
        // Half of the state's space is left for the cluster itself, and half of the session entries for queues that
        // have only workers.
        var isFull = Head.Length == MaxLength || State.Room < StateLimits.Total / 2
            || (Head.Length == 0 && State.Below(Prefix).Count() >= SessionLimits.Entries / 2);
        if (isFull) return new StateResult(StateOutcome.Full, Revision: 0);
        var place = _messages + entry.Priority.ToString(CultureInfo.InvariantCulture);
        State.Put(StateTopic.KeyOf(place, State.Revision), text, entry.Pack());
        Head = new QueueHead(Head.Length + 1);
        Save();
        return new StateResult(StateOutcome.Done, State.Revision);
    }

    /// <summary>
    /// Removes or retries a message. A worker that holds the message is not interrupted, and may still finish it.
    /// </summary>
    public StateResult Edit(QueueEdit edit)
    {
        var message = State.Below(_messages).FirstOrDefault(IsMeant);
        if (message is null) return new StateResult(StateOutcome.Conflict, State.Revision);
        if (edit.Retries) Retry(message);
        else Drop(message.Key);
        Save();
        return new StateResult(StateOutcome.Done, State.Revision);

        // A message's number is the revision that created it. Only a failed message can be retried.
        bool IsMeant(StateEntry each) => each.Created == edit.Number && (!edit.Retries || HasFailed(each));
    }

    /// <summary>
    /// Ends a message's pause. Unless it has kept its place, the message goes to the back, so that failing messages
    /// cannot starve others.
    /// </summary>
    /// <param name="pausedAt">The revision at which that pause began.</param>
    public StateResult Resume(string messageKey, ulong pausedAt)
    {
        if (State.Find(messageKey) is not { } message || message.Changed != pausedAt
            || message.Data.Unpack<QueuedEntry>() is not { IsPaused: true } entry)
            return new StateResult(StateOutcome.Conflict, State.Revision);
        if (IsInLine(message)) Update(message, entry with { IsPaused = false });
        else Move(message, Back, entry with { IsPaused = false });
        Save();
        return new StateResult(StateOutcome.Done, State.Revision);
    }

    /// <summary>Returns one page of the messages whose numbers are greater than <paramref name="after"/>.</summary>
    public QueueListed List(ulong after)
    {
        var listed = new List<ListedMessage>();
        var bytes = 0;
        var later = State.Below(_messages).Where(each => each.Created > after);
        foreach (var message in later.OrderBy(each => each.Created))
        {
            if (bytes >= StateLimits.Value) return new QueueListed(listed, IsMore: true);
            bytes += message.CountBytes();
            var (priority, attempts) = message.Data.Unpack<QueuedEntry>();
            var node = WorkerOf(message) is { } worker ? State.NameOf(worker.Call.Node) : "";
            listed.Add(new ListedMessage(message.Created, message.Value, priority, attempts, HasFailed(message), node));
        }

        return new QueueListed(listed, IsMore: false);
    }

    protected override void OnJoin(Payload data)
    {
        var worker = Add(new WorkerEntry());
        Send(worker.Call, new QueueTold(Head.Length));
    }

    protected override void OnAct(Worker member, Payload data)
    {
        // Wish is the worker's request for a message, which either waits or has received the current one.
        Invariant.That(member.Data.Wish is not null || member.Data.Message == "");
        if (data.Unpack<WorkerAct>().Finished is { } token) Finish(member, token);
        else if (IsIdle(member)) Refuse(RefusalReason.Busy, "the worker waits for a message already");
        else Requeue(member, new WorkerEntry(State.Caller, State.Revision));
    }

    protected override void OnCancel(Worker member, ulong request)
    {
        if (member.Data.Wish?.Number != request) return;
        // A message that was given meanwhile keeps its place and its attempts, because the client has not seen it.
        if (CountedFor(member) is { } message)
        {
            var entry = message.Data.Unpack<QueuedEntry>();
            Update(message, State.Level < FeatureLevel.UnseenMessages
                ? entry with { Uncounted = entry.Uncounted + 1 }
                : entry with { Attempts = entry.Attempts - 1 });
        }
        member.Data = new WorkerEntry();
    }

    protected override void OnGone(IReadOnlyList<Worker> gone, bool hasDied)
    {
        foreach (var worker in gone) Requeue(worker, new WorkerEntry());
    }

    /// <summary>Removes closed sessions, and assigns messages to the workers that have waited longest.</summary>
    protected override void Settle()
    {
        foreach (var gone in Members.FindAll(member => !member.IsOpen)) Remove(gone);
        var idle = Members.Where(IsIdle).OrderBy(each => each.Data.Since);
        foreach (var (worker, message) in idle.Zip(Available()).ToArray()) Give(worker, message);
        Invariant.That(Members.Count(each => MessageOf(each) is not null) <= Head.Length);
        Invariant.That((Head.Length > 0) == State.Below(_messages).Any());
    }

    private static bool IsIdle(Worker worker) => worker.Data is { Wish: not null, Message: "" };

    /// <summary>Returns the end of a message's key, which begins with the name of its section.</summary>
    private static ReadOnlySpan<char> PlaceOf(StateEntry message) =>
        message.Key.AsSpan(message.Key.IndexOf(StateTopic.Separator) + 1);

    private static bool IsInLine(StateEntry message) => char.IsAsciiDigit(PlaceOf(message)[0]);

    /// <summary>Returns the assignable messages in order. None may pass a message with strict order.</summary>
    private IEnumerable<StateEntry> Available()
    {
        foreach (var message in State.Below(_messages).TakeWhile(IsInLine))
        {
            var entry = message.Data.Unpack<QueuedEntry>();
            if (!entry.IsPaused && WorkerOf(message) is null) yield return message;
            if (entry.Order == QueueOrder.Strict) yield break;
        }
    }

    private Worker? WorkerOf(StateEntry message) => Members.Find(each => each.Data.Message == message.Key);

    /// <summary>
    /// Returns the message that a worker holds, if any. The empty key of an idle worker is not looked up, because a
    /// faulty peer may have put an entry under it.
    /// </summary>
    private StateEntry? MessageOf(Worker worker) => worker.Data.Message == "" ? null : State.Find(worker.Data.Message);

    /// <summary>Returns the message that a worker holds, if the protocol level limits attempts; else null.</summary>
    private StateEntry? CountedFor(Worker worker) =>
        State.Level < FeatureLevel.FailedMessages ? null : MessageOf(worker);

    /// <summary>
    /// Returns a worker's unfinished message to the queue. If the worker's node was lost, the message keeps its place,
    /// because that is seldom its fault. The attempt still counts, or a message that brings nodes down would be retried
    /// forever.
    /// </summary>
    private void Requeue(Worker worker, WorkerEntry next)
    {
        var message = CountedFor(worker);
        var isNodeLost = State.Caller == default;
        worker.Data = next;
        if (message is null) return;
        var entry = message.Data.Unpack<QueuedEntry>();
        var hasRetries = State.Level >= FeatureLevel.QueueRetries;
        if (entry.IsExhausted && hasRetries && entry.Limit == 0) Pause(message, entry);
        else if (entry.IsExhausted) Move(message, SetAside, entry);
        else if (!isNodeLost && !(hasRetries && entry.KeepsPlace)) Move(message, Back, entry);
    }

    private void Pause(StateEntry message, QueuedEntry entry)
    {
        var paused = entry with { IsFailing = true, IsPaused = true };
        if (entry.KeepsPlace) Update(message, paused);
        else Move(message, Paused, paused);
    }

    /// <summary>Resets a message's count of attempts. An attempt in progress counts as the first new one.</summary>
    private void Retry(StateEntry message)
    {
        var entry = message.Data.Unpack<QueuedEntry>();
        var ended = WorkerOf(message) is null ? entry.Attempts : entry.Attempts - 1;
        entry = entry with { Uncounted = ended, IsFailing = false, IsPaused = false };
        if (IsInLine(message)) Update(message, entry);
        else Move(message, $"{entry.Priority}", entry);
    }

    private void Update(StateEntry message, QueuedEntry entry) => State.Put(message.Key, message.Value, entry.Pack());

    /// <summary>
    /// Moves a message to another section. A key in an active section is numbered by the current revision, so one
    /// command can move several messages out of the active sections but only one into them.
    /// </summary>
    private void Move(StateEntry message, string place, QueuedEntry entry)
    {
        var number = place is SetAside or Paused ? message.Created : State.Revision;
        State.Move(message, StateTopic.KeyOf(_messages + place, number), entry.Pack());
    }

    private void Drop(string message)
    {
        State.Remove(message);
        Head = new QueueHead(Head.Length - 1);
    }

    private void Give(Worker worker, StateEntry message)
    {
        Invariant.That(worker.IsOpen && worker.Data.Wish is not null);
        var entry = message.Data.Unpack<QueuedEntry>();
        Update(message, entry with { Attempts = entry.Attempts + 1 });
        var queuedMessage = new QueuedMessage(
            message.Created, message.Value, entry.Priority, entry.Attempts + 1, State.Revision);
        Send(worker.Data.Wish.Value, queuedMessage, isLast: true);
        worker.Data = worker.Data with { Since = State.Revision, Message = message.Key };
    }

    private void Finish(Worker worker, ulong token)
    {
        if (worker.Data.Message == "" || worker.Data.Since != token)
        {
            Refuse(RefusalReason.NotAsked, "the worker has finished that message already, or has given it back");
            return;
        }

        if (MessageOf(worker) is not null) Drop(worker.Data.Message);
        worker.Data = new WorkerEntry();
        Send(State.Caller, new QueueTold(Head.Length), isLast: true);
    }
}
