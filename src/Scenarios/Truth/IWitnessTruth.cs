using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>What the simulator knows of the cluster's arbiter or quorum disks.</summary>
internal interface IWitnessTruth
{
    /// <summary>When a fault last began or ended; -1 if none has.</summary>
    long LastFaultChangeAt { get; }

    /// <summary>When a store was last lost; -1 if none was.</summary>
    long WipedAt { get; }

    /// <summary>Every vote that was written, whether or not a node has learnt of it.</summary>
    List<WitnessGrant> Grants { get; }

    /// <summary>
    /// The votes granted to a cloned node although the original had quorum and no fault had occurred since.
    /// </summary>
    List<WitnessGrant> StolenGrants { get; }

    /// <summary>Whether no fault lies between that node and the arbiter, or a majority of the quorum disks.</summary>
    bool IsReachableFrom(NodeId node);
}
