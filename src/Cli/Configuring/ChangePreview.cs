using Ocf.Changes;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// Shows the steps and consequences of applying a new cluster file, for a dry run or a confirmation prompt.
/// </summary>
internal static class ChangePreview
{
    private const string Heading = "with this change";

    /// <summary>Prints the preview for a dry run, and adds the reasons for a refusal to the dry run's report.</summary>
    /// <param name="decision">The cluster's answer to the dry run of the change.</param>
    public static async Task PrintAsync(
        RunningCluster cluster, byte[] file, ChangeDecided decision, ChangeOptions options, Terminal terminal)
    {
        // Null would mean that the command always changes something, but applying a file may change nothing.
        terminal.DryRun.WouldChange ??= false;
        terminal.DryRun.Refusals.AddRange(ListRefusals(decision, options));
        if (decision.Outcome != ChangeOutcome.Unchanged)
            DryRunRunner.Print(Heading, await GetPreviewAsync(cluster, file, decision), terminal);
    }

    /// <summary>
    /// Does a dry run, and asks the user to confirm harmful consequences. Scripts do not call this method, because the
    /// extra dry run would slow them. The output of the change itself still warns them of a loss of quorum or clients.
    /// </summary>
    public static async Task ConfirmAsync(
        RunningCluster cluster, byte[] file, ulong expectedRevision, ChangeOptions options, Terminal terminal)
    {
        try
        {
            var decision = await cluster.Client.Configuration.ChangeAsync(
                file, expectedRevision, options with { IsDryRun = true, Timeout = cluster.RemainingTime },
                cluster.Stop);
            if (decision.Outcome == ChangeOutcome.Unchanged || ListRefusals(decision, options).Any()) return;
            var consequences = (await GetPreviewAsync(cluster, file, decision)).Consequences;
            DryRunRunner.Confirm(Heading, consequences, terminal);

            // A harmful change has prompted the user, whose time to answer must not count against the timeout.
            if (consequences.Any(each => each.IsHarmful)) cluster.RestartTimeout();
        }
        catch (Exception fault) when (fault is OutcomeUnknownException or RequestRefusedException)
        {
            terminal.Error.WriteLine($"warning: the consequences were not checked: {fault.Message}");
        }
    }

    /// <summary>Returns the reasons why the change would be refused, without those that --force overrides.</summary>
    private static IEnumerable<string> ListRefusals(ChangeDecided decision, ChangeOptions options) =>
        decision.Outcome == ChangeOutcome.Outdated
            ? ["another change came first"]
            : from each in decision.Objections where !(each.CanBeForced && options.IsForced) select each.Why;

    /// <summary>
    /// Asks the cluster what the change would do. If the nodes must restart for it, the effect on all clients is added.
    /// </summary>
    private static async Task<Previewed> GetPreviewAsync(RunningCluster cluster, byte[] file, ChangeDecided decision)
    {
        var preview = await cluster.Client.Configuration.PreviewInFullAsync(file, decision, cluster.Stop);
        return decision.RestartsFor.Count == 0
            ? preview
            : preview with { Consequences = [.. preview.Consequences, Consequences.DescribeAllClientsInterrupted()] };
    }
}
