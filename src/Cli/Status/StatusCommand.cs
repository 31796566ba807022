using System.CommandLine;
using Ocf.Client;
using Ocf.Resources;
using Ocf.StandIns;

namespace Ocf.Cli;

/// <summary><c>ocf status</c>: prints the state of the cluster as this machine's node sees it.</summary>
internal static class StatusCommand
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long to wait for the survival forecast, which says what services the failure of each node would cost. A
    /// large cluster needs longer after a change; the node then keeps computing, so that a later status has the result.
    /// </summary>
    private static readonly TimeSpan SurvivalTimeout = TimeSpan.FromMilliseconds(250);

    public static Command Create(Terminal terminal)
    {
        var socket = LocalNode.SocketOption();
        var format = new Option<string>("--output-as", "-o")
        {
            Description = "text, json, xml, or oneline with the exit codes of a Nagios plug-in",
            HelpName = "FORMAT",
            DefaultValueFactory = _ => "text",
        };
        format.AcceptOnlyFromAmong("text", "json", "xml", "oneline");
        var watch = new Option<bool>("--watch", "-w") { Description = "Follow it until Ctrl-C, as crm_mon does" };
        var attributes = new Option<bool>("--attributes", "-A")
        {
            Description = "Also show the node attributes (for administrators)",
        };
        var counters = new Option<bool>("--counters")
        {
            Description = "Also show the counters of this node's components, which JSON always has",
        };
        var full = new Option<bool>("--full")
        {
            Description = "Shorten no list, and also show the node attributes (for administrators)",
        };
        var command = new Command("status", "Show the cluster as this machine's node sees it")
        {
            socket, format, watch, full, attributes, counters,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var isFull = parsed.GetValue(full);
            var display = new Form(
                parsed.GetValue(format) ?? "text", isFull || parsed.GetValue(attributes), parsed.GetValue(counters),
                isFull);
            if (display is { Format: "oneline", ShowsAttributes: true })
                throw new CommandFailure(
                    ExitCode.Usage, $"{(isFull ? full : attributes).Name} needs the format text, json or xml");
            if (display is { Format: "oneline" or "xml", ShowsCounters: true })
                throw new CommandFailure(ExitCode.Usage, "--counters needs the format text or json");
            return parsed.GetValue(watch)
                ? await WatchAsync(parsed.GetValue(socket), display, terminal, stop)
                : PrintOnce(parsed.GetValue(socket), display, terminal);
        });
        return command;
    }

    /// <summary>
    /// Polls the status. On a terminal it redraws the screen; to a pipe it writes only a status that has changed. The
    /// watch continues while the node is down.
    /// </summary>
    private static async Task<int> WatchAsync(string? socket, Form display, Terminal terminal, CancellationToken stop)
    {
        // These ANSI sequences move the cursor home and erase the screen.
        var clearScreen = terminal.IsOutputInteractive ? "\e[H\e[J" : "";
        // The status text (without its times) or the error message that was shown last.
        var lastOutput = "";
        while (!IsOutputClosed())
        {
            try
            {
                // Keep the first socket that is found. Otherwise another node that starts on this machine, or its stale
                // socket, would switch the watch to a different cluster.
                socket ??= LocalNode.ResolveSocketPath(socket: null);
                var status = await ReadAsync(socket, display, stop);
                // Detect changes in a text without the current time and the ages, which differ at every poll.
                var devices = status.Details.Devices.Select(each => each with { AnsweredSecondsAgo = null });
                var details = status.Details with { Devices = [.. devices] };
                var comparableText = Render(status with { Details = details }, now: default);
                if (comparableText != lastOutput || terminal.IsOutputInteractive)
                    terminal.Output.Write(clearScreen + Render(status, DateTimeOffset.UtcNow));
                lastOutput = comparableText;
            }
            catch (CommandFailure failure) when (failure.ExitCode == ExitCode.NotConnected)
            {
                if (failure.Message != lastOutput)
                {
                    lastOutput = failure.Message;
                    terminal.Output.Write(clearScreen);
                    terminal.Error.WriteLine($"ocf: waiting: {lastOutput}");
                }
            }

            await Task.Delay(WatchInterval, stop);
        }

        return ExitCode.Success;

        string Render(ClusterStatus status, DateTimeOffset now)
        {
            using var text = new StringWriter();
            var wrappingWriter = terminal.Output is WrappingWriter ? new WrappingWriter(text, terminal.Columns) : null;
            Write(status, display, now, new Terminal(wrappingWriter ?? (TextWriter)text, terminal.Error));
            return text.ToString();
        }
    }

    /// <summary>
    /// Returns whether the reader of standard output (descriptor 1) has gone. .NET ignores a broken pipe, so a watch
    /// would otherwise outlive a reader such as <c>grep -m1</c>. The poll requests no events, so it reports only an
    /// error or a hang-up.
    /// </summary>
    private static bool IsOutputClosed() => Real.Libc.Poll([new() { Descriptor = 1 }], count: 1, milliseconds: 0) > 0;

    /// <summary>
    /// Fetches the status, the attributes if requested, and the survival forecast. A node of an earlier release cannot
    /// give that forecast.
    /// </summary>
    private static async Task<ClusterStatus> ReadAsync(string? socket, Form display, CancellationToken stop)
    {
        var status = await LocalNode.StatusWithFactsAsync(socket, explain: "", stop);
        if (display.ShowsAttributes)
            status = status with { Attributes = await LocalNode.CallAsync(socket, StatusAttributes.ReadAsync, stop) };
        if (status.IsOfEarlierRelease) return status;
        try
        {
            // A cluster without resources or fence devices may only be providing membership to Pacemaker.
            if (status is { Resources: [], Details.Devices: [] }
                && await LocalNode.CallAsync(socket, PacemakerPresence.IsRunningAsync, stop))
                return WithUnknownSurvival(status with { IsBesidePacemaker = true }, "Pacemaker decides");

            return status with
            {
                Survival = await LocalNode.CallAsync(
                    socket, (node, cancellation) => node.GetSurvivalAsync(SurvivalTimeout, cancellation), stop),
            };
        }
        catch (CommandFailure failure)
        {
            return WithUnknownSurvival(status, failure.Message);
        }
    }

    /// <summary>Marks the survival forecast of every member as unknown, for the given reason.</summary>
    private static ClusterStatus WithUnknownSurvival(ClusterStatus status, string reason) => status with
    {
        Survival =
            [.. status.Nodes.Where(node => node.IsMember).Select(node => NodeSurvival.Unknown(node.Name, reason))],
    };

    private static int PrintOnce(string? socket, Form display, Terminal terminal)
    {
        try
        {
            var status = ReadAsync(socket, display, stop: default).GetAwaiter().GetResult();
            return Write(status, display, DateTimeOffset.UtcNow, terminal);
        }
        catch (CommandFailure failure) when (display.Format == "oneline")
        {
            terminal.Output.WriteLine($"CLUSTER UNKNOWN: {failure.Message}");
            return StatusOneLine.Unknown;
        }
    }

    /// <summary>Prints the status in the chosen format, and returns the exit code.</summary>
    private static int Write(ClusterStatus status, Form display, DateTimeOffset now, Terminal terminal)
    {
        switch (display.Format)
        {
            case "oneline":
                var (line, exitCode) = StatusOneLine.Format(status);
                terminal.Output.WriteLine(line);
                return exitCode;
            case "json":
                terminal.WriteBytes(stream => StatusJson.Write(status, now, stream));
                break;
            case "xml":
                terminal.WriteBytes(stream => StatusXml.Write(status, now, stream));
                break;
            default:
                new StatusText(terminal.Output, display.ShowsCounters, display.IsFull).Write(status, now);
                break;
        }

        return ExitCode.Success;
    }

    /// <summary>The output format and the optional sections that the command line has chosen.</summary>
    private sealed record Form(string Format, bool ShowsAttributes, bool ShowsCounters, bool IsFull);
}
