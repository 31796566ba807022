namespace Ocf.Scenarios;

/// <summary>The state that <c>GroupJudge</c> tracks for one process.</summary>
internal sealed class SeenProcess(string name, int index)
{
    // For each sender, the last message that this process knows of, directly or through other messages.
    private readonly VectorClock _past = new();

    /// <summary>The zero-based position of the process, in order of first appearance in the history.</summary>
    public int Index => index;

    /// <summary>The current view of the process, or null before its first view.</summary>
    public SeenView? View { get; set; }

    /// <summary>Whether the process has crashed or left.</summary>
    public bool IsOver { get; set; }

    /// <summary>
    /// Whether the current view is ending, so that further deliveries are only guaranteed among the processes that
    /// leave it together.
    /// </summary>
    public bool IsEnding { get; set; }

    /// <summary>The number of agreed messages delivered to the process in its current view.</summary>
    public int Place { get; set; }

    /// <summary>
    /// For each sender, the highest number of a message delivered to this process at FIFO level or above.
    /// </summary>
    public VectorClock Heard { get; } = new();

    /// <summary>
    /// For each sender, the last message on which a message delivered to this process causally depends.
    /// </summary>
    public VectorClock Needed { get; } = new();

    public SeenMessage Send(GroupSentEntry sent)
    {
        var message = new SeenMessage(sent, this, _past[this] + 1, _past.Copy());
        _past.Raise(this, message.Number);
        return message;
    }

    public void Deliver(SeenMessage message)
    {
        message.Deliver(this);
        if (message.Level >= GroupLevel.Fifo) Heard.Raise(message.Sender, message.Number);
        if (message.Level >= GroupLevel.Causal) Needed.Raise(message.Past);
        _past.Raise(message.Past);
        _past.Raise(message.Sender, message.Number);
    }

    public override int GetHashCode() => index;

    public override string ToString() => name;
}
