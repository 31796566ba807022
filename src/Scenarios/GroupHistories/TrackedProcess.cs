namespace Ocf.Scenarios;

/// <summary>
/// The state of one process of a process group, as <c>GroupJudge</c> reconstructs it from a recorded history to check
/// the delivery guarantees. Each sender's messages are numbered from 1, and a vector clock holds one number per sender.
/// </summary>
internal sealed class TrackedProcess(string name, int index)
{
    // For each sender, the last message that this process knows of, directly or through other messages.
    private readonly VectorClock _causalPast = new();

    /// <summary>The zero-based position of the process, in order of first appearance in the history.</summary>
    public int Index => index;

    /// <summary>The current view of the process, or null before its first view.</summary>
    public TrackedView? View { get; set; }

    /// <summary>Whether the process has crashed or left.</summary>
    public bool HasTerminated { get; set; }

    /// <summary>
    /// Whether the current view is ending, so that further deliveries are only guaranteed among the processes that
    /// leave it together.
    /// </summary>
    public bool IsViewEnding { get; set; }

    /// <summary>The number of totally ordered ("agreed") messages delivered to it in its current view.</summary>
    public int AgreedMessageCount { get; set; }

    /// <summary>
    /// For each sender, the highest number of a message delivered to this process at FIFO level or above.
    /// </summary>
    public VectorClock LastFifoDelivered { get; } = new();

    /// <summary>
    /// For each sender, the last message on which a message delivered to this process causally depends.
    /// </summary>
    public VectorClock CausalDependencies { get; } = new();

    /// <summary>Numbers a message that this process sends, and records which messages causally precede it.</summary>
    public TrackedMessage RecordSend(GroupSentEntry sent)
    {
        var number = _causalPast[this] + 1;
        var message = new TrackedMessage(sent, this, number, _causalPast.Copy());
        _causalPast.Raise(this, message.Number);
        return message;
    }

    public void RecordDelivery(TrackedMessage message)
    {
        message.RecordDelivery(this);
        if (message.Level >= GroupLevel.Fifo) LastFifoDelivered.Raise(message.Sender, message.Number);
        if (message.Level >= GroupLevel.Causal) CausalDependencies.Raise(message.CausalPast);
        _causalPast.Raise(message.CausalPast);
        _causalPast.Raise(message.Sender, message.Number);
    }

    public override int GetHashCode() => index;

    public override string ToString() => name;
}
