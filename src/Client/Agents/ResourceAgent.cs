using System.Globalization;
using System.Runtime.InteropServices;

namespace Ocf.Client;

/// <summary>
/// Makes a .NET program an OCF resource agent (paper 4.4.4). Each action is a process of its own, so the node can kill
/// an action that hangs, and the agent keeps no state in memory. An exception is a failure of its action.
/// </summary>
/// <param name="description">What the resource is, in one line.</param>
/// <param name="parameters">All parameters that the agent reads.</param>
public abstract class ResourceAgent(string description, params ResourceParameter[] parameters)
{
    /// <summary>The timeout that the meta-data advises for each action.</summary>
    protected virtual TimeSpan Timeout => TimeSpan.FromSeconds(20);

    /// <summary>The type of the agent, for its meta-data.</summary>
    internal virtual string Name => AppDomain.CurrentDomain.FriendlyName;

    /// <summary>Carries out the action that the first argument of the program names.</summary>
    /// <returns>The exit code of the program.</returns>
    public async Task<int> RunAsync(string[] arguments)
    {
        using var timedOut = new CancellationTokenSource();
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, received =>
        {
            // The node sends SIGTERM when the action times out. Keep running, so that the action can end by itself.
            received.Cancel = true;
            timedOut.Cancel();
        });
        try
        {
            return await RunAsync(arguments.FirstOrDefault(""), new AgentContext(timedOut.Token)).ConfigureAwait(false);
        }
        catch (Exception fault)
        {
            if (fault is not AgentException) Console.Error.WriteLine(fault);
            // The node shows the text after this prefix as the reason for the failure.
            Console.Error.WriteLine($"ocf-exit-reason:{fault.Message}");
            return (int)((fault as AgentException)?.Error ?? AgentError.Failed);
        }
    }

    /// <summary>
    /// Starts the resource, and completes when it runs. Called only if the monitor has found the resource stopped.
    /// </summary>
    protected abstract Task StartAsync(AgentContext context);

    /// <summary>
    /// Stops the resource completely. Must also work after a partial start, or if the resource was not running.
    /// </summary>
    protected abstract Task StopAsync(AgentContext context);

    /// <summary>Returns the state of the resource, and throws if it has failed.</summary>
    protected abstract Task<InstanceState> MonitorAsync(AgentContext context);

    /// <summary>Throws an <see cref="AgentException"/> if the parameters are wrong. Precedes each start.</summary>
    protected virtual Task ValidateAsync(AgentContext context) => Task.CompletedTask;

    private async Task<int> RunAsync(string action, AgentContext context)
    {
        var actions = GetActionHandlers();
        string[] names = [.. actions.Keys, "monitor", "meta-data"];
        if (action == "meta-data")
        {
            Console.WriteLine(AgentMetaData.Build(Name, description, parameters, names, Timeout));
            return 0;
        }

        // Standard is the version of the OCF resource agent API that the calling cluster manager follows.
        if (context.Standard is { Major: not 1 } apiVersion)
            throw new AgentException(
                AgentError.NotInstalled, $"the manager follows RA API {apiVersion}, and the agent 1.1");
        // Any action other than monitor exits with 0 on success, which is the value of Running.
        var state = InstanceState.Running;
        if (action == "monitor") state = await MonitorAsync(context).ConfigureAwait(false);
        else if (actions.TryGetValue(action, out var handler)) await handler(context).ConfigureAwait(false);
        else throw new AgentException(AgentError.Unimplemented, $"the actions are {string.Join(", ", names)}");

        // A promotable agent updates its promotion score after the action. A resource that does not run has none.
        if (this is IPromotableAgent promotable && action != "validate-all")
        {
            var isRunning = action is not ("stop" or "migrate_to") && state != InstanceState.Stopped;
            int? score = isRunning ? await promotable.ScoreAsync(context).ConfigureAwait(false) : null;
            ReportScore(score);
        }

        return (int)state;
    }

    /// <summary>Returns the handler of each supported action, except <c>monitor</c> and <c>meta-data</c>.</summary>
    internal virtual OrderedDictionary<string, Func<AgentContext, Task>> GetActionHandlers()
    {
        var actions = new OrderedDictionary<string, Func<AgentContext, Task>>
        {
            ["start"] = StartIfStoppedAsync,
            ["stop"] = StopAsync,
            ["validate-all"] = ValidateAllAsync,
        };
        if (this is IReloadableAgent reloadable) actions["reload-agent"] = reloadable.ReloadAsync;
        if (this is INotifiedAgent notified)
            actions["notify"] = context => notified.NotifyAsync(context, AgentContext.Change);
        if (this is IMigratingAgent migrating)
        {
            actions["migrate_to"] = context =>
                migrating.MigrateToAsync(context, AgentContext.GetMeta("migrate_target"));
            actions["migrate_from"] = context =>
                migrating.MigrateFromAsync(context, AgentContext.GetMeta("migrate_source"));
        }

        if (this is IPromotableAgent promotable)
        {
            actions["promote"] = promotable.PromoteAsync;
            actions["demote"] = promotable.DemoteAsync;
        }

        return actions;
    }

    private async Task StartIfStoppedAsync(AgentContext context)
    {
        await ValidateAllAsync(context).ConfigureAwait(false);
        if (await MonitorAsync(context).ConfigureAwait(false) == InstanceState.Stopped)
            await StartAsync(context).ConfigureAwait(false);
    }

    private Task ValidateAllAsync(AgentContext context)
    {
        // Reading a required parameter throws if it is not set.
        foreach (var parameter in parameters) _ = context[parameter];
        return ValidateAsync(context);
    }

    /// <summary>
    /// Sets or deletes the promotion score. An update that fails is not a failure of the resource, because the next
    /// monitor reports the score again.
    /// </summary>
    private static void ReportScore(int? score)
    {
        string[] change = score is { } value ? ["-v", value.ToString(CultureInfo.InvariantCulture)] : ["-D"];
        ChildProcess.Run(["crm_attribute", "--promotion", .. change]);
    }
}
