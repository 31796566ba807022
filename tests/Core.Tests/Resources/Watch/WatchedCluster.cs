using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>Three whole nodes with one resource, r0, which is checked each second and has just been started.</summary>
internal sealed class WatchedCluster
{
    public WatchedCluster(WatchOptions watch)
    {
        Cluster = new ResourceCluster(Configured(watch));
        Cluster.World.BootAll();
        while (Cluster.Agents.ActiveOn(0).IsEmpty) Run(0.01);
        Run(0.1);
        Home = Cluster[Cluster.Where(0).Index];
    }

    public ResourceCluster Cluster { get; }

    /// <summary>Where the resource was started first.</summary>
    public MiniNode Home { get; }

    public int? Failures => Home.Stack?.Executor.FailCountOf(0);

    public string? Remark => Home.Stack?.Executor.ReasonOf(0);

    public static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    public static ClusterConfiguration Configured(WatchOptions watch, CloneOptions? clone = null, int resources = 1) =>
        TestResources.Cluster(
            3, ClusterProperties.Default,
            resource => resource with { Monitor = Seconds(1), Watch = watch, CloneOptions = clone }, group => group,
            resources);

    public AgentCall[] Calls(AgentAction action) =>
        [.. Cluster.Agents.Calls.Select(each => each.Call).Where(call => call.Action == action)];

    public WatchedCluster Run(double seconds)
    {
        Cluster.World.Run(Seconds(seconds));
        Assert.Empty(Cluster.Agents.Doubled);
        return this;
    }

    /// <summary>Runs until the next monitors have ended with these codes; -1 is a timeout.</summary>
    public WatchedCluster Monitors(params int[] codes)
    {
        var next = 0;
        Cluster.Agents.Fault = (_, call) => call.Interval == TimeSpan.Zero || next == codes.Length
            ? null
            : new AgentReply(0, codes[next] < 0 ? AgentOutcome.TimedOut : AgentOutcome.Exited, codes[next], "")
            {
                Output = $"output {++next}",
            };
        for (var turn = 0; next < codes.Length; turn++, Run(0.1)) Assert.InRange(turn, 0, 1000);
        return Run(0.2);
    }

    public T Ask<T>(ClientRequest request)
    {
        Home.Answers.Clear();
        Home.Raise(request);
        Run(0.1);
        return Assert.IsType<T>(Home.Answers[0].Answer);
    }

    public HealthOutcome Report(ResourceHealth health, ulong token = 0, string resource = "r0") =>
        Ask<HealthNoted>(new ReportHealth(resource, token, health, "disk\nfull", "the stack")).Outcome;
}
