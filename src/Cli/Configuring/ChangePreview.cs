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

    /// <param name="decision">The cluster's answer to the dry run of the change.</param>
    public static async Task PrintAsync(
        RunningCluster cluster, byte[] file, ChangeDecided decision, ChangeOptions options, Terminal terminal)
    {
        terminal.DryRun.WouldChange ??= false;
        terminal.DryRun.Refusals.AddRange(RefusalsOf(decision, options));
        if (decision.Outcome != ChangeOutcome.Unchanged)
            Previews.Print(Heading, await GetPreviewAsync(cluster, file, decision), terminal);
    }

    /// <summary>
    /// Does a dry run, and asks the user to confirm harmful consequences. Scripts skip this extra check, so that they
    /// are not slowed; their output still names a loss of quorum or of clients.
    /// </summary>
    public static async Task ConfirmAsync(
        RunningCluster cluster, byte[] file, ulong expectedRevision, ChangeOptions options, Terminal terminal)
    {
        try
        {
            var decision = await cluster.Client.Configuration.ChangeAsync(
                file, expectedRevision, options with { IsDryRun = true, Timeout = cluster.RemainingTime },
                cluster.Stop);
            if (decision.Outcome == ChangeOutcome.Unchanged || RefusalsOf(decision, options).Any()) return;
            var consequences = (await GetPreviewAsync(cluster, file, decision)).Consequences;
            Previews.Confirm(Heading, consequences, terminal);
            if (consequences.Any(each => each.IsHarmful)) cluster.RestartTimeout();
        }
        catch (Exception fault) when (fault is OutcomeUnknownException or RequestRefusedException)
        {
            terminal.Error.WriteLine($"warning: the consequences were not checked: {fault.Message}");
        }
    }

    /// <summary>Returns the reasons why the change would be refused, without those that --force overrides.</summary>
    private static IEnumerable<string> RefusalsOf(ChangeDecided decision, ChangeOptions options) =>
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
