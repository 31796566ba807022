using Ocf.Changes;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// Shows the steps and consequences of applying a new cluster file, for a dry run or a confirmation prompt.
/// </summary>
internal static class ChangePreview
{
    private const string What = "with this change";

    /// <param name="decided">The cluster's answer to the dry run of the change.</param>
    public static async Task PrintAsync(
        RunningCluster cluster, byte[] file, ChangeDecided decided, ChangeOptions options, Terminal terminal)
    {
        terminal.DryRun.Changes ??= false;
        terminal.DryRun.Refusals.AddRange(RefusalsOf(decided, options));
        if (decided.Outcome != ChangeOutcome.Unchanged)
            Previews.Print(What, await ForeseeAsync(cluster, file, decided), terminal);
    }

    /// <summary>
    /// Does a dry run, and asks the user to confirm harmful consequences. Scripts skip this extra check, so that they
    /// are not slowed; their output still names a loss of quorum or of clients.
    /// </summary>
    public static async Task ConfirmAsync(
        RunningCluster cluster, byte[] file, ulong expected, ChangeOptions options, Terminal terminal)
    {
        try
        {
            var decided = await cluster.Client.Configuration.ChangeAsync(
                file, expected, options with { IsDryRun = true, Timeout = cluster.RemainingTime }, cluster.Stop);
            if (decided.Outcome == ChangeOutcome.Unchanged || RefusalsOf(decided, options).Any()) return;
            var found = (await ForeseeAsync(cluster, file, decided)).Consequences;
            Previews.Confirm(What, found, terminal);
            if (found.Any(each => each.IsHarmful)) cluster.RestartTimeout();
        }
        catch (Exception fault) when (fault is OutcomeUnknownException or RequestRefusedException)
        {
            terminal.Error.WriteLine($"warning: the consequences were not checked: {fault.Message}");
        }
    }

    /// <summary>Returns the reasons why the change would be refused, without those that --force overrides.</summary>
    private static IEnumerable<string> RefusalsOf(ChangeDecided decided, ChangeOptions options) =>
        decided.Outcome == ChangeOutcome.Outdated
            ? ["another change came first"]
            : from each in decided.Objections where !(each.CanBeForced && options.IsForced) select each.Why;

    /// <summary>
    /// Asks the cluster what the change would do. If the nodes must restart for it, the effect on all clients is added.
    /// </summary>
    private static async Task<Previewed> ForeseeAsync(RunningCluster cluster, byte[] file, ChangeDecided decided)
    {
        var preview = await cluster.Client.Configuration.ForeseeAsync(file, decided, cluster.Stop);
        return decided.RestartsFor.Count == 0
            ? preview
            : preview with { Consequences = [.. preview.Consequences, Consequences.OfAllClients()] };
    }
}
