namespace Ocf.Tests;

/// <summary>The cluster <c>test</c> of the packaged node, with its files and sockets in the default places.</summary>
public sealed class Cluster : Machines
{
    private readonly Dictionary<int, TestProcess> _nodes = [];

    /// <param name="yaml">Further top-level keys of the cluster file. Each replaces the default for that key.</param>
    /// <param name="fencing">Whether a lost node is switched off. Otherwise fencing is disabled.</param>
    /// <param name="start">Whether to start the nodes and wait for quorum.</param>
    public Cluster(int count = 3, string yaml = "", bool fencing = false, bool start = true) : base(count)
    {
        try
        {
            Configure(yaml, fencing);
            if (!start) return;
            foreach (var machine in All) StartNode(machine.Number);
            AwaitQuorum();
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>The daemon that was started last on a machine.</summary>
    public TestProcess Node(int number) => _nodes[number];

    /// <summary>Switches the machine on if it is off.</summary>
    public void StartNode(int number, string arguments = "")
    {
        if (!this[number].IsOn) this[number].PowerOn();
        _nodes[number] = this[number].Start(
            $"nice -n -10 ocf node run --no-realtime --config /etc/ocf/cluster.yaml --node n{number} {arguments}");
    }

    public void KillNode(int number) => End(number, "KILL");

    public void StopNode(int number) => End(number, "TERM");

    public void FreezeNode(int number) => Node(number).Signal("STOP");

    public void ThawNode(int number) => Node(number).Signal("CONT");

    /// <summary>Waits until exactly these nodes, by default all, are the quorate membership of each of them.</summary>
    public void AwaitQuorum(params int[] numbers)
    {
        var members = All.Where(machine => numbers is [] || numbers.Contains(machine.Number)).ToList();
        var names = string.Join(", ", members.Select(machine => machine.Name));
        foreach (var each in members)
        {
            Await(each.Number, $"members({each.Name}) == [{names}] and quorate({each.Name})");
        }
    }

    /// <summary>Waits for a condition of <c>ocf query</c>.</summary>
    public void Await(int number, string condition)
    {
        (int ExitCode, string Output) last = (0, "");
        BlockingWait.Until(Holds, () => $"{condition} on n{number}: {last.Output}");

        bool Holds()
        {
            Assert.False(Node(number).HasExited, $"the node has ended: {Node(number)}");
            last = this[number].Try($"ocf wait --timeout 5 '{condition}'");
            return last.ExitCode == 0;
        }
    }

    private void Configure(string yaml, bool fencing)
    {
        (string Key, string Value)[] defaults =
        [
            ("name", "test"),
            ("key-file", "cluster.key"),
            ("nodes", $"{{{string.Join(", ", All.Select(each => $"{each.Name}: {{address: {each.Address}}}"))}}}"),
            ("timing", "{token: 4s}"),
            fencing ? ("fencing", "[{id: power, agent: fence_machine}]") : ("properties", "{fencing-enabled: false}"),
        ];
        var lines = defaults.Where(each => !$"\n{yaml}".Contains($"\n{each.Key}:", StringComparison.Ordinal))
            .Select(each => $"{each.Key}: {each.Value}");
        this[1].WriteFile("cluster.yaml", string.Join('\n', [.. lines, yaml]));
        this[1].Run("ocf node keygen /run/cluster.key; mv /run/cluster.key .");
        foreach (var machine in All) machine.Run("cp -p cluster.yaml cluster.key /etc/ocf/");
    }

    /// <summary>Waits for the process and not for its output, which its children may keep open.</summary>
    private void End(int number, string signal)
    {
        // No exit code is asserted, because the others may fence the machine before kill has returned.
        this[number].Try($"kill -{signal} {Node(number).Id}");
        BlockingWait.Until(() => Node(number).HasExited, Node(number).ToString);
    }
}
