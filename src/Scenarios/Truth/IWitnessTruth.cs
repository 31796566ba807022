using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// The test oracle for the cluster's witness (its arbiter or quorum disks): what has really happened to the witness in
/// the simulator, whatever the nodes believe.
/// </summary>
internal interface IWitnessTruth
{
    /// <summary>The simulated time at which a fault of the witness last began or ended; -1 if none has.</summary>
    long LastFaultChangeAt { get; }

    /// <summary>The simulated time at which the witness last lost its stored data; -1 if it never has.</summary>
    long WipedAt { get; }

    /// <summary>Every vote that the witness has stored, whether or not a node has learnt of it.</summary>
    List<WitnessGrant> Grants { get; }

    /// <summary>
    /// The votes that the witness gave to a clone of a node (a second machine with the same identity), although the
    /// original node had quorum and no fault had occurred since the cloning.
    /// </summary>
    List<WitnessGrant> StolenGrants { get; }

    /// <summary>Whether no fault lies between that node and the arbiter, or a majority of the quorum disks.</summary>
    bool IsReachableFrom(NodeId node);
}
