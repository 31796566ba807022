using Ocf.Kernel;

namespace Ocf.Monitoring;

/// <summary>The interface of the component that serves this node's changes and inventory to monitors.</summary>
internal interface IMonitoring : IComponent
{
    /// <summary>
    /// Connects the component to its recorder before the node starts. Without this call, as in the simulator, the
    /// answers are empty.
    /// </summary>
    /// <param name="recorder">Holds the history of changes and the data for the inventory.</param>
    /// <param name="syncLatency">Reads the histogram of waits for the journal to become durable.</param>
    /// <param name="post">Queues an event that the host delivers as a command after the current step.</param>
    void Attach(ChangeRecorder recorder, Func<LatencySummary> syncLatency, Action<Event> post);
}
