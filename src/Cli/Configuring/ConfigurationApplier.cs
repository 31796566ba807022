using Ocf.Changes;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Sends a new cluster file to the cluster in one request, and prints the differences, the objections and the outcome.
/// </summary>
/// <remarks>
/// A resource is "outdated" if the change deletes or redefines it. The outcome <c>Outdated</c> is unrelated: it means
/// that another change has replaced the revision on which this one was based.
/// </remarks>
internal sealed class ConfigurationApplier(RunningCluster cluster, Terminal terminal, ChangeOptions options)
{
    /// <summary>The warnings printed so far, so that a retried edit does not repeat them.</summary>
    private readonly HashSet<string> _warnings = [];

    /// <summary>Parses a cluster file, and fails the command with its errors if it is invalid.</summary>
    public static ClusterFile ParseClusterFile(byte[] file, string name)
    {
        var read = ClusterFileReader.Read(file, name);
        return read.Value ?? throw new CommandFailure(
            ExitCode.Usage,
            string.Join('\n', read.Diagnostics.Where(each => each.Severity == Severity.Error)));
    }

    /// <summary>
    /// Applies a whole file. If the file has the revision header of <c>ocf config show</c>, it replaces only that
    /// revision, unless the change is forced.
    /// </summary>
    /// <param name="buildFile">Returns the new file, given the running one.</param>
    /// <param name="name">The name of the new file in error messages.</param>
    /// <returns>The applied change, or null after a dry run.</returns>
    public async Task<AppliedChange?> ReplaceAsync(Func<byte[], byte[]> buildFile, string name)
    {
        var running = await cluster.ReadAsync();
        var newFileWithHeader = buildFile(running.File);
        var (revision, file) = RevisionHeader.Split(newFileWithHeader, name);
        // The revision to replace is the one in the header. With --force or without a header, it is the running one.
        var expectedRevision = options.IsForced ? running.Revision : revision ?? running.Revision;
        var next = ParseClusterFile(newFileWithHeader, name);
        var submitted = await SendAsync(running, file, next, expectedRevision);
        return await ReportAsync(submitted);
    }

    /// <summary>Applies an edit. If another change comes first, the edit is made again on top of that one.</summary>
    public async Task<AppliedChange?> EditAsync(Func<byte[], byte[]> edit)
    {
        while (true)
        {
            var running = await cluster.ReadAsync();
            var file = edit(running.File);
            var submitted =
                await SendAsync(running, file, ParseClusterFile(file, "the changed configuration"), running.Revision);
            if (submitted.Decision.Outcome != ChangeOutcome.Outdated || cluster.IsOverdue)
                return await ReportAsync(submitted);
        }
    }

    /// <summary>
    /// Warns of the <c>ocf doctor</c> errors that a change introduces, and refuses the change if harm is certain.
    /// </summary>
    public void ReportNewErrors(ClusterConfiguration current, ClusterConfiguration next)
    {
        var errors = IntroducedError.FindIntroduced(current, next);
        foreach (var error in errors)
        {
            if (error.IsRefused)
            {
                terminal.Output.WriteLine($"refused: {error.Text}");
                terminal.DryRun.Refusals.Add(error.Text);
            }
            else if (_warnings.Add(error.Text))
            {
                terminal.Error.WriteLine($"warning: {error.Text}");
            }
        }

        if (!options.IsDryRun && errors.Any(each => each.IsRefused))
            throw new CommandFailure(ExitCode.Unsatisfied, "nothing was changed");
    }

    private static string Describe(AccessOptions access) =>
        $"{{read: '{access.Read}', use: '{access.Use}', administer: '{access.Administer}'}}";

    private static IEnumerable<string> GetManagedRunningIds(ClusterStatus status) =>
        from each in status.Resources
        where each.IsManaged && status.Nodes.Any(node => !node.IsInMaintenance && each.RunsOn.Contains(node.Name))
        select each.Id;

    private static bool HasResourcesOrDevices(ClusterConfiguration configuration) =>
        configuration.Fencing.Count > 0 || configuration.Resources.Count > 0;

