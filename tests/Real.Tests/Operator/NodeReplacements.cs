using Ocf.Generator.Tests;

namespace Ocf.Tests.Operator;

/// <summary>
/// An operator who adds, removes and replaces nodes. After each step the node with the service loses its power, and the
/// agents' files must show that the service returns, and that it has never run twice.
/// </summary>
internal sealed class NodeReplacements
{
    private const string Service = "web";

    /// <summary>So few numbers are left that a long run has to use some again.</summary>
    private const int FirstNumber = 52;

    private static readonly string[] Machines = ["a", "b", "c", "d", "e", "f", "g"];

    private readonly Site _site;
    private readonly FuzzRandom _dice;
    private readonly Wiring _wiring;
    private readonly List<string> _members = ["a", "b", "c"];

    // Removed machines that still have their cluster file, key and data.
    private readonly List<string> _unwiped = [];
    private readonly List<(string Step, int ExitCode)> _steps = [];

    private NodeReplacements(Site site, ulong seed)
    {
        _site = site;
        _dice = new FuzzRandom(seed);
        _wiring = (Wiring)(seed % 3);
    }

    private enum Wiring
    {
        /// <summary>One device without a list of targets.</summary>
        Shared,

        /// <summary>One device with a <c>pcmk_host_map</c>.</summary>
        Mapped,

        /// <summary>A device for each node.</summary>
        Separate,
    }

    private string[] Spares => [.. Machines.Except(_members).Except(_unwiped)];

    private string[] Owners => [.. Machines.Where(node => _site.Exists($"{node}/run/{Service}"))];

    /// <returns>Each step, with the exit code that all its commands must have.</returns>
    public static async Task<List<(string, int)>> RunAsync(ulong seed, int steps)
    {
        using var site = new Site();
        var year = new NodeReplacements(site, seed);
        try
        {
            await year.SetUpAsync();
            while (year._steps.Count < steps)
            {
                await year.StepAsync();
                await year.FailOverAsync();
            }

            return year._steps;
        }
        catch (Xunit.Sdk.XunitException fault)
        {
            throw new Xunit.Sdk.XunitException(
                $"seed {seed}, after {year._steps.Count} steps: {fault.Message}\n"
                + $"--- this script repeats it\n{site.Script}{await site.DescribeAsync()}");
        }
    }

    private async Task SetUpAsync()
    {
        await _site.CreateAsync([.. _members]);
        await _site.RunAsync($"plain_service {FirstNumber} {string.Join(' ', _members)}");
        _members.ForEach(_site.Boot);
        await RestAsync();
        if (_wiring == Wiring.Mapped) await MapAsync(_members);
        if (_wiring != Wiring.Separate) return;
        foreach (var node in _members) await AddDeviceAsync(node);
        await TypeAsync("fence device delete pdu");
    }

    private async Task StepAsync()
    {
        var canGrow = _members.Count < 4 && Spares.Length > 0;
        var canShrink = _members.Count > 2;
        (string Name, Func<Task> Run, int Weight)[] choices =
        [
            ("node add", AddAsync, canGrow ? 4 : 0),
            ("node remove", RemoveAsync, canShrink ? 2 : 0),
            ("node remove, while it is off", RemoveDeadAsync, canShrink ? 2 : 0),
            ("cluster cancel", CancelAsync, canShrink ? 1 : 0),
            ("a removed node boots", ReturnAsync, _unwiped.Count),
            ("cluster rotate-key", RotateAsync, 1),
            ("pcmk_delay_base", FavourAsync, 1),
        ];
        var (name, run, _) = _dice.Pick([.. choices.SelectMany(each => Enumerable.Repeat(each, each.Weight))]);
        await run();
        await RestAsync();
        _steps.Add((name, 0));
    }

    private async Task AddAsync()
    {
        var node = _dice.Pick(Spares);
        var terminal = _dice.Pick(_members);
        if (_wiring == Wiring.Mapped) await MapAsync([.. _members, node]);
        await _site.RunAsync($"rm -f invited joined; mkdir -p {node}/run");
        var force = _wiring == Wiring.Separate ? " --force" : "";
        var inviting = _site.RunAsync(
            $"on {terminal} node add {node}=$(address {node}):$PORT{force} --node {terminal} $(paths {terminal})"
            + " > invited",
            " &");
        await _site.UntilAsync(
            () => Task.FromResult(inviting.IsCompleted || _site.Read("invited").Contains("cluster join")),
            () => "the invitation prints no command");
        Assert.False(inviting.IsCompleted, $"{node} is not invited");
        var joining = _site.RunAsync(
            $"await invitation; on {node} $(invitation) $(paths {node}) > joined", " &");
        await _site.RunAsync("await grep -qs 'and its key' joined");
        _site.Boot(node);
        Assert.True((await joining).ExitCode == 0 && (await inviting).ExitCode == 0, $"{node} is not added");
        _members.Add(node);
        if (_wiring == Wiring.Separate) await AddDeviceAsync(node);
    }

