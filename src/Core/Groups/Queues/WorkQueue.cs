using System.Globalization;
using Ocf.Kernel;
using Worker = Ocf.Groups.Session<Ocf.Groups.WorkerEntry>;

namespace Ocf.Groups;

/// <summary>
/// The state machine of one work queue. The oldest message of the highest priority goes to the worker that has waited
/// longest, and stays in the queue until a worker has finished it.
/// <para>
/// A message that comes back unfinished either keeps its place or goes to the back, as its <see cref="QueueOrder"/>
/// says. When a message reaches its own limit of attempts, it is set aside as failed. A message without such a limit
/// is retried for ever, but after ten attempts with a pause before each.
/// </para>
/// </summary>
/// <remarks>
/// <c>Members</c> are the sessions of the workers. The <c>WorkerEntry</c> of a session is in one of three states:
/// <list type="bullet">
/// <item>Idle: <c>Wish</c>, the worker's request for a message, is null.</item>
/// <item>Waiting: <c>Wish</c> is set, and <c>Since</c> is the revision at which the wait began.</item>
/// <item>
/// Holding: <c>Message</c> is the key of the assigned message, and <c>Since</c> is the revision of the assignment. The
/// worker presents that revision as a token when it finishes the message.
/// </item>
/// </list>
/// </remarks>
internal sealed class WorkQueue(StateEditor state, string key) : SessionStateMachine<QueueHead, WorkerEntry>(state, key)
{
    /// <summary>The key prefix of queues and their workers.</summary>
    public const string Prefix = "queues/";

    /// <summary>The key prefix of messages. It differs, so that messages do not count as sessions.</summary>
    public const string MessagePrefix = "queued/";

    /// <summary>The most messages in one queue.</summary>
    public const int MaxLength = 10_000;

    /// <summary>
    /// A message's key has the form <c>queued/QUEUE#</c>, then a section, then a number, so that key order is delivery
    /// order. Messages that can be handed out are in the "active" sections, which are named after the priorities, "0"
    /// to "3". The sections "failed" and "paused" hold the other messages, and sort after the active ones.
    /// </summary>
    private const string FailedSection = "failed", PausedSection = "paused";

    /// <summary>The section of the lowest priority. A message that loses its place goes to the end of it.</summary>
    private static readonly string LastActiveSection = $"{PutInQueue.LowestPriority}";

    private readonly string _messageKeyPrefix = StateTopic.PrefixOf(MessagePrefix + key[Prefix.Length..]);

    /// <summary>
    /// The text of the queue's own entry in the replicated state: its length, or empty for zero. An entry with a text
    /// is kept even when the queue has no workers.
    /// </summary>
    protected override string EntryText => Head.Length == 0 ? "" : Head.Length.ToString(CultureInfo.InvariantCulture);

    /// <summary>The name of the queue in a key that begins with <see cref="MessagePrefix"/>.</summary>
    public static string GetQueueName(string key) => key[MessagePrefix.Length..].Split(StateTopic.Separator)[0];

    /// <summary>
    /// Whether a message is set aside as failed, or keeps failing and is retried with pauses. The first test only saves
    /// unpacking most messages of a long queue: one that is unchanged since its creation was never given to a worker.
    /// </summary>
    public static bool HasFailed(StateEntry message) => message.Changed != message.Created
        && (GetSectionAndNumber(message).StartsWith(FailedSection) || message.Data.Unpack<QueuedEntry>().IsFailing);

    public StateResult Put(string text, QueuedEntry entry)
    {
        Invariant.That(entry is { Priority: >= 0 and <= PutInQueue.LowestPriority, Attempts: 0 });
        if (IsFull()) return new StateResult(StateOutcome.Full, Revision: 0);
        var section = _messageKeyPrefix + entry.Priority.ToString(CultureInfo.InvariantCulture);
        State.Put(StateTopic.KeyOf(section, State.Revision), text, entry.Pack());
        Head = new QueueHead(Head.Length + 1);
        Save();
        return new StateResult(StateOutcome.Done, State.Revision);
    }

