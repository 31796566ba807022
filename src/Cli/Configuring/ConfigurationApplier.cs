using Ocf.Client;
using Ocf.Configuration;
using Ocf.Plugins;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Takes a running cluster from its configuration to another one. No resource stops that need not.</summary>
internal sealed class ConfigurationApplier(RunningCluster cluster, Terminal terminal)
{
    /// <summary>So many changes are kept.</summary>
    private const int MaxKept = 20;

    /// <param name="change">Makes the next file from the one that runs.</param>
    /// <param name="name">The name of the file for its errors.</param>
    /// <param name="isForced">Whether it is done although it could lose something.</param>
    /// <param name="isTrial">Only say what would be done.</param>
    public async Task ApplyAsync(Func<byte[], byte[]> change, string name, bool isForced, bool isTrial)
    {
        var running = await cluster.ReadAsync();
        var file = change(running.File);
        var (now, next) = (Read(running.File, "the running configuration"), Read(file, name));
        var difference = new ConfigurationDifference(now.Cluster, next.Cluster);
        var isSame = running.File.AsSpan().SequenceEqual(file);
        var status = await cluster.StatusAsync();
        // Without quorum the history cannot be read, and the rules refuse each change.
        var kept = status.Quorate || isSame ? await cluster.ReadHistoryAsync() : [];
        // A node that has refused a change still runs the file that would undo it.
        if (isSame && IsNewest(file, kept))
        {
            terminal.Output.WriteLine("no difference");
            return;
        }

        foreach (var line in difference.Lines) terminal.Output.WriteLine(line);
        var keys = (Now: KeyChanges.Describe(now), Next: KeyChanges.Describe(next));
        if (keys.Now != keys.Next) terminal.Output.WriteLine($"~ key-file: {keys.Now} -> {keys.Next}");
        if (now.Access != next.Access)
            terminal.Output.WriteLine($"~ access: {Describe(now.Access)} -> {Describe(next.Access)}");
        else if (difference.Lines.Count == 0 && keys.Now == keys.Next)
            terminal.Output.WriteLine(isSame
                ? "this node runs the file, but the last change of the cluster is another one"
                : "no setting differs, only the text");
        var packed = RunningCluster.Pack(ChangeTo(file));
        var (toStop, toReload) = await FindConcernedAsync(difference, packed, status);
        if (toReload.Length > 0)
            terminal.Output.WriteLine($"takes it up while it runs: {string.Join(", ", toReload)}");
        if (toStop.Length > 0) terminal.Output.WriteLine($"stops while it changes: {string.Join(", ", toStop)}");
        TellCost(now.Cluster, next.Cluster);
        Objection[] objections =
        [
            .. ChangeRules.Judge(now, next, status),
            .. ChangeRules.JudgeWaiting(next.Cluster, kept.Where(each => each.Key > running.Change)),
            .. await KeyChanges.JudgeAsync(now, next, status, cluster),
        ];
        foreach (var objection in objections)
            terminal.Output.WriteLine($"{(objection.CanBeForced ? "only with --force" : "refused")}: {objection.Why}");
        if (isTrial)
        {
            var asked = new ControlRequest("foresee-change", Change: packed, Stopped: toStop);
            ChangeCommand.Foretell("with this change", await cluster.AskAsync(asked), terminal);
            return;
        }

        if (objections.Any(objection => !isForced || !objection.CanBeForced))
            throw new CommandFailure(ExitCode.Unsatisfied, "nothing was changed");
        string[] disabled = [.. status.Groups.Where(each => each.Disabled).Select(each => each.Id)];
        await ChangeAsync(running, file, kept, toStop, [.. toStop.Except(disabled)], isForced);
        foreach (var resource in toReload) await cluster.ReloadAsync(resource);
    }

    private void TellCost(ClusterConfiguration now, ClusterConfiguration next)
    {
        if (LifeSettings.Between(now, next) is [_, ..] kept)
            terminal.Output.WriteLine(
                $"all nodes start again, and programs lose what they hold, for: {string.Join(", ", kept)}");
        var added = next.Names.Except(now.Names).ToArray();
        if (added.Length > 0)
            terminal.Output.WriteLine(
                $"to be started with this file before the change: {string.Join(", ", added)}; " +
                "otherwise the others wait, and then have to fence what they have never seen");
    }

    private static bool IsNewest(byte[] file, SortedDictionary<ulong, ConfigurationChange?> history) =>
        history.LastOrDefault() is not (> 0, { } last) || last.File.AsSpan().SequenceEqual(file);

    /// <summary>What runs and has to stop for the change, and what takes it up while it runs.</summary>
    private async Task<(string[] ToStop, string[] ToReload)> FindConcernedAsync(
        ConfigurationDifference difference, string change, NodeStatus status)
    {
        var active = status.Resources.Where(each => each.State != "stopped").Select(each => each.Id).ToHashSet();
        var reloadable = difference.ChangesParameters
            ? (await cluster.AskAsync(new ControlRequest("reloadable", Change: change))).Steps ?? []
            : [];
        string[] toStop =
        [
            .. from @group in difference.ToStop(reloadable)
               // What only waits could start on the node that ceases to look, before the change is in force.
               where @group.Members.Any(member => active.Contains(member.Id)) || difference.EndsProbesOf(@group)
               select @group.Id,
        ];
        return (toStop, [.. reloadable.Where(active.Contains)]);
    }

