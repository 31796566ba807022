using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Runs the workloads whose clients send commands to a component, in the simulator or the lab. Each client repeatedly
/// picks a random node that is up, sends its command there, and waits for its think time.
/// </summary>
internal sealed class CommandWorkloadRunner(IScenarioHost host, IReadOnlyList<Workload> workloads)
{
    /// <summary>Whether all clients have stopped sending commands.</summary>
    public bool IsFinished
    {
        get
        {
            foreach (var workload in workloads)
                if (workload.Kind.Command is not null && host.Now < workload.Until)
                    return false;
            return true;
        }
    }

    public void Start()
    {
        foreach (var workload in workloads)
        {
            if (workload.Kind.Command is not { } command) continue;
            for (var i = 0; i < workload.Clients; i++)
            {
                var random = new RandomSource(host.Choices, "workload", $"{workload.Id}/{i}");
                host.Schedule(
                    workload.From + random.DrawTime(workload.Think), () => SendCommand(workload, command, random));
            }
        }
    }

    private void SendCommand(Workload workload, Message command, RandomSource random)
    {
        if (host.Now >= workload.Until) return;
        var runningNodes = NodeSet.Empty;
        foreach (var node in host.Cluster.AllNodes)
            if (host.Facts.IsUp(node))
                runningNodes += node;
        foreach (var node in NodeSelectorResolver.PickRandom(runningNodes, count: 1, random))
            host.Injector.SendCommand(node, command);
        host.Schedule(random.DrawTime(workload.Think), () => SendCommand(workload, command, random));
    }
}