    /// <summary>Whether a new message must be refused for lack of room.</summary>
    private bool IsFull()
    {
        if (Head.Length == MaxLength) return true;

        // Leave half of the replicated state's space to the cluster itself.
        if (State.FreeBytes < StateLimits.Total / 2) return true;

        // The number of entries under Prefix is limited. With its first message, the queue's entry starts to stay even
        // without workers. Refuse that once half of the entries are in use, so that workers can still join.
        var isFirstMessage = Head.Length == 0;
        return isFirstMessage && State.FindByPrefix(Prefix).Count() >= SessionLimits.Entries / 2;
    }

    /// <summary>
    /// Removes or retries a message. A worker that holds the message is not interrupted, and may still finish it.
    /// </summary>
    public StateResult Edit(QueueEdit edit)
    {
        var message = State.FindByPrefix(_messageKeyPrefix).FirstOrDefault(IsTarget);
        if (message is null) return new StateResult(StateOutcome.Conflict, State.Revision);
        if (edit.Retries) Retry(message);
        else RemoveMessage(message.Key);
        Save();
        return new StateResult(StateOutcome.Done, State.Revision);

        // A message's number is the revision that created it. Only a failed message can be retried.
        bool IsTarget(StateEntry each) => each.Created == edit.Number && (!edit.Retries || HasFailed(each));
    }

    /// <summary>
    /// Ends a message's pause. Unless it has kept its place, the message goes to the back, so that failing messages
    /// cannot starve others.
    /// </summary>
    /// <param name="pausedAt">The revision at which that pause began.</param>
    public StateResult Resume(string messageKey, ulong pausedAt)
    {
        // Refuse if the message is gone, has changed since that pause began, or is not paused.
        if (State.Find(messageKey) is not { } message || message.Changed != pausedAt
            || message.Data.Unpack<QueuedEntry>() is not { IsPaused: true } entry)
            return new StateResult(StateOutcome.Conflict, State.Revision);
        if (IsInActiveSection(message)) UpdateMessage(message, entry with { IsPaused = false });
        else MoveToSection(message, LastActiveSection, entry with { IsPaused = false });
        Save();
        return new StateResult(StateOutcome.Done, State.Revision);
    }

    /// <summary>Returns one page of the messages whose numbers are greater than <paramref name="after"/>.</summary>
    public QueueListed ListMessages(ulong after)
    {
        var listed = new List<ListedMessage>();
        var bytes = 0;
        var laterMessages = State.FindByPrefix(_messageKeyPrefix).Where(each => each.Created > after);
        foreach (var message in laterMessages.OrderBy(each => each.Created))
        {
            if (bytes >= StateLimits.Value) return new QueueListed(listed, IsMore: true);
            bytes += message.CountBytes();
            var (priority, attempts) = message.Data.Unpack<QueuedEntry>();
            var node = FindAssignedWorker(message) is { } worker ? State.GetNodeName(worker.Call.Node) : "";
            listed.Add(new ListedMessage(message.Created, message.Value, priority, attempts, HasFailed(message), node));
        }

        return new QueueListed(listed, IsMore: false);
    }

    protected override void OnJoin(Payload data)
    {
        var worker = AddSession(new WorkerEntry());
        SendAnswer(worker.Call, new QueueTold(Head.Length));
    }

    protected override void OnRequest(Worker sender, Payload data)
    {
        // The worker either finishes its message, or asks for the next one, which gives back any that it still holds.
        Invariant.That(sender.Data.Wish is not null || sender.Data.Message == "");
        if (data.Unpack<WorkerAct>().Finished is { } token) Finish(sender, token);
        else if (IsWaitingForMessage(sender)) Refuse(RefusalReason.Busy, "the worker waits for a message already");
        else RequeueHeldMessage(sender, new WorkerEntry(Wish: State.Caller, Since: State.Revision));
    }

