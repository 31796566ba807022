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
    private const string Action = "validate-all";

    /// <summary>
    /// The most resources of one change that get <c>validate-all</c>, which costs a process each. The rest are only
    /// compared with the meta-data.
    /// </summary>
    private const int MaxValidated = 64;

    private const int AtOnce = 8;

    // The exit codes OCF_ERR_ARGS and OCF_ERR_CONFIGURED.
    private const int InvalidArguments = 2;
    private const int NotConfigured = 6;

    public async Task<ChangeInspected> InspectAsync(InspectChange inspect)
    {
        var errors = new List<string>();
        var reloadable = new List<string>();
        var calls = new List<AgentInvocation>();
        foreach (var users in inspect.Resources.GroupBy(change => change.Next.Agent))
        {
            if (AgentName.TryParse(users.Key) is not { IsService: false } name) continue;
            if ((await host.DescribeAsync(name, AgentHost.DefaultTimeout)).Description is not { } agent) continue;
            foreach (var (now, next) in users)
            {
                var sameAgentDefinition = now?.Agent == next.Agent ? now : null;
                string[] found = [.. NewFaults(agent, sameAgentDefinition, next)];
                errors.AddRange(found.Select(fault => $"{next.Id}: {fault}; see: ocf agent info {name}"));
                if (now is not null && AgentRunner.CanReload(agent, now, next)) reloadable.Add(next.Id);
                if (found.Length == 0 && agent.Offers(Action)) calls.Add(InvocationOf(name, next));
            }
        }

        foreach (var some in calls.Take(MaxValidated).Chunk(AtOnce))
        {
            var runs = await Task.WhenAll(some.Select(host.RunAsync));
            // Only a rejection counts. Other failures are about this node, such as a volume that is mounted elsewhere.
            foreach (var (call, run) in some.Zip(runs))
                if (IsRejection(run)) errors.Add($"{call.Instance}: its agent rejects the parameters: {run}");
        }

        return new ChangeInspected(inspect.Id, errors, NodeSet.Empty) { Reloadable = reloadable };
    }

    /// <summary>
    /// Checks that a change would not break a database that runs on this node. A mistyped user or folder would stop
    /// every copy, and the node that receives the command may have no copy. So each node that runs one asks its agent,
    /// and there "not installed" is an objection too.
    /// </summary>
    /// <param name="runs">Whether this node runs that resource.</param>
    /// <returns>The first objection; null if there is none.</returns>
    public async Task<string?> FindBrokenDatabaseAsync(
        ClusterConfiguration now, ClusterConfiguration next, NodeId self, Func<Resource, Task<bool>> runs)
    {
        foreach (var (old, database) in ChangeRules.Redefined(now, next))
        {
            if (old is not { IsDatabase: true }) continue;
            if (AgentName.TryParse(database.Agent) is not { IsBuiltIn: true } name) continue;
            var runsHere = DatabaseSettings.Of(database).Admits(now.NameOf(self)) && await runs(old);
            if (!runsHere) continue;
            var nodes = AgentEnvironment.DescribeNodes(next);
            var run = await host.RunAsync(InvocationOf(name, database) with { Nodes = nodes });
            if (IsRejection(run) || run.HasExited(AgentVerdict.NotInstalled))
                return $"'{database.Id}' could no longer run: {run}";
        }

        return null;
    }

    private static bool IsRejection(AgentRun run) => run.HasExited(InvalidArguments) || run.HasExited(NotConfigured);

    /// <summary>
    /// Returns only the faults that the change introduces, so that a change that was forced once does not block later
    /// ones. Agents are inexact about types, so a value of the wrong type counts only for a resource that already
    /// exists.
    /// </summary>
    private static IEnumerable<string> NewFaults(AgentDescription agent, Resource? now, Resource next)
    {
        return now is null ? ParameterCheck.FaultsOf(agent, next.Parameters) : AllOf(next).Except(AllOf(now));

        IEnumerable<string> AllOf(Resource resource) => ParameterCheck.FaultsOf(agent, resource.Parameters)
            .Concat(ParameterCheck.DoubtsOf(agent, resource.Parameters));
    }

    private static AgentInvocation InvocationOf(AgentName name, Resource resource) =>
        new(name, resource.Id, Action, AgentHost.DefaultTimeout)
        {
            Parameters = resource.Parameters,
            // The control group belongs to the instance that runs.
            Process = resource.Process with { HasCgroup = false },
            InClone = resource.CloneOptions,
            UniqueInstance = resource.Instance,
        };
}
