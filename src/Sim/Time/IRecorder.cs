using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Records a run while it happens. Only runs that will be inspected are recorded.</summary>
internal interface IRecorder
{
    /// <param name="cause">The number of the event that scheduled it.</param>
    void Record(in ScheduledEvent occurrence, long cause);

    void RecordStep(NodeId node, int component, Event @event);

    void RecordLostPacket(NodeId from, NodeId to, Message message, bool wasCut);

    /// <summary>Records the start of a scenario step, or of an action that a chaos step generated.</summary>
    /// <param name="done">The callback for the end of the action.</param>
    /// <returns>A callback that records the end and then calls <c>done</c>.</returns>
    Action RecordAction(Verb verb, Step step, Action done);
}
