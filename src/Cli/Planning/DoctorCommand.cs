using System.CommandLine;
using System.Text.Json;
using System.Xml;
using Ocf.Pacemaker;

namespace Ocf.Cli;

/// <summary><c>ocf doctor</c>: finds mistakes in the configuration of a cluster before they cause an outage.</summary>
internal static class DoctorCommand
{
    public static Command Create(Terminal terminal)
    {
        var files = new Argument<string[]>("FILE")
        {
            Description =
                $"{ClusterSource.Description}; - reads the standard input (default: the cluster of this node)",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var format = new Option<string>("--output-as", "-o")
        {
            Description = "How to print the mistakes",
            DefaultValueFactory = _ => "text",
            HelpName = "FORMAT",
        };
        format.AcceptOnlyFromAmong("text", "json");
        var socket = LocalNode.SocketOption();
        var command = new Command("doctor", "Find mistakes in the configuration of a cluster")
        {
            files, format, socket,
        };
        command.Aliases.Add("verify");
        command.SetAction(parsed =>
        {
            var paths = parsed.GetValue(files) ?? [];
            if (paths.Length > 0 && parsed.GetValue(socket) is not null)
                throw new CommandFailure(ExitCode.Usage, "name either files or the --socket of a node, not both");
            var findings = paths.Length > 0 ? Examine(paths, terminal) : ExamineRunning(parsed.GetValue(socket));
            if (parsed.GetValue(format) == "json") terminal.WriteBytes(stream => WriteJson(findings, stream));
            else WriteText(findings, terminal);
            return findings.Any(each => each.IsError) ? ExitCode.BadConfiguration : ExitCode.Success;
        });
        return command;
    }

    /// <summary>
    /// Examines the running configuration. The line numbers of the findings refer to the output of <c>ocf config
    /// show</c>.
    /// </summary>
    private static IReadOnlyList<Finding> ExamineRunning(string? socket)
    {
        var cluster = new RunningCluster(socket, LocalNode.Timeout, CancellationToken.None);
        var running = cluster.ReadAsync().GetAwaiter().GetResult();
        return ClusterFileDoctor.Examine("(ocf config show)", RevisionHeader.Add(running.Revision, running.File));
    }

    /// <summary>Examines either one <c>cluster.yaml</c>, or a Pacemaker configuration with its Corosync file.</summary>
    private static IReadOnlyList<Finding> Examine(string[] paths, Terminal terminal)
    {
        var files = ClusterSource.ReadFiles(paths, terminal);
        // MayBeYaml is also true for a text of unknown format. IsYaml accepts that only with a YAML file extension.
        if (files is [var (path, text)] && InputFormat.MayBeYaml(text) && IsYaml(path, text))
            return ClusterFileDoctor.Examine(path, text);
        var cib = CibFile.SelectFrom(files);
        var corosync = InputFormat.FindFileOfKind(files, InputKind.Corosync);
        try
        {
            var cibFindings = ClusterDoctor.Examine((cib.Path, cib.Xml), corosync, new InstalledAgents());
            // Warn of the parts of the input that could not be converted to a CIB, unless they are only cosmetic.
            var inputWarnings =
                from remark in cib.Remarks
                where remark.Impact != ImportImpact.Cosmetic
                select new Finding(
                    remark.File, remark.Line, Column: 1, "incomplete-input", IsError: false, remark.What, Cure: "");
            return [.. inputWarnings, .. cibFindings.Where(cib.IsReliable).Select(cib.MapFindingToOriginalFile)];
        }
        catch (XmlException fault)
        {
            throw cib.ToCommandFailure(fault);
        }
    }

    private static bool IsYaml(string path, string text) => Path.GetExtension(path) is ".yaml" or ".yml"
        || InputFormat.Detect(text) == InputKind.Yaml;

    private static void WriteText(IReadOnlyList<Finding> findings, Terminal terminal)
    {
        foreach (var each in findings)
        {
            var severity = each.IsError ? terminal.ColorFailure("error") : "warning";
            terminal.Output
                .WriteLine($"{each.File}:{each.Line}:{each.Column}: {severity}: {each.Problem} [{each.Kind}]");
            if (each.Cure != "") terminal.Output.WriteLine($"    {each.Cure}");
        }

        var errors = findings.Count(each => each.IsError);
        terminal.Error.WriteLine(
            $"{HumanFormat.Count(errors, "error")}, {HumanFormat.Count(findings.Count - errors, "warning")}");
    }

    private static void WriteJson(IReadOnlyList<Finding> findings, Stream stream)
    {
        using var json = new Utf8JsonWriter(stream, JsonText.Options);
        json.WriteStartArray();
        foreach (var each in findings)
        {
            json.WriteStartObject();
            json.WriteString("file", each.File);
            json.WriteNumber("line", each.Line);
            json.WriteNumber("column", each.Column);
            json.WriteString("severity", each.IsError ? "error" : "warning");
            json.WriteString("kind", each.Kind);
            json.WriteString("problem", each.Problem);
            json.WriteString("cure", each.Cure);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
