namespace Ocf.Scenarios;

/// <summary>A workload whose clients are run by the simulator or the lab.</summary>
internal interface IClientWorkload
{
    string Id { get; }

    /// <summary>The history of its clients' requests and answers; null if no checker can judge it.</summary>
    KvHistory? RecordedHistory { get; }

    /// <summary>Whether the workload has nothing left that the run must wait for.</summary>
    bool IsFinished { get; }

    void Begin();

    /// <summary>Called when the placement of resources or the set of working nodes may have changed.</summary>
    void OnClusterChanged()
    {
    }
}
