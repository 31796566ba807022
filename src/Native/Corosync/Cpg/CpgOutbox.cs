using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Native;

/// <summary>
/// Holds a member's messages from when the send returns <c>CS_OK</c> until the node has ordered them. Only one request
/// is in flight at a time, because a busy node could refuse one and accept the next. Messages that are added meanwhile
/// are batched into one request.
/// </summary>
/// <remarks>
/// A message that is too long for one request is sent in parts. Every request but the last has <c>IsPart</c> set.
/// Messages leave the queue only when the node has accepted the last part, or the whole batch. After a refusal they
/// stay queued until the owner calls <see cref="Send"/> again.
/// </remarks>
/// <param name="joinCall">The number of the call that joined the group.</param>
internal sealed class CpgOutbox(CorosyncHandle handle, string group, ulong joinCall)
{
    private const int MaxMessages = 4096, MaxBytes = 1 << 20;

    /// <summary>Leaves room in a frame for the name of the group, and the length of each message.</summary>
    private const int MaxBatchBytes = ClientFrames.MaxAsk - 2048;

    private readonly Queue<(byte[] Content, bool IsSafe)> _queue = [];
    private int _queuedBytes;
    private bool _isRequestInFlight;
    private bool _wasRefused;

    // The offset of the next part, if the first message is too long to be sent in one.
    private int _nextPartOffset;

    public bool IsEmpty => _queue.Count == 0;

    public bool IsFull => _queue.Count >= MaxMessages || _queuedBytes >= MaxBytes;

    /// <summary>Whether a message has just been ordered, so that the node's next answer is its delivery.</summary>
    public bool IsDeliveryExpected { get; set; }

    /// <summary>Queues a message, and sends it unless a refused request is waiting to be repeated.</summary>
    /// <param name="content">The bytes of the message.</param>
    /// <param name="isSafe">Whether the message needs Corosync's delivery guarantee "safe".</param>
    public void Add(byte[] content, bool isSafe)
    {
        _queue.Enqueue((content, isSafe));
        _queuedBytes += content.Length;
        if (!_wasRefused) Send();
    }

    /// <summary>Sends the next request, or repeats a refused one.</summary>
    public void Send()
    {
        if (_isRequestInFlight || !_queue.TryPeek(out var first)) return;
        var unsent = first.Content.AsMemory(_nextPartOffset);
        var isPart = unsent.Length > GroupItem.MaxContent;
        var messages = isPart ? [new(unsent[..GroupItem.MaxContent])] : GetFinalPayloads(unsent, first.IsSafe);
        var request = new SayInGroup(group, joinCall, messages, first.IsSafe, isPart);
        _isRequestInFlight = true;
        _wasRefused = false;
        handle.BeginCall(
            request,
            response => OnResponse(request, (Connection.EnsureAccepted(response)?.Answer as SaidInGroup)?.Outcome));
    }

    /// <summary>Returns the last part of a long message if one is under way, or else a batch of whole ones.</summary>
    private List<Payload> GetFinalPayloads(Memory<byte> unsent, bool isSafe) =>
        _nextPartOffset > 0 ? [new(unsent)] : BuildBatch(isSafe);

    /// <summary>Collects the first queued messages that fit in one request and have the same guarantee.</summary>
    private List<Payload> BuildBatch(bool isSafe)
    {
        var batch = new List<Payload>(Math.Min(_queue.Count, SayInGroup.MaxMessages));
        var bytes = 0;
        foreach (var next in _queue)
        {
            bytes += next.Content.Length;
            if (bytes > MaxBatchBytes || batch.Count == SayInGroup.MaxMessages) break;
            if (next.IsSafe != isSafe || next.Content.Length > GroupItem.MaxContent) break;
            batch.Add(new Payload(next.Content));
        }

        return batch;
    }

    private void OnResponse(SayInGroup request, GroupOutcome? outcome)
    {
        // The node has either accepted the request (Done), or refused it so that it can safely be repeated.
        if (outcome is not (GroupOutcome.Done or GroupOutcome.Busy or GroupOutcome.TimedOut or GroupOutcome.NoQuorum))
            throw new CsException(CsError.Library, $"messages to '{group}' may be lost: {outcome}");
        _isRequestInFlight = false;
        if (request.IsPart)
        {
            // After refusing a part, the node refuses all further parts of the message. So jump to the message's end,
            // and send an empty last part. Its refusal resets the offset below, and the message is later sent anew.
            _nextPartOffset =
                outcome == GroupOutcome.Done ? _nextPartOffset + GroupItem.MaxContent : _queue.Peek().Content.Length;
        }
        else
        {
            _nextPartOffset = 0;
            _wasRefused = outcome != GroupOutcome.Done;
            if (_wasRefused) return;
            for (var i = 0; i < request.Messages.Count; i++)
            {
                var (content, _) = _queue.Dequeue();
                _queuedBytes -= content.Length;
            }

            IsDeliveryExpected = true;
        }

        Send();
    }
}
