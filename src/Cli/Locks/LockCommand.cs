using System.CommandLine;
using Ocf.Client;
using Ocf.Locks;

namespace Ocf.Cli;

/// <summary><c>ocf lock</c>: takes a lock for a command, and shows its holders and waiters (paper 4.5).</summary>
internal static class LockCommand
{
    /// <summary>The longest timeout in seconds, because a .NET timer is limited to 49 days.</summary>
    private const int MaxTimerSeconds = 4_000_000;

    public static Command Create(Terminal terminal) =>
        new("lock", "Take and inspect distributed locks (DLM)")
        {
            CreateRunCommand(),
            LockQueries.CreateListCommand(terminal),
            LockQueries.CreateExplainCommand(terminal),
            LockQueries.CreateDeadlocksCommand(terminal),
            LockQueries.CreateSpacesCommand(terminal),
            CreatePurgeCommand(terminal),
            MountCommand.Create(terminal),
        };

    private static Command CreateRunCommand()
    {
        var name = LockArguments.NameArgument("There is no need to make it first");
        var space = LockArguments.SpaceOption("Take it in this lockspace, which is created if need be");
        var program = ExclusiveCommandRunner.CreateCommandArgument("What to run with the lock, after '--'");
        var guard = new GuardOptions();
        var mode = new Option<string>("--mode")
        {
            Description = "What others may do meanwhile: " + string.Join(", ", LockText.Modes),
            DefaultValueFactory = _ => LockText.NameOf(LockMode.Exclusive),
            HelpName = "MODE",
        };
        mode.AcceptOnlyFromAmong([.. LockText.Modes]);
        var wait = NumberOption.CreateOptional("--wait", "SECONDS", "Give up after so many seconds", min: 0);
        var command = ClientCommand.CreateLongRunning(
            "run", "Wait for a lock, and run a command with it; OCF_TOKEN is its fencing token", [name, program],
            async (parsed, cluster, stop) =>
            {
                var lockName = parsed.GetRequiredValue(name);
                var commandWords = parsed.GetRequiredValue(program);
                var seconds = parsed.GetValue(wait);
                var lockMode = LockText.ParseMode(parsed.GetRequiredValue(mode));
                var options = new LockOptions { Program = $"{commandWords[0]} (process {Environment.ProcessId})" };
                // Limit the whole call, because the client also waits for its node, and would wait forever if none is
                // started. The extra second lets the wait for the lock expire first, which gives the better message.
                using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
                if (seconds is { } limit)
                    timeout.CancelAfter(TimeSpan.FromSeconds(Math.Min(limit, MaxTimerSeconds) + 1));
                // A lockspace is a separate namespace of locks. Null stands for the default one, cluster.Locks.
                await using var lockspace = parsed.GetValue(space) is { } spaceName
                    ? await OpenOrCreateAsync(cluster, spaceName, timeout.Token)
                    : null;
                var locks = lockspace ?? (LockScope)cluster.Locks;
                await using var hold = seconds is { } waitSeconds
                    ? await locks.TryAcquireAsync(
                        lockName, lockMode, TimeSpan.FromSeconds(waitSeconds), options, timeout.Token)
                        ?? throw new CommandFailure(ExitCode.Timeout, $"'{lockName}' was not free in time")
                    : await locks.AcquireAsync(lockName, lockMode, options, stop);
                return await ExclusiveCommandRunner.RunAsync(commandWords, guard.Read(parsed), hold, stop);
            });
        return command.With([mode, wait, space, .. guard.All]);
    }

    private static Command CreatePurgeCommand(Terminal terminal)
    {
        var name = LockArguments.NameArgument("Only the orphans of this name and below it");
        name.Arity = ArgumentArity.ZeroOrOne;
        var space = LockArguments.SpaceOption("Those in this lockspace instead of the default one");
        var node = new Option<string>("--node") { Description = "Only those on this node", HelpName = "NODE" };
        var program = new Option<string>("--program")
        {
            Description = "Only those of this client, as 'ocf lock list' names it", HelpName = "TEXT",
        };
        var command = ClientCommand.Create(
            "purge", "Release orphans: persistent locks whose clients have ended", [name],
            async (parsed, cluster, stop) =>
            {
                await using var lockspace = parsed.GetValue(space) is { } spaceName
                    ? await OpenExistingAsync(cluster, spaceName, stop)
                    : null;
                var locks = lockspace ?? (LockScope)cluster.Locks;
                // An empty name, node or program does not restrict which orphans are released.
                var count = await locks.PurgeAsync(
                    parsed.GetValue(name) ?? "", parsed.GetValue(node) ?? "", parsed.GetValue(program) ?? "", stop);
                terminal.Output.WriteLine($"{count} {(count == 1 ? "orphan" : "orphans")} released");
            });
        command.Add(space);
        command.Add(node);
        command.Add(program);
        return command;
    }

    private static async Task<Lockspace> OpenOrCreateAsync(Cluster cluster, string name, CancellationToken stop) =>
        await TryOpenAsync(cluster, name, stop) ?? await cluster.Locks.OpenSpaceAsync(name, cancellation: stop);

    private static async Task<Lockspace> OpenExistingAsync(Cluster cluster, string spaceName, CancellationToken stop) =>
        await TryOpenAsync(cluster, spaceName, stop)
            ?? throw new RequestRefusedException($"there is no lockspace '{spaceName}': see 'ocf lock spaces'");

    /// <summary>
    /// Opens an existing lockspace, or returns null if there is none. If that is refused, it tries again as an
    /// administrator, who may open a restricted lockspace.
    /// </summary>
    private static async Task<Lockspace?> TryOpenAsync(Cluster cluster, string name, CancellationToken stop)
    {
        try
        {
            return await cluster.Locks.TryOpenSpaceAsync(name, cancellation: stop);
        }
        catch (RequestRefusedException)
        {
            return await cluster.Locks.TryOpenSpaceAsync(name, asAdministrator: true, stop);
        }
    }
}
