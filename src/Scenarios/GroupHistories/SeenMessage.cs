namespace Ocf.Scenarios;

/// <summary>The state that <c>GroupJudge</c> tracks for one message.</summary>
/// <param name="number">The message's sequence number at its sender.</param>
/// <param name="past">
/// For each process, the number of its last message that the sender knew of when it sent this one.
/// </param>
internal sealed class SeenMessage(GroupSentEntry sent, SeenProcess sender, int number, VectorClock past)
{
    // One bit per process, set once the message was delivered to that process. C# masks the shift count of a ulong to
    // six bits, so shifting by the process index selects the bit within its word.
    private ulong[] _hearers = [];

    public string Name => sent.Message;

    public SeenProcess Sender => sender;

    public int Number => number;

    public VectorClock Past => past;

    public GroupLevel Level => sent.Level;

    public string Content => sent.Content;

    /// <summary>The view in which the message was sent.</summary>
    public SeenView? SentIn { get; } = sender.View;

    /// <summary>The view in which the message was first delivered.</summary>
    public SeenView? View { get; private set; }

    /// <summary>The first process to which the message was delivered.</summary>
    public SeenProcess? FirstReceiver { get; private set; }

    public bool WasDeliveredTo(SeenProcess process) =>
        process.Index / 64 < _hearers.Length && (_hearers[process.Index / 64] & 1UL << process.Index) != 0;

    public void Deliver(SeenProcess process)
    {
        View ??= process.View;
        FirstReceiver ??= process;
        if (process.Index / 64 >= _hearers.Length) Array.Resize(ref _hearers, process.Index / 64 + 1);
        _hearers[process.Index / 64] |= 1UL << process.Index;
    }

    public override string ToString() => $"'{Name}'";
}
