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

    private const int MaxParallelLogins = 8;

    private readonly SortedDictionary<string, List<ReportFile>> _filesByNode = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();

    /// <summary>The parts that are missing from the report, each with the reason.</summary>
    public List<string> MissingParts { get; } = [];

    public bool IsEmpty => _filesByNode.Count == 0;

    public async Task GatherAsync(RemoteReports remote, CancellationToken stop)
    {
        var cluster = ClusterFileReader.Read(local.ClusterFile, fileName: "").Value?.Cluster
            ?? throw new CommandFailure(
                ExitCode.NotConnected, "--all needs the list of nodes: start this node, or name a valid --config");
        // If the local node did not answer, work out which node of the cluster file this machine is.
        var self = cluster.FindNode(local.Node) is { } localNode
            ? NodeSet.Of(localNode)
            : await Identity.FindAsync(cluster, dataDirectory: null, new HostNames(dataDirectory: null));
        var lengthPerNode = Math.Min(MaxLength / cluster.AllNodes.Count, ReportArchive.MaxBytes);
        var parallelOptions =
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelLogins, CancellationToken = stop };
        await Parallel.ForEachAsync(cluster.AllNodes.Select(each => each), parallelOptions, async (id, cancel) =>
        {
            var node = cluster.Nodes[id.Index];
            try
            {
                var isLocal = self == NodeSet.Of(id);
                if (isLocal)
                {
                    foreach (var gap in local.MissingParts) Warn(node, $"warning: the report lacks {gap}");
                }

                var files =
                    isLocal ? local.GetFiles() : await remote.FetchAsync(node, line => Warn(node, line), cancel);
                lock (_gate) Add(node.Name, files, lengthPerNode);
            }
            catch (IOException fault)
            {
                lock (_gate) MissingParts.Add($"node {node.Name}: {fault.Message}");
            }
        });
        MissingParts.Sort(StringComparer.Ordinal);
    }

    /// <summary>
    /// Adds a node's files within its share of the size limit. The log is cut to its tail, at most a quarter of the
    /// share. The other files are added smallest first, while they fit.
    /// </summary>
    public void Add(string node, IEnumerable<ReportFile> files, int lengthPerNode)
    {
        var includedFiles = new List<ReportFile>();
        _filesByNode[node] = includedFiles;
        var remainingLength = lengthPerNode;
        var withTrimmedLog = files.Select(
            each => each.Name == SupportReport.LogFileName ? each with { Text = TrimLog(each.Text) } : each);
        var logFirst =
            withTrimmedLog.OrderBy(each => each.Name != SupportReport.LogFileName).ThenBy(each => each.Text.Length);
        foreach (var file in logFirst)
        {
            remainingLength -= file.Text.Length;
            if (remainingLength >= 0) includedFiles.Add(file);
            else MissingParts.Add($"{node}/{file.Name}: it is too large; run 'ocf report' on that node");
        }

        string TrimLog(string log)
        {
            if (log.Length <= lengthPerNode / 4) return log;
            MissingParts.Add(
                $"the start of {node}/{SupportReport.LogFileName}: it is too large; run 'ocf report' on that node");
            var lineEnd = log.IndexOf('\n', log.Length - lengthPerNode / 4);
            return lineEnd >= 0 ? log[(lineEnd + 1)..] : "";
        }
    }

    public IEnumerable<ReportFile> GetFiles()
    {
        var summary = $"ocf {VersionAction.Version} on {Environment.MachineName}, {DateTimeOffset.UtcNow:u}\n"
            + $"nodes: {string.Join(", ", _filesByNode.Keys)}\ntimeline.log is ordered by the clocks of the nodes\n"
            + string.Concat(MissingParts.Select(gap => $"missing: {gap}\n"));
        yield return new ReportFile("summary.txt", local.Redact(summary));
        var logs =
            from node in _filesByNode
            from file in node.Value
            where file.Name == SupportReport.LogFileName
            select (node.Key, file.Text);
        yield return new ReportFile("timeline.log", LogTimeline.Merge([.. logs]));
        foreach (var (node, files) in _filesByNode)
        foreach (var file in files)
            yield return file with { Name = $"{node}/{file.Name}" };
    }

    private void Warn(NodeConfiguration node, string line)
    {
        lock (_gate) warnings.WriteLine($"{node.Name}: {line}");
    }
}
