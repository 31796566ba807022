using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>A member reports the receiver's stage. The higher revision wins, and then the higher position.</summary>
/// <param name="Name">The node that is meant.</param>
/// <param name="Cluster">The sender's; zero if it knows none.</param>
/// <param name="Revision">The one that the sender runs.</param>
/// <param name="Position">Of the entry in the log; zero for a voter.</param>
/// <param name="IsHeard">To a learner: the sender has received its answer to this entry.</param>
[Wire(40, 40), Since(FeatureLevel.Stages)]
internal sealed partial record StageReport(
    NodeStage Stage, [Max(255)] string Name, [Fixed64] ulong Cluster, ulong Revision, ulong Position, bool IsHeard)
    : Message
{
    internal override int PeerLevel => FeatureLevel.Stages;
}

/// <summary>A learner has had a round trip with these members, since the entry at that position.</summary>
[Wire(40, 41), Since(FeatureLevel.Stages)]
internal sealed partial record LearnerReport(ulong Position, NodeSet Members) : Message
{
    internal override int PeerLevel => FeatureLevel.Stages;
}

/// <summary>A node that has stood down as removed asks whether that is still so.</summary>
[Wire(40, 42), Since(FeatureLevel.Stages)]
internal sealed partial record StageWanted : Message;

/// <summary>A node sends it to itself behind its <see cref="StageRecord"/>, to learn that it is durable.</summary>
[Wire(40, 43), Since(FeatureLevel.Stages)]
internal sealed partial record StageStored : Message;

/// <summary>The node restarts in the stage that it has stored.</summary>
internal sealed record StageChanged(string Why) : LifeOver(Why);
