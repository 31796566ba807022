using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Runs the workloads whose clients send commands to a component, in the simulator or the lab. Each client repeatedly
/// picks a random node that is up, sends its command there, and waits for its think time.
/// </summary>
internal sealed class CommandWorkloadRunner(IScenarioHost stage, IReadOnlyList<Workload> workloads)
{
    /// <summary>Whether all clients have stopped sending commands.</summary>
    public bool IsFinished
    {
        get
        {
            foreach (var workload in workloads)
                if (workload.Kind.Command is not null && stage.Now < workload.Until)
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
                var random = new RandomSource(stage.Choices, "workload", $"{workload.Id}/{i}");
                stage.Schedule(
                    workload.From + random.DrawTime(workload.Think), () => SendCommand(workload, command, random));
            }
        }
    }

    private void SendCommand(Workload workload, Message command, RandomSource random)
    {
        if (stage.Now >= workload.Until) return;
        var runningNodes = NodeSet.Empty;
        foreach (var node in stage.Cluster.AllNodes)
            if (stage.Facts.IsUp(node))
                runningNodes += node;
        foreach (var node in NodeSelectorResolver.PickRandom(runningNodes, count: 1, random))
            stage.Injector.SendCommand(node, command);
        stage.Schedule(random.DrawTime(workload.Think), () => SendCommand(workload, command, random));
    }
}
