using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S12: each attempt at a message goes to one worker, only the latest attempt can finish the message, and no
/// worker waits while a message is available. The checker relies on clients giving each message a unique text, and
/// having one open request at a time.
/// </summary>
internal sealed class QueueDelivery(IProgramTruth truth) : ClientChecker<QueueDelivery.User>(truth)
{
    private readonly Dictionary<string, string> _queues = [];
    private readonly Dictionary<string, ulong> _numbers = [];
    private readonly HashSet<(ulong Number, ulong Attempt)> _given = [];
    private readonly Dictionary<ulong, ulong> _lastAttempts = [];
    private readonly HashSet<ulong> _finished = [];
    private readonly FailedMessages _failed = new();
    private readonly StrictMessages _strict = new();

    // A worker that is lost may never learn that it has finished its message.
    private readonly HashSet<ulong> _mayBeFinished = [];

    protected override User? Begin(Message first) => first switch
    {
        PutInQueue put => new User(put.Queue),
        PutWithLimit put => new User(put.Queue),
        PutWithOrder put => new User(put.Queue),
        ListQueue list => new User(list.Queue),
        JoinQueue join => new User(join.Queue),
        _ => null,
    };

    protected override bool WaitsForQuorum => true;

    protected override string? Awaited(User client)
    {
        if (client.Asked is not TakeFromQueue) return null;
        var availableMessages =
            from message in _numbers
            where _queues[message.Key] == client.Queue && !_mayBeFinished.Contains(message.Value)
            where _failed.IsOwed(message.Value) && Clients.All(worker => worker.Has?.Number != message.Value)
            orderby message.Value
            select $"message {message.Value} of '{client.Queue}'";
        return availableMessages.FirstOrDefault();
    }

    protected override string? Judge(User client, Message what)
    {
        var asked = client.Asked;
        client.Asked = what as ClientRequest;
        switch (what)
        {
            case PutInQueue put:
                _queues[put.Text] = put.Queue;
                return null;
            case StateChanged { Result: (StateOutcome.Done, var number, _) } when asked is PutInQueue put:
                return Place(put.Text, number);
            case PutWithLimit put:
                _queues[put.Text] = put.Queue;
                _failed.OnPut(put);
                return null;
            case StateChanged { Result: (StateOutcome.Done, var number, _) } when asked is PutWithLimit put:
                return Place(put.Text, number);
            case PutWithOrder put:
                _queues[put.Text] = put.Queue;
                _failed.OnPut(put);
                _strict.OnPut(put);
                return null;
            case StateChanged { Result: (StateOutcome.Done, var number, _) } when asked is PutWithOrder put:
                return Place(put.Text, number);
            case ReturnToQueue when client.Has is { } unseen:
                _given.Remove((unseen.Number, unseen.Attempt));
                client.Has = null;
                return null;
            case EditQueue edit:
                _strict.OnAsked(edit);
                _failed.OnAsked(edit);
                return null;
            case StateChanged { Result: (StateOutcome.Done, var revision, _) } when asked is EditQueue edit:
                return _failed.OnDone(edit, revision);
            case QueueListed listed:
                return _failed.Judge(listed);
            case TakeFromQueue:
                client.Has = null;
                return null;
            case QueuedMessage message:
                return Judge(client, message) ?? _failed.Judge(message) ?? _strict.Judge(client.Queue, message);
            case FinishInQueue when client.Has is { } message:
                _mayBeFinished.Add(message.Number);
                return null;
            case QueueTold when asked is FinishInQueue && client.Has is { } message:
                var isFirstFinish = _finished.Add(message.Number);
                return isFirstFinish && _lastAttempts[message.Number] == message.Attempt
                    ? null
                    : $"finishes message {message.Number}, which another worker has got after it";
            default:
                return null;
        }
    }

    private string? Place(string text, ulong number) =>
        Agrees(_numbers, text, number) ? null : $"is told that '{text}' is message {number}, and {_numbers[text]} too";

    private string? Judge(User client, QueuedMessage message)
    {
        client.Has = message;
        var (number, text, _, attempt, _) = message;
        if (_queues.GetValueOrDefault(text) != client.Queue) return $"gets '{text}', which was not put into its queue";
        var isFirstDelivery = _given.Add((number, attempt));
        if (!isFirstDelivery) return $"gets message {number}, and another worker does too";
        // A slow node may deliver an earlier attempt late.
        if (attempt < _lastAttempts.GetValueOrDefault(number)) return Place(text, number);
        _lastAttempts[number] = attempt;
        return _finished.Contains(number) ? $"gets message {number} after it was finished" : Place(text, number);
    }

    internal sealed class User(string queue)
    {
        public string Queue => queue;

        /// <summary>The request that has no answer yet.</summary>
        public ClientRequest? Asked { get; set; }

        /// <summary>The message that this worker is processing; null if it has none.</summary>
        public QueuedMessage? Has { get; set; }
    }
}
