using Ocf.Client;
using Ocf.Real;
using Ocf.Resources;
using InstanceState = Ocf.Client.InstanceState;

namespace Ocf.PostgreSql;

/// <summary>
/// The resource agent <c>ocf:ocf:postgresql</c>. Its actions start and stop the <see cref="Keeper"/> process, which
/// manages the server, or tell that process to promote, demote or reload.
/// </summary>
/// <remarks>
/// The agent manages a server only after it has adopted it (<c>Adoption</c>), which the first start does. The
/// helper <c>RunAsServerUser</c> needs a result, so an operation that has none returns its argument or zero.
/// </remarks>
internal sealed class PostgreSqlAgent() : ResourceAgent(
    "PostgreSQL with replicas that it creates, rewinds and promotes",
    [
        new(DatabaseSettings.ModeKey, "What a commit waits for: sync, strict or async", "sync", IsReloadable: true),
        new(DatabaseSettings.MaxLagKey, "The most that an asynchronous failover may lose", "16MB", IsReloadable: true),
        new(DatabaseSettings.NodesKey, "The nodes that hold a copy, if not all do", Default: "", IsReloadable: true),
        new(
            DatabaseSettings.NeverSyncKey,
            "The nodes for whose copies no commit waits",
            Default: "",
            IsReloadable: true),
        .. ServerOptions.Parameters,
    ]), IReloadableAgent
{
    private static readonly TimeSpan CheckpointTimeout = TimeSpan.FromSeconds(5);

    private readonly CopyContext _context = CopyContext.FromEnvironment();

    internal override string Name => "postgresql";

    public Task ReloadAsync(AgentContext context)
    {
        CheckParameters();
        return RunAsServerUser(paths => SendToKeeper(paths, "reload"));
    }

    /// <summary>
    /// Adds promote and demote, and extends validate-all. The agent does not implement <see cref="IPromotableAgent"/>,
    /// because the manager derives the promotion scores from the keepers' reports.
    /// </summary>
    internal override OrderedDictionary<string, Func<AgentContext, Task>> GetActionHandlers() =>
        new(base.GetActionHandlers())
        {
            ["promote"] = _ => RunAsServerUser(Promote),
            ["demote"] = _ => RunAsServerUser(Demote),
            ["validate-all"] = async context =>
            {
                await base.GetActionHandlers()["validate-all"](context);
                await RunAsServerUser(paths =>
                {
                    new Adoption(paths, _context).CheckChange();
                    return paths;
                });
            },
        };

    protected override Task ValidateAsync(AgentContext context)
    {
        CheckParameters();
        return RunAsServerUser(paths =>
        {
            new Adoption(paths, _context).Check();
            return paths;
        });
    }

    protected override async Task StartAsync(AgentContext context)
    {
        if (_context is not { Self: not null, NodeSocket: not null })
            throw new AgentException(
                AgentError.InvalidHere, "the agent runs only under a node that is among its 'nodes', and not remote");
        var (keeper, log, lockHandle) = await RunAsServerUser(paths =>
        {
            new Adoption(paths, _context).TakeOver();
            var process = new KeeperProcess(paths);
            return (process, new Postmaster(paths).OpenLog(), process.AcquireLock());
        });
        // The keeper is spawned as the agent's original user, so that it can connect to the node.
        using (log)
        using (lockHandle)
            keeper.Start(_context.Resource, log, lockHandle);
        await RunAsServerUser(paths =>
        {
            // Wait until the keeper answers on its socket, or has exited.
            Postmaster.WaitFor(
                () => !keeper.HasProcesses || keeper.SendAction("monitor", _context) is not null, TimeSpan.MaxValue);
            return SendToKeeper(paths, "start");
        });
    }

    protected override async Task StopAsync(AgentContext context)
    {
        ServerProcess[] hungProcesses = [];
        await RunIfAdoptedAsync(paths =>
        {
            var keeper = new KeeperProcess(paths);
            keeper.Kill();
            // Use a short timeout if the keeper has failed: its server may hang, and the failover waits for this stop.
            var hasKeeperFailed = File.Exists(keeper.FailureFile);
            new Postmaster(paths).Stop(hasKeeperFailed ? CheckpointTimeout : _context.CleanStopTimeout);
            hungProcesses = new Postmaster(paths).FindHungProcesses();
            RemoveRaisedLimits(paths);
            return InstanceState.Stopped;
        });
        // Processes that wait for a hung disk still hold the connections of their clients.
        Array.ForEach(hungProcesses, HungSession.Disconnect);
        if (_context is { Self: { } self, NodeSocket: { } socket })
            await ClusterLink.ReportDownAsync(
                new Cluster(socket), DatabaseKeys.GetReportKey(_context.Resource, self.Id))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    protected override Task<InstanceState> MonitorAsync(AgentContext context) => RunIfAdoptedAsync(paths =>
    {
        var keeper = new KeeperProcess(paths);
        if (keeper.SendAction("monitor", _context) is { } state) return (InstanceState)state;
        // The keeper does not answer. That is a failure, unless both the keeper and the server are gone.
        if (keeper.HasProcesses || new Postmaster(paths).HasProcesses()) throw CreateKeeperFailure(paths);
        if (_context.IsRecurring && File.Exists(keeper.FailureFile))
            Console.Error.WriteLine(AgentRun.ReasonPrefix + CreateKeeperFailure(paths).Message);
        return InstanceState.Stopped;
    });

    /// <summary>Returns the error for a keeper that does not answer, with the reason it left behind, if any.</summary>
    private static AgentException CreateKeeperFailure(ServerPaths paths)
    {
        var reason = ServerFiles.Read(new KeeperProcess(paths).FailureFile);
        if (reason == "") reason = $"the agent's process ocf-postgresql does not run; see {paths.Log}";
        return new AgentException(AgentError.Failed, reason);
    }

    /// <summary>
    /// Removes the lines in which the keeper has recorded its values for settings such as <c>max_connections</c>. They
    /// would keep an operator from lowering such a setting. If the removal fails, the next start repeats it.
    /// </summary>
    private static void RemoveRaisedLimits(ServerPaths paths)
    {
        try
        {
            ServerLimits.RemoveNote(paths);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine(fault.Message);
        }
    }

    private void CheckParameters()
    {
        _context.Options.Validate();
        DatabaseSettings.Read(_context.GetParameter, out var fault);
        if (fault is var (_, message)) throw new AgentException(AgentError.NotConfigured, message);
    }

    private int Promote(ServerPaths paths)
    {
        var code = SendToKeeper(paths, "promote");
        if (code != 0)
            throw new AgentException((AgentError)code, "this copy cannot show yet that it has all committed data");
        return 0;
    }

    private int Demote(ServerPaths paths)
    {
        try
        {
            // Checkpoint while clients can still write, so that the shutdown's own checkpoint has little to do.
            using var session = SqlSession.Open(new Postmaster(paths).Socket, _context.Options.User, CheckpointTimeout);
            session.Query("checkpoint");
        }
        catch (IOException fault)
        {
            Console.Error.WriteLine($"no checkpoint before the demotion: {fault.Message}");
        }

        return SendToKeeper(paths, "demote");
    }

    private int SendToKeeper(ServerPaths paths, string action) =>
        new KeeperProcess(paths).SendAction(action, _context) ?? throw CreateKeeperFailure(paths);

    /// <summary>
    /// Runs the action only if the agent has taken over this server, and otherwise reports the resource as stopped.
    /// Parameters that lead to no folder also count as stopped: nothing can have been started with them, and a failed
    /// stop would get the node fenced.
    /// </summary>
    private async Task<InstanceState> RunIfAdoptedAsync(Func<ServerPaths, InstanceState> operation)
    {
        try
        {
            return await RunAsServerUser(paths =>
            {
                // Owner is the resource that has last started this copy; it is empty if none is recorded.
                var isAdopted =
                    paths.Owner == "" ? new Postmaster(paths).IsRunByAgent() : paths.Owner == _context.Resource;
                return isAdopted ? operation(paths) : InstanceState.Stopped;
            });
        }
        catch (AgentException fault) when (fault.Error != AgentError.Failed)
        {
            return InstanceState.Stopped;
        }
    }

    /// <summary>Runs the action synchronously as the server's user, and turns an I/O error into a failure.</summary>
    private Task<T> RunAsServerUser<T>(Func<ServerPaths, T> operation)
    {
        using var user = ServiceUser.SwitchTo(_context.Options.User);
        try
        {
            return Task.FromResult(operation(ServerPaths.Find(_context)));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new AgentException(AgentError.Failed, fault.Message);
        }
    }
}
