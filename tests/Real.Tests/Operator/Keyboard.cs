using System.Text.Json;
using Ocf.Client;

namespace Ocf.Tests.Operator;

/// <summary>The ways to type a command. Each is one turn, from a cluster at rest to a cluster at rest.</summary>
internal sealed class Keyboard(Site site, Judge judge)
{
    /// <summary>Each command with its exit code; no dry runs.</summary>
    public List<(string Command, int ExitCode)> Typed { get; } = [];

    /// <summary>At the end of the last turn; null without quorum.</summary>
    public ClusterStatus? Status { get; private set; }

    /// <summary>Ends a turn without a command, as after a boot.</summary>
    public Task RestAsync() => EndTurnAsync();

    public async Task TypeAsync(string terminal, Entry entry, bool waits = true)
    {
        var (before, daemons) = (Decisions(), site.Running);
        var foreseen = await ForeseeAsync(terminal, entry);
        var end = await RunAsync($"on {terminal}", terminal, entry, waits ? "" : " --no-wait");
        if (waits) judge.CheckPromise(entry, end, foreseen);
        await FollowAsync(entry, end, foreseen, daemons);
        if (end.IsRefused)
            Assert.True(
                judge.Acts is [] && Decisions() == before,
                $"'{entry}' is refused, and has led to [{string.Join(", ", judge.Acts)}]; "
                + $"before: {before}; after: {Decisions()}");
        judge.EndTurn((entry, end));
    }

    /// <summary>Sends a signal to the command, and gives it again at once, as the manual advises.</summary>
    public async Task InterruptAsync(string terminal, Entry entry, string signal, int milliseconds)
    {
        var daemons = site.Running;
        var foreseen = await ForeseeAsync(terminal, entry);
        var first = await RunAsync($"interrupted {signal} 0.{milliseconds:000} {terminal}", terminal, entry);
        judge.CheckPromise(entry, first, foreseen);
        var second = await RunAsync($"on {terminal}", terminal, entry);
        judge.CheckPromise(entry, second, foreseen);
        var end = second.IsInForce ? second : first;
        await FollowAsync(entry, end, foreseen, daemons);
        judge.EndTurn((entry, end));
    }

    /// <summary>Types at all terminals at once. No dry run knows of what else is under way.</summary>
    public async Task RaceAsync(params (string Terminal, Entry Entry)[] all)
    {
        var ends = await Task.WhenAll(all.Select(each =>
            RunAsync($"on {each.Terminal}", each.Terminal, each.Entry, end: " & typing=\"$typing $!\"")));
        site.Note("wait $typing; typing=");
        (Entry Entry, Outcome End)[] typed = [.. all.Select(each => each.Entry).Zip(ends)];
        foreach (var (entry, end) in typed)
        {
            var isContested = entry.Sets is { } hold
                && typed.Any(other => other.Entry.Ends(hold) || other.Entry.Loosens(hold));
            Judge.CheckExitCode(isContested ? entry with { Sets = null } : entry, end);
        }

        await EndTurnAsync(typed);
    }

    /// <summary>Invites an empty machine, has it join, and starts it.</summary>
    public async Task InviteAsync(string terminal, string command, string node)
    {
        await site.RunAsync($"rm -f invited {node}/cluster.yaml.old");
        var inviting = site.RunAsync(
            $"on {terminal} {command} {node}=$(address {node}):$PORT --node {terminal} $(paths {terminal}) > invited",
            " &");
        await site.UntilAsync(
            () => Task.FromResult(inviting.IsCompleted || site.Read("invited").Contains("cluster join")),
            () => "the invitation prints no command");
        if (!inviting.IsCompleted)
        {
            var joining = site.RunAsync($"await invitation; on {node} $(invitation) $(paths {node})", " &");
            await site.RunAsync($"await test -e {node}/cluster.yaml");
            site.Boot(node);
            Typed.Add(("cluster join", (await joining).ExitCode));
            Assert.True(Typed[^1].ExitCode == 0, $"{node} cannot join");
        }

        Typed.Add((command, (await inviting).ExitCode));
        await EndTurnAsync();
        Assert.True(
            (Typed[^1].ExitCode == 0) == site.Read($"{terminal}/cluster.yaml").Contains($" {node}: {{"),
            $"'{command} {node}' exits with {Typed[^1].ExitCode}, which the cluster file contradicts");
    }

    private async Task EndTurnAsync(params (Entry Entry, Outcome End)[] typed)
    {
        Status = await site.RestAsync();
        judge.EndTurn(typed);
    }

    private async Task FollowAsync(Entry entry, Outcome end, Act[]? foreseen, string[] daemons)
    {
        var due = end.IsInForce ? foreseen : null;
        await site.UntilAsync(() => Task.FromResult(Check()), Shortfall);
        Status = await site.RestAsync();
        Assert.True(Check(), Shortfall());

        bool Check()
        {
            judge.CheckSafety(entry);
            if (foreseen is not null) judge.CheckOutages(entry, foreseen, daemons);
            return due is null || judge.HasReached(due);
        }

        string Shortfall() => $"after '{entry}' these run: {judge.Before.After(judge.Acts)}, with the daemons of "
            + $"[{string.Join(", ", site.Running)}]; its dry run said [{string.Join(", ", due ?? [])}]";
    }

    /// <summary>The steps of the dry run; null if it cannot say.</summary>
    private async Task<Act[]?> ForeseeAsync(string terminal, Entry entry)
    {
        var (code, output) = await site.RunAsync($"on {terminal} {entry} --dry-run -o json");
        Assert.True(code != Cli.ExitCode.InternalError, $"the dry run of '{entry}' has met an internal error");
        Assert.True(judge.Acts is [], $"before '{entry}' the agents have done [{string.Join(", ", judge.Acts)}]");
        if (code == Cli.ExitCode.Indeterminate) return null;
        if (output == "") return [];
        using var json = JsonDocument.Parse(output);
        if (json.RootElement.GetProperty("refusals").GetArrayLength() > 0) return [];
        Act[] steps =
        [
            .. from step in json.RootElement.GetProperty("steps").EnumerateArray()
               select new Act(
                   step.GetProperty("action").GetString() ?? "",
                   Services.SubjectOf(step.GetProperty("resource").GetString() ?? "-"),
                   step.GetProperty("node").GetString() ?? ""),
        ];
        if (steps is not []) site.Note($"    # {string.Join(", ", steps)}");
        return steps;
    }

    private async Task<Outcome> RunAsync(string how, string terminal, Entry entry, string options = "", string end = "")
    {
        var (code, _) = await site.RunAsync($"{how} {entry}{options}", end);
        lock (Typed) Typed.Add((entry.Command, code));
        return new(code, judge.Before, judge.Acts, site.Read($"{terminal}/cluster.yaml"));
    }

    /// <summary>What a refusal could change without any act of an agent.</summary>
    private string Decisions() => Status is not { } status ? "no quorum" : string.Join(
        ", ",
        [
            $"revision {status.Details.Revision}", $"daemons {string.Concat(site.Running)}",
            .. status.Nodes.Where(each => each.IsStandby).Select(each => $"standby {each.Name}"),
            .. status.Nodes.Where(each => each.IsInMaintenance).Select(each => $"maintenance {each.Name}"),
            .. status.Resources.Where(each => each.IsDisabled).Select(each => $"disabled {each.Id}"),
            .. status.Resources.Where(each => !each.IsManaged).Select(each => $"unmanaged {each.Id}"),
            .. status.Details.Bans.Concat(status.Details.Moves).Select(each => $"{each}"),
        ]);
}
