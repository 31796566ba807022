using System.Diagnostics;
using System.Text;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Tests.Operator;

/// <summary>The machines of <c>site.sh</c>, and the script of all that was done to them.</summary>
internal sealed class Site : IDisposable
{
    /// <summary>The exit code of a daemon whose machine has lost its power.</summary>
    private const int Killed = 128 + 9;

    private static int _lastPort = 21000;

    private readonly TemporaryFolder _folder = new();
    private readonly Dictionary<string, OcfProgram> _daemons = [];
    private readonly StringBuilder _script = new();
    private readonly string _prelude;

    public Site()
    {
        var (id, port) = (Environment.ProcessId, Interlocked.Increment(ref _lastPort));
        _prelude = $"OCF='{Program}' OCTETS={id / 250 % 250}.{id % 250 + 1} PORT={port}; . '{Beside.Me("site.sh")}'";
        Note($"#!/bin/sh\ncd \"$(mktemp -d)\" || exit\n{_prelude}\ntrap 'cat journal; power_off_all' EXIT");
    }

    public string Script => $"{_script}";

    /// <summary>The nodes whose daemons run.</summary>
    public string[] Running => [.. _daemons.Where(each => !each.Value.HasExited).Select(each => each.Key).Order()];

    /// <summary>Whole lines only, since an agent may be writing.</summary>
    public Act[] Journal => [.. Read("journal").Split('\n')[..^1].Select(Act.Parse)];

    /// <summary><c>OCF_PREFIX</c> is the <c>usr</c> of an unpacked package.</summary>
    private static string Program => Environment.GetEnvironmentVariable("OCF_PREFIX") is { Length: > 0 } prefix
        ? Path.Combine(Path.GetFullPath(prefix), "bin", "ocf")
        : OcfProgram.Tested;

    public Task CreateAsync(string[] nodes) => RunAsync($"create '{Beside.Me("")}' {string.Join(' ', nodes)}");

    /// <summary>Empty if there is no such file.</summary>
    public string Read(string name) => File.Exists(_folder.At(name)) ? File.ReadAllText(_folder.At(name)) : "";

    public bool Exists(string name) => File.Exists(_folder.At(name));

    public void Note(string line)
    {
        lock (_script) _script.Append(line).Append('\n');
    }

    /// <param name="end">What follows the line in the script, such as an ampersand.</param>
    public async Task<(int ExitCode, string Output)> RunAsync(string line, string end = "")
    {
        Note(line + end);
        using var shell = Start(line);
        var code = await shell.EndAsync(2 * (int)Polling.Limit.TotalSeconds);
        var printed = ((line.Contains("--dry-run") ? "" : shell.Output) + shell.Error).TrimEnd().Split('\n');
        if (code != 0 || printed is not [""]) Note($"    # exit {code}: {string.Join(" | ", printed.TakeLast(3))}");
        return (code, shell.Output);
    }

    public void Boot(string node)
    {
        Note($"boot {node} &");
        _daemons.GetValueOrDefault(node)?.Dispose();
        _daemons[node] = Start($"boot {node}");
    }

    /// <summary>
    /// Waits until the running nodes are the members, and have nothing left to do. The status guides the operator, and
    /// judges nothing.
    /// </summary>
    /// <returns>Null if they have no quorum.</returns>
    public async Task<ClusterStatus?> RestAsync(bool mayBeUnclean = false)
    {
        ClusterStatus[]? seen = null;
        await UntilAsync(
            async () =>
            {
                var length = Journal.Length;
                return await AgreedAsync(mayBeUnclean) is { } first
                    && (mayBeUnclean || first is not [{ IsQuorate: true } one, ..] || await SettlesAsync(one))
                    && (seen = await AgreedAsync(mayBeUnclean)) is not null
                    && seen.Select(Stage).SequenceEqual(first.Select(Stage)) && Journal.Length == length;
            },
            () => "the cluster does not come to rest");
        Note($"rest {string.Join(' ', Running)}");
        return seen is [{ IsQuorate: true } status, ..] ? status : null;

        static (string, ulong) Stage(ClusterStatus status) => (status.ViewName, status.Details.Revision);
    }

    public async Task UntilAsync(Func<Task<bool>> condition, Func<string> fault)
    {
        for (var waited = Stopwatch.StartNew(); !await condition();)
        {
            if (waited.Elapsed > Polling.Limit) Assert.Fail(fault());
            await Task.Delay((int)Math.Clamp(waited.ElapsedMilliseconds / 2, 100, 500));
        }

        foreach (var (node, daemon) in _daemons.Where(each => each.Value.HasExited))
            if (await daemon.EndAsync(60) is not (0 or Killed) and var code)
                Assert.Fail($"the daemon of {node} has ended with {code}");
    }

    /// <summary>The end of each node's log, and its status.</summary>
    public async Task<string> DescribeAsync()
    {
        var text = new StringBuilder();
        foreach (var node in _daemons.Keys.Order())
        {
            using var status = Start($"on {node} status; tail -n 40 {node}/log");
            await status.EndAsync(60);
            text.Append("--- ").Append(node).Append('\n').Append(status.Output);
        }

        return $"{text}";
    }

    public void Dispose()
    {
        foreach (var daemon in _daemons.Values) daemon.Dispose();
        // Agents outlive their daemons, and must not write while the folder goes.
        using (var end = Start("power_off_all")) SpinWait.SpinUntil(() => end.HasExited, Polling.Limit);
        _folder.Dispose();
    }

    /// <summary>The survivor of a pair has its quorum only after the fencing.</summary>
    private static bool IsAboutToFence(ClusterStatus status) =>
        (status.IsQuorate || status.Nodes.Count == 2) && status.Nodes.Any(each => each.IsUnclean);

    private OcfProgram Start(string line) =>
        new("/bin/sh", new DirectoryInfo(_folder.Path), "-c", $"{_prelude}; {line}");

    private Cluster ClientOf(string node) => new(_folder.At($"{node}/socket"));

    /// <summary>The status of each running node; null unless all are at rest in one view and one revision.</summary>
    private async Task<ClusterStatus[]?> AgreedAsync(bool mayBeUnclean)
    {
        var nodes = Running;
        try
        {
            var all = await Task.WhenAll(nodes.Select(node => ClientOf(node).GetStatusAsync()));
            return all.All(status => status.IsSettled && status.Details.Revision == all[0].Details.Revision
                && status.IsQuorate == all[0].IsQuorate && !status.Details.HasLeft
                && status.Nodes.Where(each => each.IsMember).Select(each => each.Name).Order().SequenceEqual(nodes)
                && (mayBeUnclean || !IsAboutToFence(status))) ? all : null;
        }
        catch (Exception fault) when (Cli.ExitCode.FromException(fault) is not null)
        {
            return null;
        }
    }

    private async Task<bool> SettlesAsync(ClusterStatus status)
    {
        try
        {
            var node = ClientOf(status.Details.Node);
            await node.Orders.SettleAsync(TimeSpan.FromSeconds(5));
            // A locked node leaves some seconds later, which any dry run shows.
            var steps = await node.Preview.CommandAsync(new(OperatorAction.Cleanup, status.Resources[0].Id));
            return steps.All(step => step.Action != PreviewStep.StopNode);
        }
        catch (Exception fault) when (Cli.ExitCode.FromException(fault) is not null)
        {
            return false;
        }
    }
}
