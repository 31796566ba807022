using System.CommandLine;
using System.Text;
using Ocf.Configuration;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf resource debug-start</c>: starts a resource by hand on this machine, and shows all of its agent's output. The
/// cluster must not manage the resource meanwhile, or it could run twice.
/// </summary>
internal static class DebugStartCommand
{
    public static Command Create(Terminal terminal)
    {
        var resourceArgument = new Argument<string>("RESOURCE") { Description = "Its id" };
        var socket = LocalNode.SocketOption();
        var agentRootOption = AgentArguments.RootOption();
        resourceArgument.CompleteResources();
        var dryRun = ChangeCommand.DryRunOption();
        var command = new Command("debug-start", "Start a resource by hand on this machine, to see why it fails")
        {
            resourceArgument, socket, agentRootOption, dryRun,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var cluster = new RunningCluster(parsed.GetValue(socket), LocalNode.Timeout, stop);
            var config =
                ConfigurationApplier.ParseClusterFile(
                    (await cluster.ReadAsync()).File, "the running configuration").Cluster;
            var name = parsed.GetRequiredValue(resourceArgument);
            var index = config.FindResource(name);
            if (index < 0) throw new CommandFailure(ExitCode.NoSuchObject, $"there is no resource '{name}'");
            EnsureSafeToStart(config, name, await LocalNode.StatusAsync(parsed.GetValue(socket), stop));
            var resource = config.Resources[index];
            if (AgentName.TryParse(resource.Agent) is not { } agent)
                throw new CommandFailure(ExitCode.Unavailable, $"'{resource.Agent}' cannot be run by hand");
            if (parsed.GetValue(dryRun))
            {
                terminal.Output.WriteLine($"start {name}: {resource.Agent} would start it on this machine");
                return ExitCode.Success;
            }

            using var agentRunner =
                new AgentBench(parsed.GetValue(agentRootOption)) { Variables = config.Properties.AgentEnvironment };
            var run = await agentRunner.RunAsync(new AgentInvocation(agent, name, "start", resource.StartTimeout)
            {
                Parameters = resource.Parameters,
                // No cgroup, because the node would not be able to find one that this command creates.
                Process = resource.Process with { HasCgroup = false },
                InClone = resource.CloneOptions,
                UniqueInstance = resource.Instance,
            });
            terminal.Output.Write(run.Output);
            terminal.Error.Write(run.Error);
            if (!run.HasExited(0)) throw new CommandFailure(ExitCode.ClaimFailed, $"start {name}: {run}");
            var group = config.Groups[config.FindGroupWith(name)].Id;
            terminal.Output.WriteLine(
                $"start {name}: done; to let the cluster go on with it: " +
                $"ocf resource refresh {name} && ocf resource manage {group}");
            return ExitCode.Success;
        });
        return command;
    }

    /// <summary>
    /// Refuses a start that could leave the resource running twice. The cluster must probe it on this node, this node
    /// must have quorum, and the resource must be unmanaged and stopped everywhere.
    /// </summary>
    private static void EnsureSafeToStart(ClusterConfiguration config, string id, Client.ClusterStatus status)
    {
        var localName = status.Details.Node;
        var group = config.Groups[config.FindGroupWith(id)].Id;
        if (config.FindNode(localName) is { } self
            && config.UnprobedBy(config.Groups[config.FindGroup(group)]).Contains(self))
            throw new CommandFailure(
                ExitCode.Unsatisfied,
                $"the cluster never probes '{id}' on {localName} (resource-discovery); start it on another node");
        if (!status.IsComplete || !status.Details.IsQuorate)
            throw new CommandFailure(
                ExitCode.Unsatisfied, $"this node does not know whether '{id}' runs elsewhere: it has no quorum");
        if (status.Resources.FirstOrDefault(each => each.Id == id) is not { IsManaged: false } resource)
            throw new CommandFailure(
                ExitCode.Unsatisfied,
                $"the cluster may start '{id}' at any moment; first run: ocf resource unmanage {group}");
        foreach (var (node, state, _, _) in resource.Instances)
            if (state != Resources.ResourceState.Stopped)
                throw new CommandFailure(
                    ExitCode.Unsatisfied,
                    $"'{id}' is {state.ToString().ToLowerInvariant()} on {node}; first stop it there");
    }
}
