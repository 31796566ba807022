using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>One entry in the timeline of a run: a <see cref="Happening"/> with its time, node and text.</summary>
/// <param name="Time">Ticks since the run began.</param>
/// <param name="Number">The number of the event of the simulator in which it happened; 0 in the lab.</param>
/// <param name="Node">The node that it is about; null for the scenario itself.</param>
/// <param name="Text">A sentence about what happened to the node, omitting the node's name at its start.</param>
public sealed record KeyEvent(long Time, long Number, NodeId? Node, Happening What, string Text)
{
    /// <summary>Creates a key event. This is the only place where a happening is formatted as text.</summary>
    internal static KeyEvent Create(
        long time, long number, NodeId? node, Happening timelineEvent, ClusterConfiguration cluster) =>
        new(time, number, node, timelineEvent, timelineEvent.Describe(cluster));
}
