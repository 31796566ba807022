namespace Ocf.Scenarios;

/// <summary>
/// Records the sending and the deliveries of one message of a process group. <c>GroupJudge</c> uses it to check the
/// group's guarantees of order and delivery.
/// </summary>
/// <param name="number">The message's sequence number at its sender.</param>
/// <param name="causalPast">
/// For each process, the number of its last message that the sender knew of when it sent this one.
/// </param>
internal sealed class TrackedMessage(GroupSentEntry sent, TrackedProcess sender, int number, VectorClock causalPast)
{
    private const int BitsPerWord = 64;

    // One bit per process, set once the message was delivered to that process.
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

    public bool WasDeliveredTo(TrackedProcess process)
    {
        var word = process.Index / BitsPerWord;
        return word < _receiverBits.Length && (_receiverBits[word] & GetBitMask(process)) != 0;
    }

    public void RecordDelivery(TrackedProcess process)
    {
        DeliveredIn ??= process.View;
        FirstReceiver ??= process;
        var word = process.Index / BitsPerWord;
        if (word >= _receiverBits.Length) Array.Resize(ref _receiverBits, word + 1);
        _receiverBits[word] |= GetBitMask(process);
    }

    public override string ToString() => $"'{Name}'";

    private static ulong GetBitMask(TrackedProcess process) => 1UL << (process.Index % BitsPerWord);
}
