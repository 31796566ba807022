using System.Globalization;
using Ocf.Kernel;
using Worker = Ocf.Groups.Session<Ocf.Groups.WorkerEntry>;

namespace Ocf.Groups;

/// <summary>
/// The rules of one queue. The oldest message of the highest priority goes to the worker that has waited longest, and
/// stays in the queue until a worker has finished it. One that comes back unfinished goes behind all others, and after
/// its last attempt it is set aside as failed.
/// </summary>
internal sealed class WorkQueue(StateEditor state, string key) : Gathering<QueueHead, WorkerEntry>(state, key)
{
    /// <summary>What the keys of queues and their workers begin with.</summary>
    public const string Prefix = "queues/";

    /// <summary>What the keys of messages begin with. They do not count among the sessions.</summary>
    public const string MessagePrefix = "queued/";

    /// <summary>The most messages in one queue.</summary>
    public const int MaxLength = 10_000;

    /// <summary>In the keys of failed messages it stands for the priority, so they sort behind the others.</summary>
    private const string Failed = "failed";

    private readonly string _messages = StateTopic.PrefixOf(MessagePrefix + key[Prefix.Length..]);

    protected override string Value => Head.Length == 0 ? "" : Head.Length.ToString(CultureInfo.InvariantCulture);

    public StateResult Put(string text, QueuedEntry entry)
    {
        Invariant.That(entry is { Priority: >= 0 and <= PutInQueue.LowestPriority, Attempts: 0 });
        // Half of the state stays for the cluster itself, and half of the names for queues that have only workers.
        var isFull = Head.Length == MaxLength || State.Room < StateLimits.Total / 2
            || (Head.Length == 0 && State.Below(Prefix).Count() >= SessionLimits.Entries / 2);
        if (isFull) return new StateResult(StateOutcome.Full, 0);
        var place = _messages + entry.Priority.ToString(CultureInfo.InvariantCulture);
        State.Put(StateTopic.KeyOf(place, State.Revision), text, entry.Pack());
        Head = new QueueHead(Head.Length + 1);
        Save();
        return new StateResult(StateOutcome.Done, State.Revision);
    }

    /// <summary>A worker that has the message goes on, and may still finish it.</summary>
    public StateResult Edit(QueueEdit edit)
    {
        var message = State.Below(_messages + (edit.Retries ? Failed : "")).FirstOrDefault(IsMeant);
        if (message is null) return new StateResult(StateOutcome.Conflict, State.Revision);
        var entry = message.Data.Unpack<QueuedEntry>();
        if (edit.Retries) Move(message, $"{entry.Priority}", entry with { Uncounted = entry.Attempts });
        else Drop(message.Key);
        Save();
        return new StateResult(StateOutcome.Done, State.Revision);

        bool IsMeant(StateEntry each) => each.Created == edit.Number;
    }

    public QueueListed List(ulong after)
    {
        var (listed, bytes) = (new List<ListedMessage>(), 0);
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

    protected override void OnJoin(Payload data) => Send(Add(new WorkerEntry()).Call, new QueueTold(Head.Length));

    protected override void OnAct(Worker member, Payload data)
    {
        Invariant.That(member.Data.Wish is not null || member.Data.Message == "");
        if (data.Unpack<WorkerAct>().Finished is { } token) Finish(member, token);
        else if (IsIdle(member)) Refuse(RefusalReason.Busy, "the worker waits for a message already");
        else TakeBack(member, new WorkerEntry(State.Caller, State.Revision));
    }

    protected override void OnCancel(Worker member, ulong request)
    {
        if (member.Data.Wish?.Number != request) return;
        // A message that was given meanwhile keeps its place and its attempts, because the client is not told of it.
        if (CountedFor(member) is { } message && message.Data.Unpack<QueuedEntry>() is var entry)
            State.Put(message.Key, message.Value, (entry with { Uncounted = entry.Uncounted + 1 }).Pack());
        member.Data = new WorkerEntry();
    }

    protected override void OnGone(IReadOnlyList<Worker> gone, bool hasDied)
    {
        foreach (var worker in gone) TakeBack(worker, new WorkerEntry());
    }

    protected override void Settle()
    {
        foreach (var gone in Members.FindAll(member => !member.IsOpen)) Remove(gone);
        var idle = Members.Where(IsIdle).OrderBy(each => each.Data.Since);
        var free = State.Below(_messages).TakeWhile(each => !HasFailed(each)).Where(each => WorkerOf(each) is null);
        foreach (var (worker, message) in idle.Zip(free).ToArray()) Give(worker, message);
        Invariant.That(Members.Count(each => MessageOf(each) is not null) <= Head.Length);
        Invariant.That(Head.Length > 0 == State.Below(_messages).Any());
    }

    private static bool IsIdle(Worker worker) => worker.Data is { Wish: not null, Message: "" };

    private bool HasFailed(StateEntry message) => message.Key.AsSpan(_messages.Length).StartsWith(Failed);

    private Worker? WorkerOf(StateEntry message) => Members.Find(each => each.Data.Message == message.Key);

    /// <summary>An idle worker has the empty key, under which a faulty peer may have put an entry.</summary>
    private StateEntry? MessageOf(Worker worker) => worker.Data.Message == "" ? null : State.Find(worker.Data.Message);

    /// <summary>The message that the worker has, where attempts have a limit.</summary>
    private StateEntry? CountedFor(Worker worker) =>
        State.Level < FeatureLevel.FailedMessages ? null : MessageOf(worker);

    /// <summary>
    /// The loss of a node is seldom the fault of the message, which keeps its place then. The attempt still counts, or
    /// a message that brings nodes down would never stop.
    /// </summary>
    private void TakeBack(Worker worker, WorkerEntry next)
    {
        var (message, isNodeLost) = (CountedFor(worker), State.Caller == default);
        worker.Data = next;
        if (message is null) return;
        var entry = message.Data.Unpack<QueuedEntry>();
        if (entry.IsExhausted) Move(message, Failed, entry);
        else if (!isNodeLost) Move(message, $"{PutInQueue.LowestPriority}", entry);
    }

    /// <summary>Several messages can fail in one command, but only one is queued.</summary>
    private void Move(StateEntry message, string place, QueuedEntry entry) => State.Move(
        message, StateTopic.KeyOf(_messages + place, place == Failed ? message.Created : State.Revision), entry.Pack());

    private void Drop(string message)
    {
        State.Remove(message);
        Head = new QueueHead(Head.Length - 1);
    }

    private void Give(Worker worker, StateEntry message)
    {
        Invariant.That(worker.IsOpen && worker.Data.Wish is not null);
        var entry = message.Data.Unpack<QueuedEntry>();
        State.Put(message.Key, message.Value, (entry with { Attempts = entry.Attempts + 1 }).Pack());
        var told = new QueuedMessage(
            message.Created, message.Value, entry.Priority, entry.Attempts + 1, State.Revision);
        Send(worker.Data.Wish.Value, told, isLast: true);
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
