using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Validates the resource parameters of a configuration change with this node's agents: first against
/// <c>meta-data</c>, then with <c>validate-all</c>. An agent that this node lacks is skipped, because the resource may
/// be meant for other nodes.
/// </summary>
internal sealed class ParameterValidator(AgentHost host)
{
    private const string ValidateAction = "validate-all";

    /// <summary>
    /// The most resources of one change that get <c>validate-all</c>, which costs a process each. The rest are only
    /// compared with the meta-data.
    /// </summary>
    private const int MaxValidated = 64;

    private const int MaxParallelValidations = 8;

    // The exit codes OCF_ERR_ARGS and OCF_ERR_CONFIGURED.
    private const int InvalidArguments = 2;
    private const int NotConfigured = 6;

    /// <summary>
    /// Returns the errors in the changed resources, and the ids of the resources whose agent can apply the change by a
    /// reload.
    /// </summary>
    public async Task<ChangeInspected> InspectAsync(InspectChange request)
    {
        var errors = new List<string>();
        var reloadable = new List<string>();
        var validations = new List<AgentInvocation>();
        foreach (var changes in request.Resources.GroupBy(change => change.Next.Agent))
        {
            // Skip system services, and agents that this node lacks.
            if (AgentName.TryParse(changes.Key) is not { IsService: false } name) continue;
            if ((await host.DescribeAsync(name, AgentHost.DefaultTimeout)).Description is not { } agent) continue;
            foreach (var (current, next) in changes)
            {
                var sameAgentDefinition = current?.Agent == next.Agent ? current : null;
                string[] faults = [.. FindNewFaults(agent, sameAgentDefinition, next)];
                errors.AddRange(faults.Select(fault => $"{next.Id}: {fault}; see: ocf agent info {name}"));
                if (current is not null && AgentRunner.CanReload(agent, current, next)) reloadable.Add(next.Id);
                if (faults.Length == 0 && agent.Offers(ValidateAction)) validations.Add(CreateInvocation(name, next));
            }
        }

        foreach (var batch in validations.Take(MaxValidated).Chunk(MaxParallelValidations))
        {
            var runs = await Task.WhenAll(batch.Select(host.RunAsync));
            // Only a rejection counts. Other failures are about this node, such as a volume that is mounted elsewhere.
            foreach (var (call, run) in batch.Zip(runs))
                if (IsRejection(run)) errors.Add($"{call.Instance}: its agent rejects the parameters: {run}");
        }

        return new ChangeInspected(request.Id, errors, NodeSet.Empty) { Reloadable = reloadable };
    }

    /// <summary>
    /// Checks that a change would not break a database that runs on this node. A mistyped user or folder would stop
    /// every copy. The node that receives the command may have no copy to test with, so each node that runs a copy asks
    /// its own agent. On such a node, the exit code "not installed" also counts as an objection.
    /// </summary>
    /// <param name="isRunningHere">Whether this node runs that resource.</param>
    /// <returns>The first objection; null if there is none.</returns>
    public async Task<string?> FindBrokenDatabaseAsync(
        ClusterConfiguration current, ClusterConfiguration next, NodeId self, Func<Resource, Task<bool>> isRunningHere)
    {
        foreach (var (old, database) in ChangeRules.FindRedefinedResources(current, next))
        {
            if (old is not { IsDatabase: true }) continue;
            if (AgentName.TryParse(database.Agent) is not { IsBuiltIn: true } name) continue;
            var runsHere =
                DatabaseSettings.FromResource(database).AllowsNode(current.NameOf(self)) && await isRunningHere(old);
            if (!runsHere) continue;
            var nodes = AgentEnvironment.DescribeNodes(next);
            var run = await host.RunAsync(CreateInvocation(name, database) with { Nodes = nodes });
            if (IsRejection(run) || run.HasExited(AgentVerdict.NotInstalled))
                return $"'{database.Id}' could no longer run: {run}";
        }

        return null;
    }

    private static bool IsRejection(AgentRun run) => run.HasExited(InvalidArguments) || run.HasExited(NotConfigured);

    /// <summary>
    /// Returns only the faults that the change introduces, so that a change that was forced once does not block later
    /// ones. Agents are inexact about types, so a value of the wrong type is only a warning (a "doubt"). Warnings are
    /// ignored for a new resource, and count as faults for a resource that already exists.
    /// </summary>
    private static IEnumerable<string> FindNewFaults(AgentDescription agent, Resource? current, Resource next)
    {
        if (current is null) return ParameterCheck.FaultsOf(agent, next.Parameters);
        return FindFaultsAndWarnings(next).Except(FindFaultsAndWarnings(current));

        IEnumerable<string> FindFaultsAndWarnings(Resource resource) =>
            ParameterCheck.FaultsOf(agent, resource.Parameters)
                .Concat(ParameterCheck.DoubtsOf(agent, resource.Parameters));
    }

    private static AgentInvocation CreateInvocation(AgentName name, Resource resource) =>
        new(name, resource.Id, ValidateAction, AgentHost.DefaultTimeout)
        {
            Parameters = resource.Parameters,
            // Do not validate in the resource's control group, which belongs to its running instance.
            Process = resource.Process with { HasCgroup = false },
            InClone = resource.CloneOptions,
            UniqueInstance = resource.Instance,
        };
}
