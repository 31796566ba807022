namespace Ocf.Tests;

/// <summary>The machines n1 to at most n9 on a private network. They end with this process at the latest.</summary>
public class Machines : IDisposable
{
    private readonly TestProcess _switch;

    public Machines(int count)
    {
        TestMachine.Require(Need.Root, Need.Namespaces, Need.NetworkTools, Need.Compiler, Need.Dpkg);
        Assert.InRange(count, 1, 9);
        Folder = Installed.NewFolder();
        _switch = new TestProcess("switch", ["unshare", "--net", "--mount"], $"""
            umask 022; cd {Folder}; chmod 1777 .
            mkdir disks power; touch power/log; mount -t tmpfs tmpfs disks
            (echo 127.0.0.1 localhost; for n in $(seq {count}); do echo 10.78.0.$n n$n; done) > hosts
            ip link add whole up type bridge
            echo up; exec cat
            """);
        _switch.AwaitLine(line => line == "up");
        All = [.. Enumerable.Range(1, count).Select(number => new Machine(this, number))];
    }

    /// <summary>The working directory of all commands. The host and every user of each machine can write it.</summary>
    public string Folder { get; }

    public IReadOnlyList<Machine> All { get; }

    /// <summary>What <c>fence_machine</c> has done, as in <c>n1 off n3</c>.</summary>
    public string[] Fencings => File.ReadAllLines($"{Folder}/power/log");

    /// <param name="number">From 1.</param>
    public Machine this[int number] => All[number - 1];

    /// <summary>These machines reach only each other from now on. Their links stay up.</summary>
    public void Cut(params int[] numbers)
    {
        var bridge = $"cut{Guid.NewGuid():N}"[..15];
        OnSwitch($"ip link add {bridge} up type bridge").Finish();
        Connect(numbers.Select(number => this[number]), bridge);
    }

    public void Heal() => Connect(All, "whole");

    public void Dispose()
    {
        GC.SuppressFinalize(this);
        // In a `using` the result is not known yet. The runner shows the output only of tests that fail.
        if (TestContext.Current is { TestOutputHelper: { } output, TestState: not { Result: TestResult.Passed } })
        {
            foreach (var process in All.SelectMany(machine => machine.Started)) output.WriteLine($"--- {process}");
        }
        foreach (var machine in All) machine.PowerOff();
        _switch.Finish();
    }

    internal TestProcess OnSwitch(string command) =>
        new("switch", ["nsenter", $"--target={_switch.Id}", "--net", "--mount"], command);

    /// <summary>A machine that is off has no link.</summary>
    private void Connect(IEnumerable<Machine> machines, string bridge) => OnSwitch($"""
        for name in {string.Join(' ', machines.Select(machine => machine.Name))}; do
            ip link set $name master {bridge} || if ip link show $name; then exit 1; fi
        done
        """).Finish();
}
