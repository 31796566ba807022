using Ocf.Client;
using Ocf.Generator.Tests;

namespace Ocf.Tests.Operator;

/// <summary>An operator at one cluster. The seed chooses each command, how it is typed, and each mishap.</summary>
internal sealed class Session
{
    private readonly Site _site;
    private readonly string[] _machines;
    private readonly FuzzRandom _dice;
    private readonly Judge _judge;
    private readonly Keyboard _keyboard;
    private readonly HashSet<string> _renamed = [];

    /// <param name="seed">An even one has a pair, and an odd one three nodes.</param>
    private Session(Site site, ulong seed)
    {
        (_site, _machines, _dice, _judge) = (site, seed % 2 == 0 ? ["a", "b"] : ["a", "b", "c"], new(seed), new(site));
        _keyboard = new(site, _judge);
    }

    private ClusterStatus Status => _keyboard.Status ?? throw new InvalidOperationException("there is no quorum");

    private IEnumerable<string> Configured => Status.Nodes.Select(each => each.Name);

    /// <returns>Each command with its exit code.</returns>
    public static async Task<List<(string Command, int ExitCode)>> RunAsync(ulong seed, int commands)
    {
        using var site = new Site();
        var session = new Session(site, seed);
        try
        {
            await session.WorkAsync(commands);
            return session._keyboard.Typed;
        }
        catch (Xunit.Sdk.XunitException fault)
        {
            throw new Xunit.Sdk.XunitException(
                $"seed {seed}, after {session._keyboard.Typed.Count} commands: {fault.Message}\n"
                + $"--- this script repeats it\n{site.Script}{await site.DescribeAsync()}");
        }
    }

    private async Task WorkAsync(int commands)
    {
        await _site.CreateAsync(_machines);
        await BootAsync(_machines);
        while (_keyboard.Typed.Count < commands)
        {
            if (_dice.Chance(8)) await _site.RunAsync($"keep_files {_site.Running[0]}");
            if (_site.Running.Length < _machines.Length && _dice.Chance(20)) await BringBackAsync();
            else if (_site.Running.Length == _machines.Length && _dice.Chance(2)) await LosePowerAsync();
            else await TypeAsync();
            await TidyAsync();
        }

        await GoHomeAsync();
    }

    private (Scene Scene, Entry Entry) Draw()
    {
        var scene = Scene.Draw(_dice, Status) with { Renamed = _renamed };
        var holds = _judge.Holds;
        // Commands go wrong where they meet: a rename of what is disabled, the removal of a node under maintenance.
        if (holds is not [] && _dice.Chance(60)) scene = scene.About(_dice.Pick(holds));
        // The more is in force, the sooner some of it ends, so that services run most of the time.
        var undoes = _dice.Chance(Math.Min(60, 12 * holds.Length));
        var entry = undoes ? Repertoire.Undo(_dice.Pick(holds), scene) : Repertoire.Draw(scene);
        if (entry.Renames is { } group) _renamed.Add(group);
        return (scene, entry);
    }

    private async Task TypeAsync()
    {
        var (scene, entry) = Draw();
        switch (entry.IsExclusive ? 100 : _dice.Below(100))
        {
            case < 12:
                var signal = scene.OneOf("INT", "KILL");
                await _keyboard.InterruptAsync(scene.Terminal, entry, signal, milliseconds: 10 + _dice.Below(150));
                break;
            case < 24 when Draw() is ({ } other, { IsExclusive: false } second):
                await _keyboard.RaceAsync((scene.Terminal, entry), (other.Terminal, second));
                break;
            case < 34:
                await _keyboard.TypeAsync(scene.Terminal, entry);
                if (_keyboard.Status is not null && _site.Running.Contains(scene.Terminal))
                    await _keyboard.TypeAsync(scene.Terminal, entry);
                break;
            case < 40 when CommandTree.Takes(entry.Command, "--no-wait"):
                await _keyboard.TypeAsync(scene.Terminal, entry, waits: false);
                break;
            default:
                await _keyboard.TypeAsync(scene.Terminal, entry);
                break;
        }
    }

    /// <summary>Does what the manual asks for after a command, and gets the quorum back.</summary>
    private async Task TidyAsync()
    {
        if (_keyboard.Status is null) await BootAsync([.. _machines.Where(IsInstalled).Except(_site.Running)]);
        Assert.True(_keyboard.Status is not null, "all nodes were started, and have no quorum");
        foreach (var node in _machines.Except(Configured).Where(IsInstalled))
        {
            await _site.RunAsync($"on {node} cluster destroy --yes --node {node} $(paths {node})");
            Assert.False(IsInstalled(node), $"the removed node {node} cannot be wiped");
            _judge.Forget(hold => hold.Node == node);
        }

        foreach (var node in Configured.Where(each => !IsInstalled(each))) await InviteAsync(node);
        if (Status.Resources.Any(each => Services.SubjectOf(each.Id) == Services.Extra)) return;
        // What is deleted while it is unmanaged keeps running.
        _judge.Forget(hold => hold.Subject == Services.Extra);
        foreach (var orphan in _judge.Before.Of(Services.Extra))
        {
            await _site.RunAsync($"kill_service {orphan.Service} {orphan.Node}");
            await _keyboard.RestAsync();
        }
    }

    private bool IsInstalled(string node) => _site.Read($"{node}/cluster.yaml") != "";

    private async Task BringBackAsync()
    {
        if (Configured.Except(_site.Running).ToList() is [_, ..] down) await BootAsync([_dice.Pick(down)]);
        else await InviteAsync(_machines.Except(Configured).First());
    }

    private async Task BootAsync(string[] nodes)
    {
        foreach (var node in nodes.Where(_ => _dice.Chance(30))) await _site.RunAsync($"restore_file {node}");
        foreach (var node in nodes) _site.Boot(node);
        await _keyboard.RestAsync();
    }

    private Task InviteAsync(string node) =>
        _keyboard.InviteAsync(_dice.Pick(_site.Running), _dice.Pick(["node add", "cluster invite"]), node);

    private async Task LosePowerAsync()
    {
        var node = _dice.Pick(_machines);
        await _site.RunAsync($"power_off {node}");
        await _site.UntilAsync(() => Task.FromResult(!_site.Running.Contains(node)), () => $"{node} runs on");
        var canFence = await _site.RestAsync(mayBeUnclean: true) is not null || _machines.Length == 2;
        if (canFence && (_judge.Holds.Any(hold => hold.Freezes) || _dice.Chance(50)))
            await _keyboard.RaceAsync((
                _dice.Pick(_site.Running),
                _dice.Chance(50) ? Repertoire.Fence(node) : new(node) { Command = "fence confirm" }));
        else await _keyboard.RestAsync();
    }

    /// <summary>Once all is undone, each service that no constraint binds must run.</summary>
    private async Task GoHomeAsync()
    {
        foreach (var hold in _judge.Holds.OrderByDescending(each => each.Freezes))
        {
            var scene = Scene.Draw(_dice, Status);
            await _keyboard.TypeAsync(scene.Terminal, Repertoire.Undo(hold, scene));
            await TidyAsync();
        }

        await BootAsync([.. Configured.Except(_site.Running)]);
        await _site.UntilAsync(
            () => Task.FromResult(Down() is []), () => $"all is undone, and {string.Join(", ", Down())} is down");

        string[] Down() =>
        [
            .. ((string[])["disk", "web", "mail", Services.Clone])
                .Where(each => !_judge.Before.After(_judge.Acts).Serving(each).Any()),
        ];
    }
}
