using System.CommandLine;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary><c>ocf status</c>: the cluster as the node of this machine sees it.</summary>
internal static class StatusCommand
{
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
        var command = new Command("status", "Show the cluster as this machine's node sees it") { socket, format };
        command.SetAction(parsed => Run(parsed.GetValue(socket), parsed.GetValue(format) ?? "text", terminal));
        return command;
    }

    private static int Run(string? socket, string format, Terminal terminal)
    {
        try
        {
            return Write(LocalNode.Status(socket), format, terminal);
        }
        catch (CommandFailure failure) when (format == "oneline")
        {
            terminal.Output.WriteLine($"CLUSTER UNKNOWN: {failure.Message}");
            return StatusOneLine.Unknown;
        }
    }

    private static int Write(ClusterStatus status, string format, Terminal terminal)
    {
        var now = DateTimeOffset.UtcNow;
        switch (format)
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
                new StatusText(terminal.Output).Write(status, now);
                break;
        }

        return ExitCode.Success;
    }
}
