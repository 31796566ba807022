using System.CommandLine;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf import</c>: converts a Pacemaker and Corosync cluster into a <c>cluster.yaml</c>.</summary>
internal static class ImportCommand
{
    public static Command Create(Terminal terminal)
    {
        var files = new Argument<string[]>("FILE")
        {
            Description = "A CIB or a text of crmsh or pcs, with corosync.conf, /etc/sysconfig/sbd and booth.conf; "
                + "or a crm_report folder; - reads the standard input",
            Arity = ArgumentArity.OneOrMore,
        };
        var keepPacemaker = new Option<bool>("--keep-pacemaker")
        {
            Description = "Replace only Corosync: leave resources and fencing to Pacemaker",
        };
        var command = new Command("import", "Print a Pacemaker cluster as a cluster.yaml") { files, keepPacemaker };
        command.SetAction(parsed =>
        {
            var cluster =
                ClusterSource.Import(ClusterSource.ReadFiles(parsed.GetValue(files) ?? [], terminal), terminal);
            var text = parsed.GetValue(keepPacemaker)
                ? ImportedFile.WriteForCorosyncOnly(cluster, terminal)
                : ImportedFile.Write(cluster);
            terminal.Output.Write(text);
            // Validate the result, so that the administrator learns now what to fix by hand, not when the node starts.
            var validation = ClusterFileReader.Read(System.Text.Encoding.UTF8.GetBytes(text), "cluster.yaml");
            InputFiles.PrintDiagnostics(validation.Diagnostics, terminal);
            return validation.Value is null ? ExitCode.BadConfiguration : ExitCode.Success;
        });
        return command;
    }
}
