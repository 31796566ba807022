using System.Security.Cryptography;
using Ocf.Changes;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Stores a key on all nodes, commits it beside the old one, commits it alone, and deletes the old one. The cluster can
/// stay between any two steps, and its configuration says where to go on, so this keeps no state of its own.
/// </summary>
internal sealed class KeyRotation(RunningCluster cluster, Terminal terminal, bool isForced)
{
    private const string Again = "run 'ocf cluster rotate-key' again";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    private string[] _nodes = [];

    /// <param name="given">A key file that the nodes have already; null for a new key.</param>
    public async Task RunAsync(string? given, bool isDryRun)
    {
        await FindNodesAsync();
        // An interrupted command may have left a change that the nodes are still applying.
        var history = await cluster.ReadHistoryAsync();
        await InspectAsync(history.Keys.LastOrDefault());
        var running = await cluster.ReadAsync();
        var file = ConfigurationApplier.Read(running.File, "the running configuration");
        var (key, former) = (file.KeyFile, file.FormerKeyFile);
        if (former != "" && (given ?? key) != key)
            throw Failure($"the rotation to {key} is unfinished; first {Again} without --key");
        if (former == "" && given != key) await CheckAsync(running, file, given);
        if (isDryRun)
        {
            Foretell(file, given);
            return;
        }

        if (former != "") terminal.Output.WriteLine($"going on with the rotation from {former} to {key}");
        else if (given != key)
        {
            (key, former) = (given ?? await DistributeAsync(file, running.Revision), key);
            running = await CommitAsync(running, key, former);
        }

        if (former != "")
        {
            await AwaitKeysAsync(file.Cluster, running.Revision, "Both keys are still valid");
            running = await CommitAsync(running, key, "");
        }

        await AwaitKeysAsync(file.Cluster, running.Revision, "It may still accept the old key");
        // The last rotation may have been interrupted before this step.
        var earlier = history.Values.Select(each => ClusterFileReader.Read(each?.File, "").Value?.FormerKeyFile ?? "");
        string[] old = [earlier.LastOrDefault(each => each != "", ""), former];
        await DeleteAsync(old.Except(["", key]), running.Revision);
        terminal.Output.WriteLine($"done: the key of {string.Join(", ", _nodes)} is {key}");
    }

    private static CommandFailure Failure(string why) => new(ExitCode.Unsatisfied, why);

    private async Task FindNodesAsync()
    {
        var status = await cluster.StatusAsync();
        if (!status.IsQuorate) throw Failure("nothing was changed: this node has no quorum; see 'ocf status'");
        _nodes = [.. status.Nodes.Where(each => each.IsMember).Select(each => each.Name)];
        var away = string.Join(", ", status.Nodes.Select(each => each.Name).Except(_nodes));
        if (away == "") return;
        var harm = $"{away} would miss the new key, and could return only by 'ocf cluster destroy' and 'ocf node add'";
        if (!isForced) throw Failure($"nothing was changed: {harm}; start all nodes, or give --force");
        terminal.Error.WriteLine($"warning: {harm}");
    }

    /// <summary>What would stop the rotation halfway refuses it at once, and so does its dry run.</summary>
    private async Task CheckAsync(ConfigurationRevision running, ClusterFile file, string? given)
    {
        if (!isForced && await FindLaggingArbitersAsync(file.Cluster, running.Revision) is [_, ..] missing)
            throw Failure(
                $"nothing was changed: no node reaches the arbiter {string.Join(", ", missing)}, which would miss the "
                + "new key; start it, or give --force");
        if (given is null) return;
        var decided = await cluster.Client.Configuration.ChangeAsync(
            EditCommand.Change(new SetKeyFiles(given, file.KeyFile), running.File), running.Revision,
            new ChangeOptions { IsDryRun = true, Timeout = cluster.Rest }, cluster.Stop);
        foreach (var objection in decided.Objections)
            if (!(objection.CanBeForced && isForced))
                throw Failure($"nothing was changed: {objection.Why}");
    }

    private void Foretell(ClusterFile file, string? given)
    {
        var (steps, old) = (new List<string>(), file.FormerKeyFile);
        if (old == "" && given != file.KeyFile)
        {
            if (given is null) steps.Add($"store a new key on {string.Join(", ", _nodes)}");
            steps.Add($"accept {given ?? "it"} beside {old = file.KeyFile}");
        }

        if (old != "") steps.Add($"drop and delete {old}, once all nodes and arbiters have the new key");
        terminal.DryRun.Changes = steps.Count > 0;
        terminal.Output.WriteLine($"rotate-key: the cluster would {(steps.Count == 0 ? "do nothing" : "do this:")}");
        foreach (var step in steps) terminal.Output.WriteLine($"  {step}");
    }

