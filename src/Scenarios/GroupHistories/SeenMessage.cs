namespace Ocf.Scenarios;

/// <summary>What a history has told of a message so far.</summary>
/// <param name="number">Counts the messages of its sender.</param>
/// <param name="past">By sender: the last message of which the sender of this one knew.</param>
internal sealed class SeenMessage(GroupSentEntry sent, SeenProcess sender, int number, VectorClock past)
{
    // A bit for each process.
    private ulong[] _hearers = [];

    public string Name => sent.Message;

    public SeenProcess Sender => sender;

    public int Number => number;

    public VectorClock Past => past;

    public GroupLevel Level => sent.Level;

    public string Content => sent.Content;

    /// <summary>The view in which it was sent.</summary>
    public SeenView? SentIn { get; } = sender.View;

    /// <summary>The view in which it was delivered first.</summary>
    public SeenView? View { get; private set; }

    /// <summary>The process to which it was delivered first.</summary>
    public SeenProcess? FirstHearer { get; private set; }

    public bool WasTold(SeenProcess process) =>
        process.Index / 64 < _hearers.Length && (_hearers[process.Index / 64] & 1UL << process.Index) != 0;

    public void Deliver(SeenProcess process)
    {
        View ??= process.View;
        FirstHearer ??= process;
        if (process.Index / 64 >= _hearers.Length) Array.Resize(ref _hearers, process.Index / 64 + 1);
        _hearers[process.Index / 64] |= 1UL << process.Index;
    }

    public override string ToString() => $"'{Name}'";
}
