using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Mpi;

/// <summary><c>ocf mpi serve</c>: the launcher, which starts this node's part of each MPI job.</summary>
/// <remarks>
/// The launcher registers by holding an entry in the replicated state. A held entry lasts only while its client does.
/// A job is another held entry, which lists the job's nodes. For each job that lists this node, the launcher starts a
/// proxy: a child process that runs the job's ranks here. The proxy is ended when the job's entry disappears.
/// </remarks>
internal sealed class MpiLauncher(Cluster cluster, string? socket, RankUser user, Terminal terminal)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    // The proxies, by the key of the job's entry. A proxy that has exited stays here, so that no job starts twice.
    private readonly Dictionary<string, JobNamespace> _proxiesByJobKey = [];
    private string _lastLoggedLine = "";

    /// <summary>Runs until the process is killed. The registration and the proxies need no cleanup then.</summary>
    public async Task RunAsync()
    {
        JobNamespace.CheckPrerequisites(user);
        if (!JobNamespace.SeesUnmounts)
            Log("warning: jobs would keep the file systems of stopped resources mounted; run 'mount --make-rshared /'");
        while (true)
        {
            try
            {
                await ServeAsync();
            }
            catch (OperationCanceledException)
            {
                Log("the node has stopped or left the cluster; waiting for it");
            }
            catch (Exception fault) when (fault is IOException or TimeoutException)
            {
                Log($"waiting for the node: {fault.Message}");
            }
            catch (RequestRefusedException refused) when (!refused.IsForbidden)
            {
                Log($"waiting to register; does this node have another launcher? {refused.Message}");
            }

            await Task.Delay(RetryPause);
        }
    }

    /// <summary>Registers this launcher, and then starts and ends proxies until the registration is lost.</summary>
    private async Task ServeAsync()
    {
        var node = (await cluster.GetMembershipAsync()).Node;
        var registration = new HoldEntry(MpiJob.LauncherKeyPrefix + node, MpiJob.ProtocolVersion, IsExclusive: false);
        await using var hold = await Hold.AcquireAsync(cluster.HoldConnections, registration, CancellationToken.None);
        Log($"{node} runs MPI ranks as {user.Name}");
        try
        {
            await foreach (var update in cluster.State.WatchAsync(MpiJob.JobKeyPrefix, hold.Lost))
            {
                // IsWhole marks a snapshot of all jobs. It lists no removals, so the jobs that it lacks have ended.
                var endedKeys = update.IsWhole
                    ? _proxiesByJobKey.Keys.Except(update.Entries.Select(each => each.Key))
                    : update.Removed;
                EndProxies(endedKeys);
                // The token identifies this registration, so that a later launcher does not run the same job again.
                foreach (var entry in update.Entries) StartProxyIfNeeded(entry, new MpiHost(node, hold.Token));
            }
        }
        finally
        {
            EndProxies(_proxiesByJobKey.Keys);
        }
    }

    /// <summary>Starts a proxy if a client holds the job's entry, and the job names this launcher.</summary>
    private void StartProxyIfNeeded(Entry entry, MpiHost self)
    {
        var isHeldByClient = entry.Holder != "";
        if (!isHeldByClient || _proxiesByJobKey.ContainsKey(entry.Key)) return;
        if (MpiJob.Parse(entry.Value) is not { } job || !job.Hosts.Contains(self)) return;
        Log($"{entry.Key} from {entry.Holder}: starting {job.Command.Arguments.FirstOrDefault()}");
        string[] proxyCommand =
            [.. ProcessImage.SelfCommand, "mpi", "serve", "--user", user.Name, "--proxy", self.Node];
        _proxiesByJobKey[entry.Key] =
            JobNamespace.Start(socket is null ? proxyCommand : [.. proxyCommand, "--socket", socket], job);
    }

    private void EndProxies(IEnumerable<string> keys)
    {
        foreach (var key in keys.ToArray())
        {
            if (!_proxiesByJobKey.Remove(key, out var proxy)) continue;
            proxy.Dispose();
            Log($"{key}: ended");
        }
    }

    /// <summary>Logs a line, unless it repeats the previous one.</summary>
    private void Log(string line)
    {
        if (line != _lastLoggedLine) terminal.Error.WriteLine($"ocf: {line}");
        _lastLoggedLine = line;
    }
}
