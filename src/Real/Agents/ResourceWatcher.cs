using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Detects the failure of a running resource between two monitors. A resource may name a PID file, a control group, a
/// port or a file. Each is watched for as long as the agent reports the resource as running.
/// </summary>
/// <param name="report">Called when a watched object disappears.</param>
internal sealed class ResourceWatcher(ClusterConfiguration configuration, Action<ResourceProcessEnded> report)
    : IDisposable
{
    /// <summary>The watches, each with the id of the last agent call that found the resource running.</summary>
    private readonly Dictionary<(string Resource, WatchTarget Sign), (PassiveWatch Watch, long Call)> _watched = [];

    /// <summary>Starts, keeps or ends a resource's watches, according to the result of an agent's action.</summary>
    public void OnAgentEnded(AgentCall call, AgentReply reply)
    {
        foreach (var (target, create) in ListWatches(call.Definition.Watch))
            lock (_watched)
            {
                var key = (call.Definition.Id, target);
                if (!IsConfigured(key)) continue;
                var watch = _watched.TryGetValue(key, out var existing) ? existing.Watch : null;
                // Any action other than a monitor may have replaced the process.
                if (call.Action != AgentAction.Monitor) watch?.Dispose();
                if (!AgentVerdict.LeavesRunning(call.Action, reply)) continue;

                // Start a new watch, unless the existing one is still running.
                if (watch is not { IsOver: false }) watch = create().Start(() => OnTargetDisappeared(key));
                _watched[key] = (watch, call.Id);
            }
    }

    /// <summary>
    /// Ends the watches that the next configuration lacks. Its new watches begin with the next monitor.
    /// </summary>
    public void ApplyConfiguration(ClusterConfiguration next)
    {
        lock (_watched)
        {
            configuration = next;
            foreach (var key in _watched.Keys.Where(each => !IsConfigured(each)).ToArray())
                if (_watched.Remove(key, out var removed))
                    removed.Watch.Dispose();
        }
    }

    public void Dispose()
    {
        lock (_watched)
            foreach (var (watch, _) in _watched.Values)
                watch.Dispose();
    }

    /// <summary>Lists the objects that a resource's options name, each with a factory for its watch.</summary>
    private static IEnumerable<(WatchTarget Sign, Func<PassiveWatch> Create)> ListWatches(WatchOptions watch)
    {
        if (watch.PidFile != "")
            yield return (new("its process has ended", watch.PidFile), () => new ProcessWatch(watch.PidFile));
        if (watch.Cgroup != "")
            yield return (new("its control group is empty", watch.Cgroup), () => PresenceWatch.ForCgroup(watch.Cgroup));
        if (watch.Port != 0)
            yield return (new("its port is closed", $"{watch.Port}"), () => PresenceWatch.ForPort(watch.Port));
        if (watch.File != "")
            yield return (new("its file has vanished", watch.File), () => PresenceWatch.ForFile(watch.File));
    }

    private bool IsConfigured((string Resource, WatchTarget Sign) key)
    {
        var index = configuration.FindResource(key.Resource);
        return index >= 0 && ListWatches(configuration.Resources[index].Watch).Any(each => each.Sign == key.Sign);
    }

    private void OnTargetDisappeared((string Resource, WatchTarget Sign) key)
    {
        lock (_watched)
        {
            // Report nothing if the watch has meanwhile been removed, or replaced by a running one.
            if (_watched.GetValueOrDefault(key) is ({ IsOver: true }, var call))
                report(new ResourceProcessEnded(key.Resource, call, key.Sign.Reason));
        }
    }

    /// <summary>Identifies one watched object of a resource.</summary>
    /// <param name="Reason">The failure reason to report when the object disappears.</param>
    /// <param name="Location">The file, control group or port.</param>
    private readonly record struct WatchTarget(string Reason, string Location);
}
