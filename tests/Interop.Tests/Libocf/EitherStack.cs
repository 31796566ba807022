namespace Ocf.Tests;

/// <summary>Machines that run either Ocf or Debian's Corosync, with all nodes in one quorate view.</summary>
public sealed class EitherStack : IDisposable
{
    private readonly string _environment;

    public EitherStack(bool isCorosync, int count)
    {
        TestMachine.Require(Need.Corosync, Need.PkgConfig);
        _environment = isCorosync ? "OCF_SOCKET=corosync:" : "";
        Machines = isCorosync ? new Machines(count) : new Cluster(count);
        Daemons = [.. Machines.All.Select(each => (Machines as Cluster)?.Node(each.Number) ?? StartCorosync(each))];
        if (!isCorosync) return;
        foreach (var each in Machines.All) each.Await($"corosync-quorumtool -s | grep 'Total votes: *{count}'");
    }

    public Machines Machines { get; }

    public TestProcess[] Daemons { get; }

    public TestProcess Start(int number, string command) =>
        Machines[number].Start($"exec env {_environment} {command}");

    public void Dispose() => Machines.Dispose();

    private TestProcess StartCorosync(Machine machine)
    {
        var nodes = Machines.All.Select(
            each => $"node {{\nname: {each.Name}\nnodeid: {each.Number}\nring0_addr: {each.Address}\n}}");
        machine.WriteFile("/etc/corosync/corosync.conf", $$"""
            totem {
                version: 2
                cluster_name: test
                transport: udpu
            }
            system {
                sched_rr: no
                priority: -10
                move_to_root_cgroup: no
            }
            resources {
                watchdog_device: off
            }
            logging {
                to_syslog: no
            }
            quorum {
                provider: corosync_votequorum
            }
            nodelist {
                {{string.Join('\n', nodes)}}
            }
            """);
        return machine.Start("corosync -f");
    }
}
