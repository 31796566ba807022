namespace Ocf.Scenarios;

/// <summary>The state that <c>GroupJudge</c> tracks for one message.</summary>
/// <param name="number">The message's sequence number at its sender.</param>
/// <param name="causalPast">
/// For each process, the number of its last message that the sender knew of when it sent this one.
/// </param>
internal sealed class TrackedMessage(GroupSentEntry sent, TrackedProcess sender, int number, VectorClock causalPast)
{
    // One bit per process, set once the message was delivered to that process. C# masks the shift count of a ulong to
    // six bits, so shifting by the process index selects the bit within its word.
    private ulong[] _receiverBits = [];

    public string Name => sent.Message;

    public TrackedProcess Sender => sender;

    public int Number => number;

    public VectorClock CausalPast => causalPast;

    public GroupLevel Level => sent.Level;

    public string Content => sent.Content;

    /// <summary>The view in which the message was sent.</summary>
    public TrackedView? SentIn { get; } = sender.View;

    /// <summary>The view in which the message was first delivered.</summary>
    public TrackedView? DeliveredIn { get; private set; }

    /// <summary>The first process to which the message was delivered.</summary>
    public TrackedProcess? FirstReceiver { get; private set; }

    public bool WasDeliveredTo(TrackedProcess process) =>
        process.Index / 64 < _receiverBits.Length && (_receiverBits[process.Index / 64] & 1UL << process.Index) != 0;

    public void RecordDelivery(TrackedProcess process)
    {
        DeliveredIn ??= process.View;
        FirstReceiver ??= process;
        if (process.Index / 64 >= _receiverBits.Length) Array.Resize(ref _receiverBits, process.Index / 64 + 1);
        _receiverBits[process.Index / 64] |= 1UL << process.Index;
    }

    public override string ToString() => $"'{Name}'";
}