    /// <summary>
    /// Refuses the change if Pacemaker runs on the cluster. Once the cluster has resources or devices of its own, Ocf's
    /// libraries would disconnect Pacemaker in the middle of whatever it is doing.
    /// </summary>
    private async Task RefuseIfPacemakerRunsAsync()
    {
        if (!await PacemakerPresence.IsRunningAsync(cluster.Client, cluster.Stop)) return;
        var nodes = await PacemakerPresence.DescribeNodesAsync(cluster.Client, cluster.Stop);
        terminal.Output.WriteLine(
            $"refused: Pacemaker runs on {nodes}, and only one manager may fence and run resources; "
            + "first stop Pacemaker on all nodes");
        terminal.DryRun.Refusals.Add($"Pacemaker runs on {nodes}");
        if (!options.IsDryRun) throw new CommandFailure(ExitCode.Unsatisfied, "nothing was changed");
    }

    /// <summary>
    /// Checks the change, has the operator confirm it if there is a terminal, and sends it. The cluster accepts it only
    /// on top of <paramref name="expectedRevision"/>.
    /// </summary>
    private async Task<SubmittedChange> SendAsync(
        ConfigurationRevision running, byte[] file, ClusterFile next, ulong expectedRevision)
    {
        var current = ParseClusterFile(running.File, "the running configuration");
        if (!HasResourcesOrDevices(current.Cluster) && HasResourcesOrDevices(next.Cluster))
            await RefuseIfPacemakerRunsAsync();
        ReportNewErrors(current.Cluster, next.Cluster);
        if (terminal.MayPrompt && !options.IsDryRun)
            await ChangePreview.ConfirmAsync(cluster, file, expectedRevision, options, terminal);
        var difference = new ConfigurationDifference(current.Cluster, next.Cluster);
        // Note which outdated resources run before the change is sent, so that the report can say what happens to them.
        var status = difference.Outdated.Count == 0 ? null : await cluster.StatusAsync();
        string[] managedRunningIds =
            status is null ? [] : [.. difference.Outdated.Intersect(GetManagedRunningIds(status))];
        var runningIds = status?.Resources.Where(each => each.RunsOn.Any()).Select(each => each.Id) ?? [];
        var decision = await cluster.Client.Configuration.ChangeAsync(
            file, expectedRevision, options with { Timeout = cluster.RemainingTime, Command = terminal.Command },
            cluster.Stop);
        return new SubmittedChange(file, current, next, difference, managedRunningIds, decision)
        {
            UnmanagedRunningIds = [.. difference.Outdated.Intersect(runningIds).Except(managedRunningIds)],
        };
    }

    /// <summary>Prints the decision, throws if it is a refusal, and waits until the change is in force.</summary>
    /// <returns>Null after a dry run.</returns>
    private async Task<AppliedChange?> ReportAsync(SubmittedChange submitted)
    {
        var outcome = submitted.Decision.Outcome;
        var revision = submitted.Decision.Revision;
        var isUnchanged = outcome == ChangeOutcome.Unchanged;
        if (isUnchanged) terminal.Output.WriteLine("no difference");
        else WriteDifference(submitted);
        foreach (var objection in submitted.Decision.Objections)
            terminal.Output.WriteLine($"{(objection.CanBeForced ? "only with --force" : "refused")}: {objection.Why}");
        if (options.IsDryRun)
        {
            await ChangePreview.PrintAsync(cluster, submitted.File, submitted.Decision, options, terminal);
            return null;
        }

        if (outcome == ChangeOutcome.Outdated)
            throw new CommandFailure(
                ExitCode.Unsatisfied,
                "nothing was changed: another change came first; see 'ocf config history', and edit a fresh "
                + "'ocf config show', or undo that change with --force");
        if (outcome != ChangeOutcome.Committed && !isUnchanged)
            throw new CommandFailure(
                outcome == ChangeOutcome.Invalid ? ExitCode.Usage : ExitCode.Unsatisfied, "nothing was changed");
        var change = new AppliedChange(cluster, revision, submitted.Difference);
        await change.WaitUntilInForceAsync();
        if (!isUnchanged) terminal.Output.WriteLine($"change {revision} is in force");
        return change;
    }