    private async Task<string> DistributeAsync(ClusterFile file, ulong revision)
    {
        var name = KeyFolder.NameOfNext(file.KeyFile, file.Cluster.Name, revision);
        var secret = RandomNumberGenerator.GetBytes(ClusterKey.MinBytes);
        foreach (var (node, report) in _nodes.Zip(await InspectAsync(revision)))
        {
            var envelope = new Payload(KeyEnvelope.Seal(secret, report.PublicKey.Bytes.Span));
            if (await AskAsync(node, new(KeyAction.Store, revision, name, envelope)) is { Error: not "" and var why })
                throw Failure(
                    $"the key is unchanged, because {node} has not stored the new one: {why}; {Again}, or copy a key "
                    + "yourself and give --key");
            terminal.Output.WriteLine($"{node}: stored {name}");
        }

        return name;
    }

    /// <summary>Only on top of that revision: after another one, a concurrent rotation may delete the key.</summary>
    private async Task<ConfigurationRevision> CommitAsync(ConfigurationRevision running, string key, string former)
    {
        var file = EditCommand.Change(new SetKeyFiles(key, former), running.File);
        var options = new ChangeOptions { IsForced = isForced, Timeout = cluster.Rest, Command = terminal.Command };
        var decided = await cluster.Client.Configuration.ChangeAsync(file, running.Revision, options, cluster.Stop);
        if (decided.Outcome is not (ChangeOutcome.Committed or ChangeOutcome.Unchanged))
            throw Failure(string.Concat(decided.Objections.Select(each => $"refused: {each.Why}\nocf: "))
                + $"{(former == "" ? "both keys are still valid" : "the key is unchanged")}; {Again}");
        terminal.Output.WriteLine(
            $"change {decided.Revision}: {(former == "" ? $"only {key} is" : $"{key} and {former} are")} valid");
        return new ConfigurationRevision(decided.Revision, file);
    }

    /// <summary>Only the old key can introduce the new one to an arbiter, which would otherwise refuse us.</summary>
    private async Task AwaitKeysAsync(ClusterConfiguration now, ulong revision, string meanwhile)
    {
        // A forced rotation keeps most of its time for the later steps.
        var reserve = isForced ? cluster.Rest * 0.8 : TimeSpan.Zero;
        while (await FindLaggingArbitersAsync(now, revision) is [_, ..] missing)
        {
            await Task.Delay(PollInterval, cluster.Stop);
            if (!cluster.IsOverdue && cluster.Rest > reserve) continue;
            var fault = $"the arbiter {string.Join(", ", missing)} has not learnt of change {revision}";
            if (!isForced)
                throw new CommandFailure(ExitCode.Timeout, $"{fault}. {meanwhile}; once it is reached, {Again}");
            terminal.Error.WriteLine($"warning: {fault}; run 'ocf arbiter request', and 'admit' with --force there");
            return;
        }
    }

    private async Task<string[]> FindLaggingArbitersAsync(ClusterConfiguration now, ulong revision)
    {
        var arbiters = now.ArbitratedTickets.SelectMany(ticket => ticket.Arbiters).Append(now.Quorum.Device?.Arbiter)
            .OfType<ArbiterAddress>().Select(each => $"{each.Host}:{each.Port}");
        return [.. arbiters.Except((await InspectAsync(revision)).SelectMany(each => each.Arbiters))];
    }

    private async Task DeleteAsync(IEnumerable<string> files, ulong revision)
    {
        foreach (var file in files)
            foreach (var node in _nodes)
                if (await AskAsync(node, new(KeyAction.Delete, revision, file)) is { Error: not "" and var why })
                    terminal.Error.WriteLine($"warning: delete the old key {file} on {node} yourself: {why}");
    }

    /// <summary>Returns when all nodes run that revision.</summary>
    private async Task<List<KeyResult>> InspectAsync(ulong revision)
    {
        var reports = new List<KeyResult>();
        foreach (var node in _nodes)
        {
            var report = await AskAsync(node, new KeyStep(KeyAction.Inspect, revision));
            if (report.IsTransient)
                throw new CommandFailure(ExitCode.Timeout, $"timed out for {node}: {report.Error}; {Again}");
            reports.Add(report.Error == "" ? report : throw Failure($"{node}: {report.Error}"));
        }

        return reports;
    }

    private async Task<KeyResult> AskAsync(string node, KeyStep step)
    {
        while (true)
        {
            var request = new RunKeyStep(node, step);
            var (parts, _) = await cluster.CallAsync((local, end) => local.CallAsync<KeyStepEnded>(request, end));
            if (!parts[0].Result.IsTransient || cluster.IsOverdue) return parts[0].Result;
            await Task.Delay(PollInterval, cluster.Stop);
        }
    }
}
