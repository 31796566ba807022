using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Collects the support reports of all nodes, each in its own folder, and merges their logs into one timeline. Each
/// node redacts its own secrets, because only that node can read its parameter files.
/// </summary>
/// <param name="local">The report of this node, whose cluster file lists the nodes.</param>
internal sealed class ClusterReport(SupportReport local, TextWriter warnings)
{
    /// <summary>The size limit of the whole report, which is divided evenly among the nodes.</summary>
    private const int MaxLength = 192 << 20;

    private const int MaxLogins = 8;

    private readonly SortedDictionary<string, List<ReportFile>> _nodes = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();

    /// <summary>The parts that are missing from the report, each with the reason.</summary>
    public List<string> Gaps { get; } = [];

    public bool IsEmpty => _nodes.Count == 0;

    public async Task GatherAsync(RemoteReports remote, CancellationToken stop)
    {
        var cluster = ClusterFileReader.Read(local.ClusterFile, fileName: "").Value?.Cluster
            ?? throw new CommandFailure(
                ExitCode.NotConnected, "--all needs the list of nodes: start this node, or name a valid --config");
        // If the local node did not answer, work out which node of the cluster file this machine is.
        var self = cluster.FindNode(local.Node) is { } answering
            ? NodeSet.Of(answering)
            : await Identity.FindAsync(cluster, dataDirectory: null, new HostNames(dataDirectory: null));
        var share = Math.Min(MaxLength / cluster.AllNodes.Count, ReportArchive.MaxBytes);
        var logins = new ParallelOptions { MaxDegreeOfParallelism = MaxLogins, CancellationToken = stop };
        await Parallel.ForEachAsync(cluster.AllNodes.Select(each => each), logins, async (id, cancel) =>
        {
            var node = cluster.Nodes[id.Index];
            try
            {
                var isLocal = self == NodeSet.Of(id);
                if (isLocal)
                {
                    foreach (var gap in local.Gaps) Warn(node, $"warning: the report lacks {gap}");
                }

                var files = isLocal ? local.Files() : await remote.FetchAsync(node, line => Warn(node, line), cancel);
                lock (_gate) Add(node.Name, files, share);
            }
            catch (IOException fault)
            {
                lock (_gate) Gaps.Add($"node {node.Name}: {fault.Message}");
            }
        });
        Gaps.Sort(StringComparer.Ordinal);
    }

    /// <summary>
    /// Adds a node's files within its share of the size limit. The log is cut to its tail, at most a quarter of the
    /// share. The other files are added smallest first, while they fit.
    /// </summary>
    public void Add(string node, IEnumerable<ReportFile> files, int share)
    {
        var kept = new List<ReportFile>();
        _nodes[node] = kept;
        var room = share;
        var fitted = files.Select(each => each.Name == SupportReport.Log ? each with { Text = Tail(each.Text) } : each);
        var logFirst = fitted.OrderBy(each => each.Name != SupportReport.Log).ThenBy(each => each.Text.Length);
        foreach (var file in logFirst)
        {
            room -= file.Text.Length;
            if (room >= 0) kept.Add(file);
            else Gaps.Add($"{node}/{file.Name}: it is too large; run 'ocf report' on that node");
        }

        string Tail(string log)
        {
            if (log.Length <= share / 4) return log;
            Gaps.Add($"the start of {node}/{SupportReport.Log}: it is too large; run 'ocf report' on that node");
            var lineEnd = log.IndexOf('\n', log.Length - share / 4);
            return lineEnd >= 0 ? log[(lineEnd + 1)..] : "";
        }
    }

    public IEnumerable<ReportFile> Files()
    {
        var summary = $"ocf {VersionAction.Version} on {Environment.MachineName}, {DateTimeOffset.UtcNow:u}\n"
            + $"nodes: {string.Join(", ", _nodes.Keys)}\ntimeline.log is ordered by the clocks of the nodes\n"
            + string.Concat(Gaps.Select(gap => $"missing: {gap}\n"));
        yield return new ReportFile("summary.txt", local.Redact(summary));
        var logs =
            from node in _nodes
            from file in node.Value
            where file.Name == SupportReport.Log
            select (node.Key, file.Text);
        yield return new ReportFile("timeline.log", LogTimeline.Merge([.. logs]));
        foreach (var (node, files) in _nodes)
        foreach (var file in files)
            yield return file with { Name = $"{node}/{file.Name}" };
    }

    private void Warn(NodeConfiguration node, string line)
    {
        lock (_gate) warnings.WriteLine($"{node.Name}: {line}");
    }
}