    /// <summary>Prints the settings that differ, and then what the change does to resources and nodes.</summary>
    private void WriteDifference(SubmittedChange submitted)
    {
        var current = submitted.Current;
        var next = submitted.Next;
        var lines = submitted.Difference.Lines.ToList();
        var currentKeys = KeyChanges.Describe(current);
        var nextKeys = KeyChanges.Describe(next);
        if (currentKeys != nextKeys) lines.Add($"~ key-file: {currentKeys} -> {nextKeys}");
        if (current.Access != next.Access)
            lines.Add($"~ access: {Describe(current.Access)} -> {Describe(next.Access)}");
        if (lines.Count == 0) lines.Add("no setting differs from what this node runs");

        // Each section is one line, "label: resources", and is left out if it has no resources.
        AddSection("reloads while it runs", [.. submitted.ManagedRunningIds.Except(submitted.StoppingIds)]);

        // A renamed resource looks like a deleted one. The map has the new id by the old one.
        var newIdByOldId = RenameDetector.FindRenames(current.Cluster.Resources, next.Cluster.Resources);
        var renamedWithoutRestart =
            current.Cluster.Resources
                .Where(each => newIdByOldId.ContainsKey(each.Id) && !RenameDetector.RequiresRestart(each));
        string[] stopped = [.. submitted.StoppingIds.Except(renamedWithoutRestart.Select(each => each.Id))];
        string[] deleted = [.. stopped.Where(id => next.Cluster.FindResource(id) < 0 && !newIdByOldId.ContainsKey(id))];

        AddSection("is renamed, and restarts with its dependents if its agent knows it by the id",
            [.. newIdByOldId.Select(each => $"{each.Key} -> {each.Value}")]);
        AddSection("stops while it changes", [.. stopped.Except(deleted)]);
        AddSection("stops and is deleted", deleted);
        var hasOrdering =
            current.Cluster.Orders.Count > 0 || current.Cluster.Groups.Any(each => each.Members.Count > 1);
        if (stopped.Length > 0 && hasOrdering)
            lines.Add("later members of their groups, and resources ordered after them, may stop too");
        AddSection("unmanaged or in maintenance, so left running as before", submitted.UnmanagedRunningIds);
        AddSection("is a systemd unit, which ignores its parameters",
        [
            .. from each in ChangeRules.FindRedefinedResources(current.Cluster, next.Cluster)
               where each.Next.Parameters.Count > 0
                   && AgentName.TryParse(each.Next.Agent) is { IsService: true, Provider: "systemd" }
               select each.Next.Id,
        ]);
        // RestartsFor names the changed settings that take effect only with a restart of every node.
        AddSection("all nodes start again, and clients lose what they hold, for", submitted.Decision.RestartsFor);
        // The nodes that the change adds.
        AddSection(
            "to be started with this file before the change", [.. next.Cluster.Names.Except(current.Cluster.Names)]);
        foreach (var line in lines) terminal.Output.WriteLine(line);

        void AddSection(string label, IReadOnlyList<string> names)
        {
            if (names.Count > 0) lines.Add($"{label}: {string.Join(", ", names)}");
        }
    }

    /// <summary>A change that was sent to the cluster, with the cluster's decision on it.</summary>
    /// <param name="ManagedRunningIds">The outdated resources that were running and managed.</param>
    private sealed record SubmittedChange(
        byte[] File, ClusterFile Current, ClusterFile Next, ConfigurationDifference Difference,
        string[] ManagedRunningIds,
        ChangeDecided Decision)
    {
        /// <summary>The outdated resources that were running, but are unmanaged or in maintenance.</summary>
        public required string[] UnmanagedRunningIds { get; init; }

        /// <summary>The managed, running resources that must stop, as they cannot reload their parameters.</summary>
        public string[] StoppingIds => [.. ManagedRunningIds.Except(Decision.Reloadable)];
    }
}
