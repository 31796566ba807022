using System.Runtime.InteropServices;
using System.Text;
using Ocf.Client;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// Collects the state, configuration and log of one node for a support report. It needs no quorum, and lists each part
/// that it cannot get in <see cref="MissingParts"/>.
/// </summary>
/// <param name="runCommand">Runs another command of this program.</param>
internal sealed class SupportReport(Func<IReadOnlyList<string>, Terminal, Task<int>> runCommand, CancellationToken stop)
{
    public const string LogFileName = "node.log";

    private const int MaxLogBytes = 16 << 20;
    private const int MaxTraces = 50;

    private readonly Redactor _redactor = new();
    private readonly SortedDictionary<string, string> _files = new(StringComparer.Ordinal);

    public List<string> MissingParts { get; } = [];

    public bool IsEmpty => _files.Count == 0;

    /// <summary>The name of the node; empty if it does not answer.</summary>
    public string Node { get; private set; } = "";

    /// <summary>
    /// The unredacted cluster file, from which the secrets to mask are known. It is the file in force, or else the one
    /// on disk. Null if there is neither.
    /// </summary>
    public byte[]? ClusterFile { get; private set; }

    /// <summary>Adds the replicated state, the status, and the traces of resources that have failed here.</summary>
    /// <exception cref="RequestRefusedException">The user is no administrator.</exception>
    public async Task AddNodeAsync(string? socket)
    {
        try
        {
            var path = LocalNode.ResolveSocketPath(socket);
            using (var limit = ClientCommand.CreateTimeoutSource(LocalNode.Timeout, stop))
                await AddReplicatedAsync(new Cluster(path), limit.Token);
            await AddCommandOutputAsync("status.txt", "status", "--socket", path);
            await AddCommandOutputAsync("status.json", "status", "-o", "json", "--socket", path);
            await AddCommandOutputAsync("liveness.txt", "node", "liveness", "--socket", path);
            var status = await LocalNode.StatusAsync(path, stop);
            Node = status.Details.Node;
            var failed = status.Resources.Where(
                each => each.Instances.Any(instance => instance.Node == Node && instance.Reason != ""));
            foreach (var resource in failed.Take(MaxTraces))
                await AddCommandOutputAsync(
                    $"traces/{resource.Id}.txt", "resource", "trace", resource.Id, "--socket", path);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            MissingParts.Add("the state of the node: it does not answer");
        }
        catch (Exception fault) when (
            fault is CommandFailure or NodeUnavailableException or OutcomeUnknownException
                or RequestRefusedException { IsForbidden: false })
        {
            MissingParts.Add($"the state of the node: {fault.Message}");
        }
    }

    public void AddClusterFile(string path)
    {
        try
        {
            AddConfiguration("cluster-on-disk.yaml", InputFiles.ReadBytes(path));
        }
        catch (CommandFailure fault)
        {
            MissingParts.Add($"the cluster file: {fault.Message}");
        }
    }

    /// <param name="file">The log file, or null to read the journal.</param>
    public async Task AddLogAsync(string? file, string since)
    {
        try
        {
            if (ClusterFile is null)
                throw new IOException("its secrets are unknown without the cluster file; see --config");
            _files[LogFileName] = file is null ? await ReadJournalAsync(since) : ReadTail(file);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            MissingParts.Add($"the log: {fault.Message}");
        }
    }

    public string Redact(string text) => _redactor.RedactText(text);

    public List<ReportFile> GetFiles()
    {
        _files["summary.txt"] = $"ocf {VersionAction.Version} on {Environment.MachineName}, {DateTimeOffset.UtcNow:u}\n"
            + $"{RuntimeInformation.OSDescription}, kernel {Environment.OSVersion.Version}, "
            + $"{RuntimeInformation.OSArchitecture}, {HumanFormat.Count(Environment.ProcessorCount, "processor")}\n"
            + string.Concat(MissingParts.Select(gap => $"missing: {gap}\n"));
        return [.. _files.Select(each => new ReportFile(each.Key, Redact(each.Value)))];
    }

