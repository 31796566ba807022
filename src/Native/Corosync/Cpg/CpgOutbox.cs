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
/// <param name="member">The number of the call that joined the group.</param>
internal sealed class CpgOutbox(CorosyncHandle handle, string group, ulong member)
{
    private const int MaxMessages = 4096, MaxBytes = 1 << 20;

    /// <summary>Leaves room in a frame for the name of the group, and the length of each message.</summary>
    private const int MaxBatchBytes = ClientFrames.MaxAsk - 2048;

    private readonly Queue<(byte[] Content, bool IsSafe)> _waiting = [];
    private int _bytes;
    private bool _isAsking;
    private bool _wasRefused;

    // The offset of the next part, if the first message is too long to be sent in one.
    private int _offset;

    public bool IsEmpty => _waiting.Count == 0;

    public bool IsFull => _waiting.Count >= MaxMessages || _bytes >= MaxBytes;

    /// <summary>Whether a message has just been ordered, so that the node's next answer is its delivery.</summary>
    public bool IsDeliveryDue { get; set; }

    public void Add(byte[] content, bool isSafe)
    {
        _waiting.Enqueue((content, isSafe));
        _bytes += content.Length;
        if (!_wasRefused) Send();
    }

    /// <summary>Sends the next request, or repeats a refused one.</summary>
    public void Send()
    {
        if (_isAsking || !_waiting.TryPeek(out var first)) return;
        var rest = first.Content.AsMemory(_offset);
        var isPart = rest.Length > GroupItem.MaxContent;
        var messages = isPart ? [new(rest[..GroupItem.MaxContent])] : GetFinalPayloads(rest, first.IsSafe);
        var request = new SayInGroup(group, member, messages, first.IsSafe, isPart);
        _isAsking = true;
        _wasRefused = false;
        handle.Begin(
            request, response => OnAnswer(request, (Connection.Accept(response)?.Answer as SaidInGroup)?.Outcome));
    }

    /// <summary>Returns the last part of a long message if one is under way, or else a batch of whole ones.</summary>
    private List<Payload> GetFinalPayloads(Memory<byte> rest, bool isSafe) =>
        _offset > 0 ? [new(rest)] : Batch(isSafe);

    /// <summary>Collects the first queued messages that fit in one request and have the same guarantee.</summary>
    private List<Payload> Batch(bool isSafe)
    {
        var batch = new List<Payload>(Math.Min(_waiting.Count, SayInGroup.MaxMessages));
        var bytes = 0;
        foreach (var next in _waiting)
        {
            bytes += next.Content.Length;
            if (bytes > MaxBatchBytes || batch.Count == SayInGroup.MaxMessages) break;
            if (next.IsSafe != isSafe || next.Content.Length > GroupItem.MaxContent) break;
            batch.Add(new Payload(next.Content));
        }

        return batch;
    }

    private void OnAnswer(SayInGroup request, GroupOutcome? outcome)
    {
        if (outcome is not (GroupOutcome.Done or GroupOutcome.Busy or GroupOutcome.TimedOut or GroupOutcome.NoQuorum))
            throw new CsException(CsError.Library, $"messages to '{group}' may be lost: {outcome}");
        _isAsking = false;
        if (request.IsPart)
        {
            // After refusing a part the node refuses all further ones, so skip to an empty last part to end this
            // attempt.
            _offset = outcome == GroupOutcome.Done ? _offset + GroupItem.MaxContent : _waiting.Peek().Content.Length;
        }
        else
        {
            _offset = 0;
            _wasRefused = outcome != GroupOutcome.Done;
            if (_wasRefused) return;
            for (var i = 0; i < request.Messages.Count; i++)
            {
                var (content, _) = _waiting.Dequeue();
                _bytes -= content.Length;
            }

            IsDeliveryDue = true;
        }

        Send();
    }
}
