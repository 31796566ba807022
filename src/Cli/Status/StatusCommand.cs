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
    /// How long to wait for the forecast of single node failures. A large cluster needs longer after a change; the node
    /// then keeps computing, so that a later status has the result.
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
            var form = new Form(
                parsed.GetValue(format) ?? "text", isFull || parsed.GetValue(attributes), parsed.GetValue(counters),
                isFull);
            if (form is { Format: "oneline", HasAttributes: true })
                throw new CommandFailure(
                    ExitCode.Usage, $"{(isFull ? full : attributes).Name} needs the format text, json or xml");
            if (form is { Format: "oneline" or "xml", HasCounters: true })
                throw new CommandFailure(ExitCode.Usage, "--counters needs the format text or json");
            return parsed.GetValue(watch)
                ? await WatchAsync(parsed.GetValue(socket), form, terminal, stop)
                : Run(parsed.GetValue(socket), form, terminal);
        });
        return command;
    }

    /// <summary>
    /// Polls the status. On a terminal it redraws the screen; to a pipe it writes only a status that has changed. The
    /// watch continues while the node is down.
    /// </summary>
    private static async Task<int> WatchAsync(string? socket, Form form, Terminal terminal, CancellationToken stop)
    {
        // These ANSI sequences move the cursor home and erase the screen.
        var clear = terminal.OutputIsLive ? "\e[H\e[J" : "";
        var last = "";
        while (!IsOutputClosed())
        {
            try
            {
                // Keep the first socket that is found. Otherwise another node that starts on this machine, or its stale
                // socket, would switch the watch to a different cluster.
                socket ??= LocalNode.PathOf(socket: null);
                var status = await ReadAsync(socket, form, stop);
                // Detect changes in a text without the current time and the ages, which differ at every poll.
                var devices = status.Details.Devices.Select(each => each with { AnsweredSecondsAgo = null });
                var details = status.Details with { Devices = [.. devices] };
                var timeless = TextOf(status with { Details = details }, now: default);
                if (timeless != last || terminal.OutputIsLive)
                    terminal.Output.Write(clear + TextOf(status, DateTimeOffset.UtcNow));
                last = timeless;
            }
            catch (CommandFailure failure) when (failure.ExitCode == ExitCode.NotConnected)
            {
                if (failure.Message != last)
                {
                    last = failure.Message;
                    terminal.Output.Write(clear);
                    terminal.Error.WriteLine($"ocf: waiting: {last}");
                }
            }

            await Task.Delay(WatchInterval, stop);
        }

        return ExitCode.Success;

        string TextOf(ClusterStatus status, DateTimeOffset now)
        {
            using var text = new StringWriter();
            var screen = terminal.Output is WrappingWriter ? new WrappingWriter(text, terminal.Columns) : null;
            Write(status, form, now, new Terminal(screen ?? (TextWriter)text, terminal.Error));
            return text.ToString();
        }
    }

    /// <summary>
    /// Returns whether the reader of standard output has gone. .NET ignores a broken pipe, so a watch would otherwise
    /// outlive a reader such as <c>grep -m1</c>.
    /// </summary>
    private static bool IsOutputClosed() => Real.Libc.Poll([new() { Descriptor = 1 }], count: 1, milliseconds: 0) > 0;

    /// <summary>
    /// Fetches the status, the attributes if requested, and the forecast of what the failure of each node would cost.
    /// </summary>
    private static async Task<ClusterStatus> ReadAsync(string? socket, Form form, CancellationToken stop)
    {
        var status = await LocalNode.StatusWithFactsAsync(socket, explain: "", stop);
        if (form.HasAttributes)
            status = status with { Attributes = await LocalNode.CallAsync(socket, StatusAttributes.ReadAsync, stop) };
        if (status.IsOfEarlierRelease) return status;
        try
        {
            // A cluster without resources or fence devices may only be providing membership to Pacemaker.
            if (status is { Resources: [], Details.Devices: [] }
                && await LocalNode.CallAsync(socket, PacemakerPresence.RunsAsync, stop))
                return WithUnknownSurvival(status with { IsBesidePacemaker = true }, "Pacemaker decides");

            return status with
            {
                Survival = await LocalNode.CallAsync(
                    socket, (node, limit) => node.GetSurvivalAsync(SurvivalTimeout, limit), stop),
            };
        }
        catch (CommandFailure failure)
        {
            return WithUnknownSurvival(status, failure.Message);
        }
    }

    private static ClusterStatus WithUnknownSurvival(ClusterStatus status, string why) => status with
    {
        Survival = [.. status.Nodes.Where(node => node.IsMember).Select(node => NodeSurvival.Unknown(node.Name, why))],
    };

    private static int Run(string? socket, Form form, Terminal terminal)
    {
        try
        {
            var status = ReadAsync(socket, form, stop: default).GetAwaiter().GetResult();
            return Write(status, form, DateTimeOffset.UtcNow, terminal);
        }
        catch (CommandFailure failure) when (form.Format == "oneline")
        {
            terminal.Output.WriteLine($"CLUSTER UNKNOWN: {failure.Message}");
            return StatusOneLine.Unknown;
        }
    }

    private static int Write(ClusterStatus status, Form form, DateTimeOffset now, Terminal terminal)
    {
        switch (form.Format)
        {
            case "oneline":
                var (line, exitCode) = StatusOneLine.Of(status);
                terminal.Output.WriteLine(line);
                return exitCode;
            case "json":
                terminal.WriteBytes(stream => StatusJson.Write(status, now, stream));
                break;
            case "xml":
                terminal.WriteBytes(stream => StatusXml.Write(status, now, stream));
                break;
            default:
                new StatusText(terminal.Output, form.HasCounters, form.IsFull).Write(status, now);
                break;
        }

        return ExitCode.Success;
    }

    private sealed record Form(string Format, bool HasAttributes, bool HasCounters, bool IsFull);
}