    protected override void OnCancel(Worker party, ulong requestNumber)
    {
        // Ignore the cancellation of any request but the worker's current one.
        if (party.Data.Wish?.Number != requestNumber) return;
        // If a message was assigned before the cancellation arrived, the client has not seen it. Undo that attempt.
        if (FindMessageIfAttemptsCount(party) is { } message)
        {
            var entry = message.Data.Unpack<QueuedEntry>();
            // At a lower protocol level the attempt stays in the total, and is only marked as not counting.
            var withoutAttempt = State.Level < FeatureLevel.UnseenMessages
                ? entry with { Uncounted = entry.Uncounted + 1 }
                : entry with { Attempts = entry.Attempts - 1 };
            UpdateMessage(message, withoutAttempt);
        }
        party.Data = new WorkerEntry();
    }

    protected override void OnMembersGone(IReadOnlyList<Worker> goneMembers, bool hasDied)
    {
        foreach (var worker in goneMembers) RequeueHeldMessage(worker, new WorkerEntry());
    }

    /// <summary>Removes closed sessions, and assigns messages to the workers that have waited longest.</summary>
    protected override void ApplyRules()
    {
        foreach (var gone in Members.FindAll(member => !member.IsOpen)) RemoveSession(gone);
        var waitingWorkers = Members.Where(IsWaitingForMessage).OrderBy(each => each.Data.Since);
        foreach (var (worker, message) in waitingWorkers.Zip(GetAvailableMessages()).ToArray())
            AssignMessage(worker, message);
        Invariant.That(Members.Count(each => FindAssignedMessage(each) is not null) <= Head.Length);
        Invariant.That((Head.Length > 0) == State.FindByPrefix(_messageKeyPrefix).Any());
    }

    private static bool IsWaitingForMessage(Worker worker) => worker.Data is { Wish: not null, Message: "" };

    /// <summary>Returns the end of a message's key, which begins with the name of its section.</summary>
    private static ReadOnlySpan<char> GetSectionAndNumber(StateEntry message) =>
        message.Key.AsSpan(message.Key.IndexOf(StateTopic.Separator) + 1);

    /// <summary>Whether a message is in the section of a priority, whose name is a digit.</summary>
    private static bool IsInActiveSection(StateEntry message) => char.IsAsciiDigit(GetSectionAndNumber(message)[0]);

    /// <summary>
    /// Returns the messages that can be assigned, in delivery order. The list ends at the first message with strict
    /// order, because no later message may overtake that one.
    /// </summary>
    private IEnumerable<StateEntry> GetAvailableMessages()
    {
        foreach (var message in State.FindByPrefix(_messageKeyPrefix).TakeWhile(IsInActiveSection))
        {
            var entry = message.Data.Unpack<QueuedEntry>();
            if (!entry.IsPaused && FindAssignedWorker(message) is null) yield return message;
            if (entry.Order == QueueOrder.Strict) yield break;
        }
    }

    private Worker? FindAssignedWorker(StateEntry message) => Members.Find(each => each.Data.Message == message.Key);

    /// <summary>
    /// Returns the message that a worker holds, if any. The empty key of an idle worker is not looked up, because a
    /// faulty peer may have put an entry under it.
    /// </summary>
    private StateEntry? FindAssignedMessage(Worker worker) =>
        worker.Data.Message == "" ? null : State.Find(worker.Data.Message);

    /// <summary>
    /// Returns the message that a worker holds, if any. Returns null at a protocol level without limits of attempts,
    /// because there a message that is given back stays unchanged.
    /// </summary>
    private StateEntry? FindMessageIfAttemptsCount(Worker worker) =>
        State.Level < FeatureLevel.FailedMessages ? null : FindAssignedMessage(worker);

