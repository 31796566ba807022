using Ocf.Cli;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace Ocf.TestbedCli;

/// <summary>
/// Animates the demo in a terminal, redrawing the nodes and the latest events for each frame. The simulation has
/// finished before the first frame is shown, so this replays its recording at a speed that a person can follow.
/// </summary>
internal static class DemoScreen
{
    /// <summary>The duration of the animation, regardless of the length of the run.</summary>
    private static readonly TimeSpan AnimationDuration = TimeSpan.FromSeconds(8);

    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(50);

    private const int MaxEventLines = 10;

    public static async Task PlayAsync(IReadOnlyList<DemoFrame> frames, IAnsiConsole console, CancellationToken stop)
    {
        var clock = System.Diagnostics.Stopwatch.StartNew();
        var end = frames[^1].At;
        await console.Live(BuildScreen(frames, frameIndex: 0, TimeSpan.Zero)).StartAsync(async live =>
        {
            var frameIndex = 0;
            while (!stop.IsCancellationRequested)
            {
                var virtualTime = end * Math.Min(1, clock.Elapsed / AnimationDuration);
                while (frameIndex + 1 < frames.Count && frames[frameIndex + 1].At <= virtualTime) frameIndex++;
                live.UpdateTarget(BuildScreen(frames, frameIndex, virtualTime));
                live.Refresh();
                if (virtualTime >= end) return;
                await Task.Delay(RefreshInterval, CancellationToken.None);
            }
        });
    }

    /// <summary>Builds the screen as it looks after the frame with index <paramref name="frameIndex"/>.</summary>
    public static IRenderable BuildScreen(IReadOnlyList<DemoFrame> frames, int frameIndex, TimeSpan virtualTime)
    {
        var table = new Table().Border(TableBorder.Rounded).Title("[bold]three nodes, one address[/]");
        foreach (var header in (string[])["node", "state", "members it sees", "runs"]) table.AddColumn(header);
        foreach (var node in frames[frameIndex].Nodes) table.AddRow(FormatNodeRow(node));
        var events = frames.Take(frameIndex + 1).Where(frame => frame.Description != "").TakeLast(MaxEventLines);
        var eventText = string.Join('\n', events.Select(frame =>
            Markup.Escape($"{HumanFormat.RunTime(frame.At),11}  {frame.Description}")).DefaultIfEmpty(" "));
        return new Rows(
            table,
            new Markup($"[dim]virtual time {Markup.Escape(HumanFormat.RunTime(virtualTime))}[/]"),
            new Markup(eventText));
    }

    private static string[] FormatNodeRow(DemoNode node)
    {
        var color = node switch { { IsQuorate: true } => "green", { HasPower: false } => "red", _ => "yellow" };
        return
        [
            $"[bold]{Markup.Escape(node.Name)}[/]",
            $"[{color}]{Markup.Escape(node.State)}[/]",
            Markup.Escape(node.View),
            node.ActiveResources == "" ? "" : $"[bold green]{Markup.Escape(node.ActiveResources)}[/]",
        ];
    }
}
