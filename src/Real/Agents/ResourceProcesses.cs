using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Watches the process, control group, port and file of each resource that names them, while its agent says that it
/// runs.
/// </summary>
internal sealed class ResourceProcesses(ClusterConfiguration configuration, Action<ResourceProcessEnded> tell)
    : IDisposable
{
    private readonly Dictionary<(int Resource, string Reason), (PassiveWatch Watch, long Call)> _watched = [];

    public void OnAgentEnded(AgentCall call, AgentReply reply)
    {
        foreach (var (reason, create) in WatchesOf(configuration.Resources[call.Resource].Watch))
            lock (_watched)
            {
                var key = (call.Resource, reason);
                var watch = _watched.TryGetValue(key, out var known) ? known.Watch : null;
                // Every other action may have replaced the process.
                if (call.Action != AgentAction.Monitor) watch?.Dispose();
                if (!AgentVerdict.LeavesRunning(call.Action, reply)) continue;
                if (watch is not { IsOver: false }) watch = create().Begin(() => OnEnded(call.Resource, reason));
                _watched[key] = (watch, call.Id);
            }
    }

    public void Dispose()
    {
        lock (_watched)
            foreach (var (watch, _) in _watched.Values)
                watch.Dispose();
    }

    private static IEnumerable<(string Reason, Func<PassiveWatch> Create)> WatchesOf(WatchOptions watch)
    {
        if (watch.PidFile != "") yield return ("its process has ended", () => new ProcessWatch(watch.PidFile));
        if (watch.Cgroup != "") yield return ("its control group is empty", () => PresenceWatch.OfCgroup(watch.Cgroup));
        if (watch.Port != 0) yield return ("its port is closed", () => PresenceWatch.OfPort(watch.Port));
        if (watch.File != "") yield return ("its file has vanished", () => PresenceWatch.OfFile(watch.File));
    }

    private void OnEnded(int resource, string reason)
    {
        lock (_watched)
            if (_watched[(resource, reason)] is ({ IsOver: true }, var call))
                tell(new ResourceProcessEnded(resource, call, reason));
    }
}