    /// <summary>
    /// Returns a worker's unfinished message to the queue, and sets the worker's new state. If the worker's node was
    /// lost, the message keeps its place, because the message is seldom the cause. The attempt still counts, or a
    /// message that does bring nodes down would be retried forever.
    /// </summary>
    private void RequeueHeldMessage(Worker worker, WorkerEntry nextWorkerState)
    {
        var message = FindMessageIfAttemptsCount(worker);
        // The command that closes the sessions of a lost node comes from no client, and so has no caller.
        var isNodeLost = State.Caller == default;
        worker.Data = nextWorkerState;
        if (message is null) return;
        var entry = message.Data.Unpack<QueuedEntry>();
        var supportsRetries = State.Level >= FeatureLevel.QueueRetries;
        if (entry.IsExhausted)
        {
            // The message has used up its attempts. Without a limit of its own, it is retried after a pause.
            var hasOwnLimit = entry.Limit != 0;
            if (supportsRetries && !hasOwnLimit) Pause(message, entry);
            else MoveToSection(message, FailedSection, entry);
            return;
        }

        var keepsPlace = isNodeLost || (supportsRetries && entry.KeepsPlace);
        if (!keepsPlace) MoveToSection(message, LastActiveSection, entry);
    }

    private void Pause(StateEntry message, QueuedEntry entry)
    {
        var paused = entry with { IsFailing = true, IsPaused = true };
        if (entry.KeepsPlace) UpdateMessage(message, paused);
        else MoveToSection(message, PausedSection, paused);
    }

    /// <summary>Resets a message's count of attempts. An attempt in progress counts as the first new one.</summary>
    private void Retry(StateEntry message)
    {
        var entry = message.Data.Unpack<QueuedEntry>();
        var finishedAttempts = FindAssignedWorker(message) is null ? entry.Attempts : entry.Attempts - 1;
        entry = entry with { Uncounted = finishedAttempts, IsFailing = false, IsPaused = false };
        if (IsInActiveSection(message)) UpdateMessage(message, entry);
        else MoveToSection(message, $"{entry.Priority}", entry);
    }

    private void UpdateMessage(StateEntry message, QueuedEntry entry) =>
        State.Put(message.Key, message.Value, entry.Pack());

    /// <summary>
    /// Moves a message to another section. In the failed or paused section its key has the message's own number. In an
    /// active section the key has the current revision, which puts the message last. One command has one revision, so
    /// it must move at most one message into an active section, or their keys would collide.
    /// </summary>
    private void MoveToSection(StateEntry message, string section, QueuedEntry entry)
    {
        var number = section is FailedSection or PausedSection ? message.Created : State.Revision;
        State.Move(message, StateTopic.KeyOf(_messageKeyPrefix + section, number), entry.Pack());
    }

    private void RemoveMessage(string messageKey)
    {
        State.Remove(messageKey);
        Head = new QueueHead(Head.Length - 1);
    }

    private void AssignMessage(Worker worker, StateEntry message)
    {
        Invariant.That(worker.IsOpen && worker.Data.Wish is not null);
        var entry = message.Data.Unpack<QueuedEntry>();
        UpdateMessage(message, entry with { Attempts = entry.Attempts + 1 });
        var queuedMessage = new QueuedMessage(
            message.Created, message.Value, entry.Priority, entry.Attempts + 1, State.Revision);
        SendAnswer(worker.Data.Wish.Value, queuedMessage, isLast: true);
        worker.Data = worker.Data with { Since = State.Revision, Message = message.Key };
    }

    private void Finish(Worker worker, ulong token)
    {
        if (worker.Data.Message == "" || worker.Data.Since != token)
        {
            Refuse(RefusalReason.NotAsked, "the worker has finished that message already, or has given it back");
            return;
        }

        // The message may be gone already, because an edit can remove it while a worker holds it.
        if (FindAssignedMessage(worker) is not null) RemoveMessage(worker.Data.Message);
        worker.Data = new WorkerEntry();
        SendAnswer(State.Caller, new QueueTold(Head.Length), isLast: true);
    }
}