    private async Task RemoveAsync()
    {
        var node = _dice.Pick(_members);
        _members.Remove(node);
        await TypeAsync($"node remove {node}");
        await UntilOffAsync(node);
        _unwiped.Add(node);
        if (_dice.Chance(50)) await WipeAsync(node);
    }

    private async Task RemoveDeadAsync()
    {
        var node = _dice.Pick(_members);
        await PowerOffAsync(node);
        _members.Remove(node);
        await TypeAsync($"node remove {node}");
        _unwiped.Add(node);
    }

    /// <summary>The removal of the wrong node is interrupted while the service stops.</summary>
    private async Task CancelAsync()
    {
        var node = Owners.Single();
        var terminal = _members.First(each => each != node);
        await _site.RunAsync($": > {node}/hold-stop");
        await _site.RunAsync($"interrupt_at {node}/stopping {terminal} node remove {node}");
        var (_, status) = await _site.RunAsync($"on {terminal} status; on {terminal} why {Service}");
        Assert.Equal(2, status.Split($"'ocf node remove {node}' is under way").Length - 1);
        await TypeAsync("cluster cancel");
        await _site.RunAsync($"rm {node}/hold-stop");
    }

    private async Task RotateAsync()
    {
        string[] listening = [.. _unwiped.Take(1)];
        foreach (var node in listening) _site.Boot(node);
        await TypeAsync("cluster rotate-key");
        var key = _site.Read($"{_members[0]}/cluster.yaml").Split('\n').Single(line => line.StartsWith("key-file:"))
            .Split(' ')[1];
        Assert.DoesNotContain(_unwiped, node => _site.Exists($"{node}/{key}"));
        foreach (var node in listening) await SwitchOffRemovedAsync(node);
        Assert.DoesNotContain("still has the cluster key", (await _site.RunAsync($"on {_members[0]} status")).Output);
    }

    private async Task FavourAsync()
    {
        var node = _dice.Pick(_members);
        await TypeAsync($"fence device update {DeviceOf(node)} pcmk_delay_base={node}:1s --fence-agents $PWD/fence");
    }

    /// <summary>It may be long after its removal, and after a rotation. It must neither serve nor fence.</summary>
    private async Task ReturnAsync()
    {
        var node = _dice.Pick(_unwiped);
        _site.Boot(node);
        await _site.RunAsync($"await on {node} status -o json; sleep 2");
        await SwitchOffRemovedAsync(node);
        await WipeAsync(node);
    }

    private async Task SwitchOffRemovedAsync(string node)
    {
        Assert.DoesNotContain(node, Owners);
        await _site.RunAsync($"await runs {node}; power_off {node}");
        await UntilOffAsync(node);
    }

    private async Task WipeAsync(string node)
    {
        var (exitCode, _) = await _site.RunAsync($"on {node} cluster destroy --yes --node {node} $(paths {node})");
        Assert.True(exitCode == 0, $"the removed node {node} cannot be wiped");
        await TypeAsync($"node remove --wiped {node}");
        _unwiped.Remove(node);
    }

    private async Task FailOverAsync()
    {
        var node = Owners.Single();
        await PowerOffAsync(node);
        _site.Boot(node);
        await RestAsync();
    }

    private async Task PowerOffAsync(string node)
    {
        await _site.RunAsync($"power_off {node}");
        await UntilOffAsync(node);
        await RestAsync();
    }

    private Task UntilOffAsync(string node) =>
        _site.UntilAsync(() => Task.FromResult(!_site.Running.Contains(node)), () => $"{node} runs on");

    private async Task RestAsync()
    {
        Assert.True(await _site.RestAsync() is not null, "the running nodes have no quorum");
        await _site.UntilAsync(() => Task.FromResult(Owners.Length > 0), () => $"{Service} does not return");
        var running = new HashSet<string>();
        foreach (var act in _site.Journal)
        {
            Assert.False(act.Action == "fence", $"{act.Node} was fenced while it ran");
            if (act.Action == "start") running.Add(act.Node);
            else running.Remove(act.Node);
            Assert.True(running.Count <= 1, $"{Service} has run on {string.Join(" and ", running)}");
        }
    }

    private string DeviceOf(string node) => _wiring == Wiring.Separate ? $"bmc-{node}" : "pdu";

    private Task AddDeviceAsync(string node) =>
        TypeAsync($"fence device add {DeviceOf(node)} fence_test pcmk_host_list={node} --fence-agents $PWD/fence");

    private Task MapAsync(IEnumerable<string> nodes) => TypeAsync(
        $"fence device update pdu 'pcmk_host_map={string.Join(';', nodes.Select(node => $"{node}:{node}"))}' "
        + "--fence-agents $PWD/fence");

    private async Task TypeAsync(string command)
    {
        var terminal = _dice.Pick([.. _members.Intersect(_site.Running)]);
        var (exitCode, _) = await _site.RunAsync($"on {terminal} {command}");
        Assert.True(exitCode == 0, $"'{command}' exits with {exitCode}");
    }
}
