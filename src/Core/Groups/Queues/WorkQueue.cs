using System.Globalization;
using Ocf.Kernel;
using Worker = Ocf.Groups.Session<Ocf.Groups.WorkerEntry>;

namespace Ocf.Groups;

/// <summary>
/// The rules of one queue. The oldest message of the highest priority goes to the worker that has waited longest, and
/// stays in the queue until a worker has finished it.
/// </summary>
internal sealed class WorkQueue(StateEditor state, string key) : Gathering<QueueHead, WorkerEntry>(state, key)
{
    /// <summary>What the keys of queues and their workers begin with.</summary>
    public const string Prefix = "queues/";

    /// <summary>What the keys of messages begin with. They do not count among the sessions.</summary>
    public const string MessagePrefix = "queued/";

    /// <summary>The most messages in one queue.</summary>
    public const int MaxLength = 10_000;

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

    protected override void OnJoin(Payload data) => Send(Add(new WorkerEntry()).Call, new QueueTold(Head.Length));

    protected override void OnAct(Worker member, Payload data)
    {
        Invariant.That(member.Data.Wish is not null || member.Data.Message == "");
        if (data.Unpack<WorkerAct>().Finished is { } token) Finish(member, token);
        else if (IsIdle(member)) Refuse(RefusalReason.Busy, "the worker waits for a message already");
        else member.Data = new WorkerEntry(State.Caller, State.Revision);
    }

    protected override void OnCancel(Worker member, ulong request)
    {
        // A message that was given meanwhile goes back, because the client is not told of it.
        if (member.Data.Wish?.Number == request) member.Data = new WorkerEntry();
    }

    protected override void Settle()
    {
        foreach (var gone in Members.FindAll(member => !member.IsOpen)) Remove(gone);
        var idle = Members.Where(IsIdle).OrderBy(each => each.Data.Since);
        var free = State.Below(_messages).Where(entry => !Members.Exists(each => each.Data.Message == entry.Key));
        foreach (var (worker, message) in idle.Zip(free).ToArray()) Give(worker, message);
        Invariant.That(Members.Count(each => each.Data.Message != "") <= Head.Length);
        Invariant.That(Head.Length > 0 == State.Below(_messages).Any());
    }

    private static bool IsIdle(Worker worker) => worker.Data is { Wish: not null, Message: "" };

    private void Give(Worker worker, StateEntry message)
    {
        Invariant.That(worker.IsOpen && worker.Data.Wish is not null);
        var (priority, attempts) = message.Data.Unpack<QueuedEntry>();
        State.Put(message.Key, message.Value, new QueuedEntry(priority, attempts + 1).Pack());
        var told = new QueuedMessage(message.Created, message.Value, priority, attempts + 1, State.Revision);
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

        Invariant.That(State.Find(worker.Data.Message) is not null);
        State.Remove(worker.Data.Message);
        (Head, worker.Data) = (new QueueHead(Head.Length - 1), new WorkerEntry());
        Send(State.Caller, new QueueTold(Head.Length), isLast: true);
    }
}
