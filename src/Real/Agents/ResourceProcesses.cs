using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>Watches the process of each resource with a <c>pid-file</c>, while its agent says that it runs.</summary>
internal sealed class ResourceProcesses(ClusterConfiguration configuration, Action<ResourceProcessEnded> tell)
    : IDisposable
{
    private readonly (ProcessWatch? Watch, long Call)[] _watched =
        new (ProcessWatch?, long)[configuration.Resources.Count];

    public void OnAgentEnded(AgentCall call, AgentReply reply)
    {
        var (index, file) = (call.Resource, configuration.Resources[call.Resource].Watch.PidFile);
        if (file == "") return;
        lock (_watched)
        {
            var watch = _watched[index].Watch;
            // Every other action may have replaced the process.
            if (call.Action != AgentAction.Monitor) watch?.Dispose();
            if (!AgentVerdict.LeavesRunning(call.Action, reply)) return;
            if (watch is not { IsOver: false }) watch = new ProcessWatch(file, () => OnEnded(index));
            _watched[index] = (watch, call.Id);
        }
    }

    public void Dispose()
    {
        lock (_watched)
            foreach (var (watch, _) in _watched)
                watch?.Dispose();
    }

    private void OnEnded(int resource)
    {
        lock (_watched)
            if (_watched[resource] is ({ IsOver: true }, var call))
                tell(new ResourceProcessEnded(resource, call));
    }
}
