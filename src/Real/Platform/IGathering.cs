namespace Ocf.Real;

/// <summary>A port that gathers what the steps of one turn give it, which saves system calls and wake-ups.</summary>
internal interface IGathering
{
    /// <summary>Milliseconds until it needs a <see cref="Flush"/> without any input; -1 for never.</summary>
    int UntilDue => Timeout.Infinite;

    /// <summary>Called on the node's thread at the end of a turn, and within a long one.</summary>
    void Flush();
}
