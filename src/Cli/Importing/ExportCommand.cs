using System.CommandLine;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf export</c>: converts a <c>cluster.yaml</c> into the files of Pacemaker, Corosync and SBD.</summary>
internal static class ExportCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("FILE") { Description = "A cluster.yaml; - reads the standard input" };
        var part = new Option<string>("--part")
        {
            Description = "The file to print: the CIB, corosync.conf or /etc/sysconfig/sbd",
            DefaultValueFactory = _ => "cib",
        };
        part.AcceptOnlyFromAmong("cib", "corosync", "sbd");
        var command = new Command("export", "Print a cluster.yaml as a Pacemaker cluster") { file, part };
        command.SetAction(parsed =>
        {
            var path = parsed.GetRequiredValue(file);
            var text = ClusterText.Read(path, terminal);
            var export = Export(path, text, terminal);
            terminal.Output.Write(parsed.GetValue(part) switch
            {
                "corosync" => export.Corosync,
                "sbd" => export.Sbd ?? throw new CommandFailure(
                    ExitCode.Usage, $"{path} has no watchdog or poison pill, so it needs no SBD"),
                _ => export.Cib,
            });
            foreach (var line in GetWarningsAndNotes(export, text, parsed.GetValue(part) == "cib"))
                terminal.Error.WriteLine($"{path}: {line}");
            return ExitCode.Success;
        });
        return command;
    }

    private static ClusterExport Export(string path, string text, Terminal terminal)
    {
        if (!InputFormat.MayBeYaml(text))
            throw new CommandFailure(
                ExitCode.Usage, $"{path} is no cluster.yaml; 'ocf import' makes one from the files of Pacemaker");
        try
        {
            return new ClusterExport(ClusterSource.ReadYaml(path, text, terminal));
        }
        catch (System.Xml.XmlException fault)
        {
            throw new CommandFailure(ExitCode.BadConfiguration, $"{path} cannot be exported: {fault.Message}");
        }
    }

    private static IEnumerable<string> GetWarningsAndNotes(ClusterExport export, string text, bool isCib)
    {
        foreach (var warning in export.Warnings) yield return $"warning: {warning}";
        var source = new SourceText(fileName: "", text);
        if (YamlTree.Read(source, new Diagnostics(source)) is YamlMapping file && file.Find("access") is not null)
            yield return "warning: access is lost: Pacemaker admits the group haclient, and has ACLs";
        if (!isCib) yield break;
        yield return "note: a CIB holds no addresses, quorum or timing: '--part corosync' prints corosync.conf";
        if (export.Sbd is not null) yield return "note: the fencing needs SBD: '--part sbd' prints its settings";
        foreach (var note in export.Notes) yield return $"note: {note}";
    }
}
