using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Records a run while it happens. Only runs that will be inspected are recorded.</summary>
internal interface IRecorder
{
    /// <summary>Records an event that the simulation is about to dispatch.</summary>
    /// <param name="occurrence">The event.</param>
    /// <param name="cause">The number of the earlier event that scheduled this event.</param>
    void Record(in ScheduledEvent occurrence, long cause);

    /// <summary>Records that a node's component, given by its index, handles an event.</summary>
    void RecordStep(NodeId node, int component, Event @event);

    /// <summary>Records a dropped packet. <paramref name="wasCut"/> is true if its link was cut at the time.</summary>
    void RecordLostPacket(NodeId from, NodeId to, Message message, bool wasCut);

    /// <summary>Records the start of a scenario step, or of an action that a chaos step generated.</summary>
    /// <param name="done">The callback for the end of the action.</param>
    /// <returns>A callback that records the end and then calls <c>done</c>.</returns>
    Action RecordAction(Verb verb, Step step, Action done);
}
