namespace Ocf.Scenarios;

/// <summary>What a history has told of a process so far.</summary>
internal sealed class SeenProcess(string name, int index)
{
    private readonly VectorClock _past = new();

    /// <summary>How many processes the history has named before it.</summary>
    public int Index => index;

    /// <summary>The view in which it is; null before its first one.</summary>
    public SeenView? View { get; set; }

    /// <summary>It crashed or left.</summary>
    public bool IsOver { get; set; }

    /// <summary>Its view is over, but for what those that leave it together may still be told.</summary>
    public bool IsEnding { get; set; }

    /// <summary>How many agreed messages it was told in its view.</summary>
    public int Place { get; set; }

    /// <summary>By sender: the last message that it was told in the order of the sender.</summary>
    public VectorClock Heard { get; } = new();

    /// <summary>By sender: the last message on which something depends that it was told.</summary>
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
