using System.CommandLine;
using System.Text;
using Ocf.Client;
using Ocf.Scenarios;
using Argument = System.CommandLine.Argument;

namespace Ocf.Cli;

/// <summary>
/// Builds a command that makes one edit to the configuration of the running cluster. The command ends when the cluster
/// has carried out the change.
/// </summary>
internal static class EditCommand
{
    /// <param name="buildEdit">Returns the edit to make, and the resource or group that it concerns, if any.</param>
    /// <param name="skipAgentsOption">The command's option, if it has one, that skips the checks by the agents.</param>
    /// <param name="awaitFurtherSteps">Waits for any further steps that the change needs.</param>
    public static Command Create(
        string name, string description, Argument[] arguments, Terminal terminal,
        Func<ParseResult, ValueTask<(FileEdit Edit, string? Subject)>> buildEdit, Option<bool>? skipAgentsOption = null,
        Func<RunningCluster, Task>? awaitFurtherSteps = null)
    {
        var socket = LocalNode.SocketOption();
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        var dryRun = ChangeCommand.DryRunOption();
        var noWait = ConfigCommand.NoWaitOption();
        var force = ConfigCommand.ForceOption();
        var command = new Command(name, description) { socket, timeout, dryRun, noWait, force };
        foreach (var argument in arguments) command.Add(argument);
        command.SetAction((parsed, cancellation) => AppliedChange.RunAsync(
            new RunningCluster(parsed.GetValue(socket), TimeSpan.FromSeconds(parsed.GetValue(timeout)), cancellation),
            async cluster =>
            {
                var (fileEdit, subject) = await buildEdit(parsed);
                // With --may-exist, creating an object that already exists with the same settings is no error.
                if (MayExistOption.IsGiven(parsed)) fileEdit = new MayExist(fileEdit);
                var applier = new ConfigurationApplier(cluster, terminal, new ChangeOptions
                {
                    IsForced = parsed.GetValue(force),
                    IsDryRun = parsed.GetValue(dryRun),
                    SkipsAgents = skipAgentsOption is not null && parsed.GetValue(skipAgentsOption),
                });
                // Read the status before the edit, so that older failures are not blamed on the edit. The status also
                // resolves a clone's name in Pacemaker's style, such as db-clone.
                var statusBefore = subject is null || parsed.GetValue(dryRun) ? null : await cluster.StatusAsync();
                if (subject is not null) subject = statusBefore?.ResolveCloneName(subject) ?? subject;
                // The change is null after a dry run.
                var change = await applier.EditAsync(file => ApplyAndPrintNotes(fileEdit, file, terminal));
                if (change is null || parsed.GetValue(noWait)) return;
                if (awaitFurtherSteps is not null) await awaitFurtherSteps(cluster);
                // Null if all is as requested; otherwise a reason why, for example, the resource does not run.
                var unmetReason = await change.WaitForOutcomeAsync(subject, statusBefore);
                terminal.Output.WriteLine(unmetReason is null ? "done" : $"done, but {unmetReason}");
            }));
        return command;
    }

    private static byte[] ApplyAndPrintNotes(FileEdit fileEdit, byte[] file, Terminal terminal)
    {
        var changed = ApplyEdit(fileEdit, file);
        foreach (var note in fileEdit.Notes) terminal.Error.WriteLine($"note: {note}");
        return changed;
    }

    /// <summary>Applies an edit to the content of a cluster file, and returns the new content.</summary>
    /// <exception cref="CommandFailure">The edit cannot be applied.</exception>
    public static byte[] ApplyEdit(FileEdit fileEdit, byte[] file)
    {
        var text = Encoding.UTF8.GetString(file);
        if (fileEdit.Change(text, out var fault) is { } changed)
        {
            // If a command changes a mode such as maintenance-mode, a marker comment in the file records that.
            if (fileEdit is SetProperties) changed = CommandedModes.MarkChangedModes(text, changed);
            return Encoding.UTF8.GetBytes(changed);
        }

        var code = fault?.Kind switch
        {
            EditFaultKind.Unknown => ExitCode.NoSuchObject,
            EditFaultKind.Exists => ExitCode.Exists,
            _ => ExitCode.Usage,
        };
        throw new CommandFailure(code, $"{fault?.Text}");
    }
}