    /// <summary>Adds the files that come from the replicated state: configurations, histories and attributes.</summary>
    private async Task AddReplicatedAsync(Cluster node, CancellationToken cancellation)
    {
        AddConfiguration("cluster.yaml", (await node.Configuration.GetAsync(cancellation)).File);
        var entries = await node.State.ListKnownAsync(ConfigurationChanges.Prefix, cancellation);
        var history = ConfigurationChanges.HistoryOf(
            entries.Select(each => new ClusterEntry(each.Key, each.Value, Revision: 0)));
        foreach (var (number, text) in history)
            if (ConfigurationChange.Parse(text) is { } change)
                AddConfiguration($"revisions/{number}.yaml", change.File, $"# {change.At:u} by {change.By}\n");
        await AddEntriesAsync(
            "fence-history.txt", FenceHistoryLine.Prefix, each => FenceHistoryLine.FormatFields(each.Value));
        await AddEntriesAsync("resource-history.txt", StateTopic.PrefixOf(ResourceHistory.Key), each => each.Value);
        await AddEntriesAsync("attributes.txt", AttributeName.Prefix, each =>
            $"{each.Key}: {(Secrets.IsSecret(each.Key, each.Value) ? Secrets.MaskText : each.Value)}");
        // Keep the lines that begin with a time ("at="), and the lines about the cluster's own keys. Lines about
        // applications' keys are left out, because those keys are application data.
        _files["audit.txt"] = string.Concat(
            from entry in await node.State.ListKnownAsync(StateTopic.PrefixOf(Topics.Audit), cancellation)
            from line in entry.Value.Split('\n')
            where line.StartsWith("at=", StringComparison.Ordinal) || line.Contains($"key=\"{ClusterEntry.Prefix}")
            select FenceHistoryLine.FormatFields(line) + "\n");

        // Adds a file with one line for each entry under the prefix, except those that are formatted as empty.
        async Task AddEntriesAsync(string name, string prefix, Func<Entry, string> format)
        {
            var found = await node.State.ListKnownAsync(prefix, cancellation);
            _files[name] = string.Concat(found.Select(format).Select(line => line == "" ? "" : line + "\n"));
        }
    }

    private void AddConfiguration(string name, byte[] file, string header = "")
    {
        if (_redactor.RedactClusterFile(Encoding.UTF8.GetString(file).TrimStart('\ufeff')) is { } text)
        {
            _files[name] = header + text;
            ClusterFile ??= file;
        }
        else MissingParts.Add($"{name}: it is not valid YAML; see 'ocf config check'");
    }

    private async Task AddCommandOutputAsync(string name, params string[] command)
    {
        var output = new StringWriter();
        var error = new StringWriter();
        if (await runCommand(command, new Terminal(output, error)) == ExitCode.Success) _files[name] = $"{output}";
        else MissingParts.Add($"{name}: {error}".TrimEnd());
    }

    private static async Task<string> ReadJournalAsync(string since)
    {
        using var children = new ChildRunner();
        string[] arguments =
            ["journalctl", "--unit=ocf", "--quiet", "--utc", "--output=short-iso-precise", $"--since={since}"];
        var pathVariable = $"PATH={Environment.GetEnvironmentVariable("PATH")}";
        var result = await children.RunAsync(
            new ChildSpec(
                "/usr/bin/env",
                arguments,
                [pathVariable],
                Input: "",
                TimeSpan.FromMinutes(1),
                IsUrgent: true) { MaxOutput = MaxLogBytes });
        if (result is { End: ChildEnd.Exited, Code: 0, Output: not "" }) return result.Output;
        throw new IOException(result.LastErrorLine == ""
            ? "the journal shows this user nothing of ocf.service; run as root, or name a file with --log"
            : $"{result.LastErrorLine}; check --since, or name a file with --log");
    }

    private static string ReadTail(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var bytes = new byte[Math.Min(file.Length, MaxLogBytes)];
        file.Seek(-bytes.Length, SeekOrigin.End);
        file.ReadExactly(bytes);
        // Drop a partial first line: it could hold part of a secret, which redaction would miss.
        var start = bytes.Length < MaxLogBytes ? 0 : Array.IndexOf(bytes, (byte)'\n') + 1;
        return Encoding.UTF8.GetString(bytes.AsSpan(start));
    }
}
