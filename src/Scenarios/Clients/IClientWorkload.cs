namespace Ocf.Scenarios;

/// <summary>A workload whose clients a world plays.</summary>
internal interface IClientWorkload
{
    string Id { get; }

    /// <summary>What its clients asked and were answered; null if nothing can judge it.</summary>
    KvHistory? Seen { get; }

    /// <summary>Does nothing come that the run would have to wait for?</summary>
    bool IsOver { get; }

    void Begin();

    /// <summary>What is active where, or which nodes work, may have changed.</summary>
    void Check()
    {
    }
}