    public static ClusterFile Read(byte[] file, string name)
    {
        var read = ClusterFileReader.Read(file, name);
        return read.Value ?? throw new CommandFailure(
            ExitCode.Usage,
            string.Join('\n', read.Diagnostics.Where(each => each.Severity == Severity.Error)));
    }

    private static string Describe(AccessOptions access) =>
        $"{{read: '{access.Read}', use: '{access.Use}', administer: '{access.Administer}'}}";

    private static ConfigurationChange ChangeTo(byte[] file) =>
        new(DateTimeOffset.UtcNow, $"{Environment.UserName}@{Environment.MachineName}", file);

    /// <param name="kept">The history by which the change was judged. The write fails if it has grown since.</param>
    /// <param name="toStop">The groups that must be stopped before.</param>
    /// <param name="stopped">Those of them that an operator had not stopped already.</param>
    private async Task ChangeAsync(
        RunningConfiguration running, byte[] file, SortedDictionary<ulong, ConfigurationChange?> kept,
        string[] toStop, string[] stopped, bool isForced)
    {
        var newest = kept.Keys.LastOrDefault();

        // What must stop was judged by what this node runs. By a newer configuration it could be something else.
        // A node that has refused a change has its number and the old file, and an edit of that would undo the change.
        if (!isForced && (!IsNewest(running.File, kept) || (newest > running.Change && kept[newest] is not null)))
            throw new CommandFailure(
                ExitCode.Unsatisfied,
                $"nothing was changed: this node does not run change {newest}; try again, or ask another node. If it " +
                "cannot follow that change or its file was edited, --force puts this one in the place of that change");
        var number = Math.Max(running.Change, newest) + 1;
        var change = RunningCluster.Pack(ChangeTo(file));

        // Number 0 is what there was before the first change, so that one can go back to it. No node acts on it.
        if (kept.Count == 0 && RunningCluster.TryPack(ChangeTo(running.File)) is { } first)
            await cluster.TryWriteAsync(0, first);
        if (await WriteAsync(running, number, change, toStop, stopped) is not { } next)
            throw new CommandFailure(
                ExitCode.Unsatisfied, "nothing was changed: another change came first; see 'ocf config history'");
        if (next.Change == number && !next.File.AsSpan().SequenceEqual(file))
            throw new CommandFailure(
                ExitCode.Unsatisfied,
                $"this node cannot run change {number}, and goes on with the last configuration; its log says why");
        foreach (var old in kept.Keys.Where(each => each + MaxKept <= number)) await cluster.ForgetAsync(old);
        terminal.Output.WriteLine($"change {number} is in force");
    }

    /// <summary>
    /// Returns what this node runs then; null if another change has that number. What was stopped starts again when the
    /// change is in force, and not before: it could still start with its old settings, by which no node would look for
    /// it later.
    /// </summary>
    private async Task<RunningConfiguration?> WriteAsync(
        RunningConfiguration running, ulong number, string change, string[] toStop, string[] stopped)
    {
        var isWritten = false;
        using var whole = new HeldSignals(terminal, "the change is half made; Ctrl-C again leaves it so");
        try
        {
            foreach (var group in toStop) await cluster.StopAsync(group);
            isWritten = true;
            var isAgreed = await cluster.TryWriteAsync(number, change);
            var (next, status) = await cluster.WaitForAsync(number);
            await StartAsync(running, next, status, stopped);
            return isAgreed ? next : null;
        }
        catch (Exception fault) when (stopped.Length > 0)
        {
            if (!isWritten || fault is NodeUnavailableException or RequestRefusedException)
                foreach (var group in stopped) await cluster.SwitchAsync(group, isOn: true);
            else
                terminal.Output.WriteLine(
                    $"change {number} may come into force yet; when it has, or when 'ocf config history' is without " +
                    $"it, run 'ocf resource enable' for: {string.Join(", ", stopped)}");
            throw;
        }
    }

    /// <summary>
    /// Starts again what was stopped for the change. What is new in the file, or switched there, is to be as the file
    /// says, whatever operators have said of an earlier group of that name.
    /// </summary>
    private async Task StartAsync(
        RunningConfiguration last, RunningConfiguration next, NodeStatus status, string[] stopped)
    {
        var configuration = Read(next.File, "the running configuration").Cluster;
        var switched = new ConfigurationDifference(Read(last.File, "the last one").Cluster, configuration).Switched;
        var disabled = status.Groups.Where(each => each.Disabled).Select(each => each.Id).ToHashSet();
        foreach (var group in configuration.Groups)
            if (disabled.Contains(group.Id) == group.Started
                && (stopped.Contains(group.Id) || switched.Contains(group)))
                await cluster.SwitchAsync(group.Id, group.Started);
    }
}
