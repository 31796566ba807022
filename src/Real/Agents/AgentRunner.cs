using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Runs resource agents on behalf of the node's components, and checks the configured agents and their parameters
/// (paper 4.4.1).
/// </summary>
/// <param name="onReply">Delivers an agent's reply to the component that made the call.</param>
internal sealed class AgentRunner(ClusterConfiguration configuration, AgentHost host, AgentRunner.Answer onReply)
    : IAgentRunner
{
    public delegate void Answer(int component, AgentReply reply);

    /// <summary>The name of the action that applies changed parameters, in agents older than RA API 1.1.</summary>
    private const string LegacyReloadAction = "reload";

    /// <summary>The exit code <c>OCF_ERR_UNIMPLEMENTED</c>.</summary>
    private const int Unimplemented = 3;

    /// <summary>Called when an agent's result shows whether its instance is promoted.</summary>
    public Action<Resource, bool>? OnRoleObserved { get; init; }

    /// <summary>Watches running resources for failures between two monitors; null if nothing watches them.</summary>
    public ResourceWatcher? Processes { get; init; }

    /// <summary>Called when an agent has ended, with the resource, the action, the reply and the duration.</summary>
    public Action<Resource, AgentAction, AgentReply, TimeSpan>? OnAgentFinished { get; init; }

    public void ApplyConfiguration(ClusterConfiguration next)
    {
        configuration = next;
        host.ApplyConfiguration(next);
        Processes?.ApplyConfiguration(next);
    }

    /// <summary>
    /// Returns a message for each configured agent that is missing or that this node may not run, and one if the
    /// control groups that the configuration asks for cannot be created. Each message is a fragment, which begins with
    /// the thing that is unavailable.
    /// </summary>
    public IEnumerable<string> FindUnavailableAgents()
    {
        if (configuration.Resources.Any(resource => resource.Process.HasCgroup) && !host.CanMakeCgroups())
            yield return "agents in control groups, and runs them without: it needs Linux 5.14 and a writable cgroup2";
        foreach (var resources in configuration.Resources.GroupBy(resource => resource.Agent))
        {
            if (AgentName.TryParse(resources.Key) is not { } name) continue;
            if (host.WhyNotRunnable(name) is not { } problem) continue;
            var resourceIds = string.Join(", ", resources.Select(resource => resource.Id));
            yield return $"resource agent {resources.Key}, of {resourceIds}: {problem}";
        }
    }

    /// <summary>
    /// Returns a message for each configured parameter that its agent does not know, and for each required one that is
    /// missing. A misspelt parameter is better found now than during the failover that needs it.
    /// </summary>
    /// <param name="warn">Receives warnings about things that may still work.</param>
    /// <param name="onDescribed">Called with each resource and its agent's description, for further checks.</param>
    public async Task<IReadOnlyList<string>> FindWrongParametersAsync(
        Action<string> warn, Action<Resource, AgentDescription>? onDescribed = null)
    {
        var faults = new List<string>();
        foreach (var resources in configuration.Resources.GroupBy(resource => resource.Agent))
        {
            if (AgentName.TryParse(resources.Key) is not { } name || host.WhyNotRunnable(name) is not null) continue;
            var agent = await host.DescribeAsync(name, AgentHost.DefaultTimeout);
            if (agent.Description is not { } description) continue;
            // For each combination of values that the agent wants unique, the id of the first resource that uses it.
            var firstResourceByValue = new Dictionary<(string Names, string Values), string>();
            foreach (var resource in resources)
            {
                onDescribed?.Invoke(resource, description);
                var subject = $"resource agent {resource.Agent}, of {resource.Id}";
                foreach (var fault in ParameterCheck.FaultsOf(description, resource.Parameters))
                    faults.Add($"{subject}: {fault}");
                foreach (var each in ParameterCheck.DeprecatedOf(description, resource.Parameters))
                    warn($"{subject}: {each}");
                foreach (var unique in GetUniqueValues(description, resource))
                    if (!firstResourceByValue.TryAdd(unique, resource.Id))
                        warn($"{subject}: {firstResourceByValue[unique]} has the same {unique.Names}, "
                            + "which the agent wants unique");
            }
        }

        return faults;

        // An agent may declare groups of parameters whose values no two resources may share, such as address and port.
        // Returns the names and values of each such group of which the resource sets at least one parameter.
        static IEnumerable<(string Names, string Values)> GetUniqueValues(AgentDescription agent, Resource resource) =>
            from names in ParameterCheck.GetUniqueGroups(agent)
            let values = names.Select(name => resource.Parameters.FirstOrDefault(parameter => parameter.Key == name))
            let isAnySet = values.Any(each => each.Key is not null)
            where isAnySet
            select (string.Join(" and ", names), string.Join('\0', values));
    }

    /// <summary>
    /// Returns the resources whose parameters differ in the next configuration, and whose agents can apply the change
    /// while they run.
    /// </summary>
    public async Task<IReadOnlyList<string>> FindReloadableAsync(ClusterConfiguration next)
    {
        var reloadable = new List<string>();
        foreach (var current in configuration.Resources)
        {
            var index = next.FindResource(current.Id);
            if (index >= 0 && await CanReloadAsync(current, next.Resources[index])) reloadable.Add(current.Id);
        }

        return reloadable;
    }

    /// <summary>Starts the agent action that a component requests. The reply goes to <c>onReply</c> later.</summary>
    public void Ask(int component, AgentCall call)
    {
        // Only a reload carries a former definition: the one with which the resource is still running.
        if (call.Former is { } previous) _ = ReloadAsync(component, call, previous);
        else Run(component, call);
    }

    /// <summary>Runs a reload if the agent can apply the change, and otherwise answers "not implemented".</summary>
    private async Task ReloadAsync(int component, AgentCall call, Resource previous)
    {
        if (await Task.Run(() => CanReloadAsync(previous, call.Definition))) Run(component, call);
        else onReply(component, new AgentReply(call.Id, AgentOutcome.Exited, Unimplemented, Reason: ""));
    }

    private async Task<bool> CanReloadAsync(Resource current, Resource next)
    {
        if (current.HasSameDefinition(next) || AgentName.TryParse(current.Agent) is not { } name) return false;
        var described = await host.DescribeAsync(name, AgentHost.DefaultTimeout);
        return described.Description is { } agent && CanReload(agent, current, next);
    }

    /// <summary>Whether the agent can apply all changed parameters while the resource runs.</summary>
    public static bool CanReload(AgentDescription agent, Resource current, Resource next)
    {
        string[] changed = [.. GetNamesOnlyInFirst(current, next).Union(GetNamesOnlyInFirst(next, current))];
        if (changed.Length == 0 || !next.HasSameAgent(current)) return false;
        var offersReload = agent.Offers(AgentAction.Reload.Word()) || agent.Offers(LegacyReloadAction);
        return offersReload
            && changed.All(each => agent.Parameters.Any(known => known.Name == each && known.IsReloadable));

        // Returns the parameters that the first resource has, and that the second lacks or sets to another value.
        static IEnumerable<string> GetNamesOnlyInFirst(Resource first, Resource second) =>
            first.Parameters.Except(second.Parameters).Select(each => ParameterName.ForAgent(each.Key));
    }

    private void Run(int component, AgentCall call)
    {
        var resource = call.Definition;
        if (AgentName.TryParse(resource.Agent) is not { } name)
        {
            var problem = $"{resource.Agent} is no agent: ocf:PROVIDER:TYPE or systemd:NAME";
            onReply(component, new AgentReply(call.Id, AgentOutcome.Exited, AgentVerdict.NotInstalled, problem));
            return;
        }

        var invocation = new AgentInvocation(name, resource.Id, call.Action.Word(), call.Timeout)
        {
            Parameters = resource.Parameters,
            Interval = call.Interval,
            Process = resource.Process,
            Depth = call.Depth,
            Role = call.Role,
            InClone = resource.CloneOptions,
            UniqueInstance = resource.Instance,
            Token = call.Token,
            Nodes = name.IsBuiltIn ? AgentEnvironment.DescribeNodes(configuration) : [],
            OtherNode = call.Peer is { } peer ? configuration.NameOf(peer) : null,
            Notification = call.News is { } update ? CreateNotification(update, resource) : null,
        };
        host.Run(invocation, OnEnded);

        void OnEnded(AgentRun run)
        {
            // An older agent knows the reload action only by its old name, so try that.
            if (run.HasExited(Unimplemented) && invocation.Action == AgentAction.Reload.Word())
            {
                invocation = invocation with { Action = LegacyReloadAction };
                host.Run(invocation, OnEnded);
                return;
            }

            var reply = new AgentReply(call.Id, run.Outcome, run.ExitCode, run.Reason) { Output = run.OutputTail };
            OnAgentFinished?.Invoke(resource, call.Action, reply, run.Took);
            var revealsRole = reply.Outcome == AgentOutcome.Exited && call.Action != AgentAction.Notify;
            if (resource.IsPromotable && revealsRole)
                OnRoleObserved?.Invoke(resource, AgentVerdict.LeavesPromoted(call.Action, reply));
            // The reason appears in the status, whose readers may not be allowed to see the values of parameters.
            var reason = ParameterMask.Apply(run.Explanation, [.. resource.Parameters, .. host.Variables]);
            onReply(component, reply with { Reason = reason });
            Processes?.OnAgentEnded(call, reply);
        }
    }

    /// <summary>Builds the data for an agent's <c>notify</c> variables, with one clone instance per node.</summary>
    private AgentNotification CreateNotification(PeerNews peerChange, Resource resource)
    {
        // A transition is the whole planned change of the clone. An unplanned change, such as the loss of a node, has
        // none, so use one with the current state and no planned actions.
        var transition = peerChange.Transition
            ?? new(peerChange.Active, peerChange.Promoted, Demote: default, Stop: default, Start: default,
                Promote: default);
        var instances = configuration.AllNodes.Select(node => new NotifiedInstance(
            resource.Id, configuration.NameOf(node),
            IsActive: transition.Active.Contains(node),
            IsPromoted: transition.Promoted.Contains(node),
            IsSubject: peerChange.Subjects.Contains(node))
        {
            Planned =
            [
                .. from action in CloneTransition.Phases
                   where transition.GetNodesFor(action).Contains(node)
                   select action.Word(),
            ],
        });
        return new AgentNotification(peerChange.IsBefore, peerChange.Action.Word(), instances);
    }
}
