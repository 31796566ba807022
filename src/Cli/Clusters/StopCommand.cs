using System.CommandLine;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf cluster stop</c>: an orderly stop of all nodes.</summary>
internal static class StopCommand
{
    private const string Name = "cluster stop";

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(2);

    public static Command Create(Terminal terminal)
    {
        var socket = LocalNode.SocketOption();
        var dryRun = ChangeCommand.DryRunOption();
        var all = new Option<bool>("--all") { Description = "Confirm that every node is meant, not only this one" };
        var timeout = NumberOption.Create(
            "--timeout",
            "SECONDS",
            "Seconds to wait",
            defaultValue: 600,
            max: (int)OrderGiven.MaxPatience.TotalSeconds);
        var command = new Command("stop", "Stop all managed resources in their order, and then all nodes")
        {
            all, socket, dryRun, timeout,
        };
        command.SetAction(async (parsed, stop) =>
        {
            // Require --all, because 'pcs cluster stop' stops only one node, and that habit must not stop the whole
            // cluster.
            if (!parsed.GetValue(all) && !parsed.GetValue(dryRun))
                throw new CommandFailure(
                    ExitCode.Usage, $"{Name}: add --all to stop every node, or stop one with 'ocf node leave'");
            var path = LocalNode.ResolveSocketPath(parsed.GetValue(socket));
            var previews = new DryRunRunner(Name, path, terminal, stop);
            if (parsed.GetValue(dryRun))
            {
                // Omit resources that are left running from the steps. They are printed as a consequence.
                var preview = await previews.GetAsync(new PreviewStop());
                DryRunRunner.Print(Name, preview with { Steps = [.. preview.Steps.Where(IsAction)] }, terminal);
                return ExitCode.Success;
            }

            var status = await LocalNode.StatusAsync(path, stop);
            var initialPreview = await previews.TryGetAsync(new PreviewStop());
            var stopping = StopAsync(path, TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop);
            await WatchAsync(stopping, initialPreview, previews, terminal);
            return PrintResult(
                status, initialPreview is { Outcome: OperatorOutcome.Done } ? initialPreview.Steps : null, terminal);
        });
        return command;
    }

    private static bool IsAction(PreviewStep step) => step.Action != PreviewStep.LeaveRunning;

    /// <summary>Returns the first predicted harm to a node, which a failed resource stop causes, or null.</summary>
    private static Consequence? FindBlocker(Previewed? preview) =>
        preview?.Consequences.FirstOrDefault(each => each is { Kind: Consequence.Node, IsHarmful: true });

    /// <summary>
    /// Waits for the cluster to stop. Meanwhile it warns of any failed resource stop, whether that failed before the
    /// command or during it.
    /// </summary>
    private static async Task WatchAsync(
        Task stopping, Previewed? initialPreview, DryRunRunner previews, Terminal terminal)
    {
        var warned = new HashSet<Consequence>();
        for (var latest = initialPreview; ; latest = await previews.TryGetAsync(new PreviewStop()))
        {
            if (FindBlocker(latest) is { } blocker && warned.Add(blocker))
                terminal.Error.WriteLine($"warning: {Name}: the cluster will {blocker.Text}");
            if (await Task.WhenAny(stopping, Task.Delay(CheckInterval)) == stopping) break;
        }

        await stopping;
    }

    private static async Task StopAsync(string socket, TimeSpan timeout, CancellationToken stop)
    {
        using var note = new InterruptionNote($"{Name}: interrupted; the nodes go on leaving");
        try
        {
            await new Cluster(socket).Orders.StopClusterAsync(timeout, stop);
        }
        catch (Exception fault) when (ExitCode.FromException(fault) is { } code)
        {
            throw new CommandFailure(code, code == ExitCode.Indeterminate
                ? $"{Name}: not known to be done: {fault.Message}; see 'ocf status' on each node"
                : $"{Name}: {fault.Message}");
        }
    }

    /// <summary>Prints which nodes have stopped or detached, and fails if a node could not be reached.</summary>
    /// <param name="before">The status before the cluster was stopped.</param>
    /// <param name="steps">
    /// The steps of the earlier dry run, used because no node is left to ask afterwards. Null if there was no dry run.
    /// </param>
    /// <param name="terminal">Receives the output.</param>
    private static int PrintResult(ClusterStatus before, IReadOnlyList<PreviewStep>? steps, Terminal terminal)
    {
        var leftRunning = steps?.Where(each => !IsAction(each)).ToList() ?? [];
        (string Word, string Nodes)[] outcomes =
        [
            ("stopped", JoinNodeNames(node => node.IsMember && !leftRunning.Exists(each => each.Node == node.Name))),
            ("detached", JoinNodeNames(node => node.IsMember && leftRunning.Exists(each => each.Node == node.Name))),
        ];
        var summary = from outcome in outcomes where outcome.Nodes != "" select $"{outcome.Word} {outcome.Nodes}";
        terminal.Output.WriteLine($"{Name}: {string.Join("; ", summary)}");
        foreach (var each in leftRunning) terminal.Output.WriteLine($"  left running: {each.Resource} on {each.Node}");
        if (steps is null)
            terminal.Error.WriteLine($"warning: {Name}: what is unmanaged or in maintenance may be left running");
        var lost = JoinNodeNames(node => node.IsUnclean);
        if (lost != "")
            throw new CommandFailure(
                ExitCode.Indeterminate, $"{Name}: could not reach {lost}; run 'systemctl stop ocf' there");
        return ExitCode.Success;

        string JoinNodeNames(Func<NodeSummary, bool> predicate) =>
            string.Join(", ", before.Nodes.Where(predicate).Select(node => node.Name));
    }
}
