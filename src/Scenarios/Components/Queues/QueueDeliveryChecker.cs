using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S12 (queue-delivery): each attempt (one delivery of a message) goes to one worker, only the latest
/// attempt can finish the message, and no worker waits while a message is available. The checker relies on clients
/// giving each message a unique text, and having one open request at a time.
/// </summary>
internal sealed class QueueDeliveryChecker(IProgramTruth truth) : ClientChecker<QueueDeliveryChecker.User>(truth)
{
    // By the text of a message: the queue into which it was put, and the number that the queue gave it.
    private readonly Dictionary<string, string> _queueByText = [];
    private readonly Dictionary<string, ulong> _numberByText = [];

    // An attempt is one delivery of a message to a worker. The attempts at each message are numbered.
    private readonly HashSet<(ulong Number, ulong Attempt)> _deliveredAttempts = [];

    // By message number: the highest attempt that was delivered.
    private readonly Dictionary<ulong, ulong> _highestAttemptByNumber = [];

    // The numbers of the messages whose finish the queue has confirmed.
    private readonly HashSet<ulong> _finishedNumbers = [];
    private readonly FailedMessageChecker _failureChecker = new();
    private readonly StrictOrderChecker _orderChecker = new();

    // The numbers of the messages that a worker has asked to finish. A lost worker may never receive the confirmation.
    private readonly HashSet<ulong> _finishRequestedNumbers = [];

    protected override User? CreateClientState(Message firstMessage) => firstMessage switch
    {
        PutInQueue put => new User(put.Queue),
        PutWithLimit put => new User(put.Queue),
        PutWithOrder put => new User(put.Queue),
        ListQueue list => new User(list.Queue),
        JoinQueue join => new User(join.Queue),
        _ => null,
    };

    protected override bool WaitsForQuorum => true;

    /// <summary>Names the first message that a waiting worker could receive; null if there is none.</summary>
    protected override string? DescribeAwaitedAnswer(User client)
    {
        if (client.OpenRequest is not TakeFromQueue) return null;
        var availableMessages =
            from message in _numberByText
            let number = message.Value
            where _queueByText[message.Key] == client.Queue
            where !_finishRequestedNumbers.Contains(number) && _failureChecker.MustBeDelivered(number)
            where Clients.All(worker => worker.CurrentMessage?.Number != number)
            orderby number
            select $"message {number} of '{client.Queue}'";
        return availableMessages.FirstOrDefault();
    }

    /// <summary>
    /// Records a request or answer of a client. Returns null, or a violation as a phrase whose subject is the client.
    /// </summary>
    protected override string? CheckMessage(User client, Message exchanged)
    {
        // The exchanged message is either a new request, which becomes the open one, or the answer to the open request.
        // StateChanged answers a put or an edit, and for a put it carries the number of the queued message.
        var openRequest = client.OpenRequest;
        client.OpenRequest = exchanged as ClientRequest;
        switch (exchanged)
        {
            case PutInQueue put:
                _queueByText[put.Text] = put.Queue;
                return null;
            case StateChanged { Result: (StateOutcome.Done, var number, _) } when openRequest is PutInQueue put:
                return CheckMessageNumber(put.Text, number);
            case PutWithLimit put:
                _queueByText[put.Text] = put.Queue;
                _failureChecker.OnPut(put);
                return null;
            case StateChanged { Result: (StateOutcome.Done, var number, _) } when openRequest is PutWithLimit put:
                return CheckMessageNumber(put.Text, number);
            case PutWithOrder put:
                _queueByText[put.Text] = put.Queue;
                _failureChecker.OnPut(put);
                _orderChecker.OnPut(put);
                return null;
            case StateChanged { Result: (StateOutcome.Done, var number, _) } when openRequest is PutWithOrder put:
                return CheckMessageNumber(put.Text, number);
            case ReturnToQueue when client.CurrentMessage is { } returned:
                // The worker gives the message back unseen, so the same attempt may be delivered again.
                _deliveredAttempts.Remove((returned.Number, returned.Attempt));
                client.CurrentMessage = null;
                return null;
            case EditQueue edit:
                _orderChecker.OnEditRequested(edit);
                _failureChecker.OnEditRequested(edit);
                return null;
            case StateChanged { Result: (StateOutcome.Done, var revision, _) } when openRequest is EditQueue edit:
                return _failureChecker.OnEditCommitted(edit, revision);
            case QueueListed listed:
                return _failureChecker.Check(listed);
            case TakeFromQueue:
                // The worker asks for its next message, and QueuedMessage is the answer.
                client.CurrentMessage = null;
                return null;
            case QueuedMessage message:
                return CheckDelivery(client, message) ?? _failureChecker.Check(message)
                    ?? _orderChecker.CheckDelivery(client.Queue, message);
            case FinishInQueue when client.CurrentMessage is { } message:
                _finishRequestedNumbers.Add(message.Number);
                return null;
            case QueueTold when openRequest is FinishInQueue && client.CurrentMessage is { } message:
                // The queue has confirmed the finish.
                var isFirstFinish = _finishedNumbers.Add(message.Number);
                var isValidFinish = isFirstFinish && _highestAttemptByNumber[message.Number] == message.Attempt;
                return isValidFinish
                    ? null
                    : $"finishes message {message.Number}, which another worker has got after it";
            default:
                return null;
        }
    }

    /// <summary>Records the number of the message with this text, and checks that it has had no other.</summary>
    private string? CheckMessageNumber(string text, ulong number) =>
        MatchesFirstSeen(_numberByText, text, number)
            ? null
            : $"is told that '{text}' is message {number}, and {_numberByText[text]} too";

    private string? CheckDelivery(User client, QueuedMessage message)
    {
        client.CurrentMessage = message;
        var (number, text, _, attempt, _) = message;
        if (_queueByText.GetValueOrDefault(text) != client.Queue)
            return $"gets '{text}', which was not put into its queue";
        var isFirstDelivery = _deliveredAttempts.Add((number, attempt));
        if (!isFirstDelivery) return $"gets message {number}, and another worker does too";
        // A slow node may deliver an earlier attempt late.
        if (attempt < _highestAttemptByNumber.GetValueOrDefault(number)) return CheckMessageNumber(text, number);
        _highestAttemptByNumber[number] = attempt;
        return _finishedNumbers.Contains(number)
            ? $"gets message {number} after it was finished"
            : CheckMessageNumber(text, number);
    }

    /// <summary>What the checker knows about one client of a queue, such as a producer or a worker.</summary>
    internal sealed class User(string queue)
    {
        public string Queue => queue;

        /// <summary>The request that has no answer yet.</summary>
        public ClientRequest? OpenRequest { get; set; }

        /// <summary>The message that this worker is processing; null if it has none.</summary>
        public QueuedMessage? CurrentMessage { get; set; }
    }
}
