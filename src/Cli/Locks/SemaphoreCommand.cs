using System.CommandLine;
using System.Text;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Locks;

namespace Ocf.Cli;

/// <summary><c>ocf semaphore run</c>: lets only so many commands in the cluster run at a time.</summary>
internal static class SemaphoreCommand
{
    public static Command Create()
    {
        var name = new Argument<string>("SEMAPHORE") { Description = "There is no need to make it first" };
        name.Validators.Add(result =>
        {
            if (result.Tokens.Any(token => !IsValidName(token.Value)))
                result.AddError($"the name of a semaphore has 1 to {LockLimits.Name} bytes, and no '#'");
        });
        var program = ExclusiveCommandRunner.CreateCommandArgument("What to run with the permit, after '--'");
        var guard = new GuardOptions();
        var limit =
            NumberOption.CreateOptional("--limit", "N", "How many may run at a time", max: HoldPermit.MaxQueueLength);
        limit.Required = true;
        var wait = NumberOption.CreateOptional(
            "--wait", "SECONDS", "Give up after so many seconds", min: 0, (int)TakeLock.MaxPatience.TotalSeconds);
        return new Command("semaphore", "Limit how many commands run at a time")
        {
            ClientCommand.CreateInterruptible(
                "run", "Wait for a permit, and run a command with it", [name, program], [limit, wait, .. guard.All],
                async (parsed, cluster, stop) =>
                {
                    var semaphoreName = parsed.GetRequiredValue(name);
                    var commandWords = parsed.GetRequiredValue(program);
                    var semaphore = cluster.Locks.Semaphore(semaphoreName, parsed.GetValue(limit).GetValueOrDefault());

                    // With --wait, give up after that many seconds. Without it, wait for as long as it takes.
                    await using var permit = parsed.GetValue(wait) is { } seconds
                        ? await semaphore.TryAcquireAsync(TimeSpan.FromSeconds(seconds), stop)
                            ?? throw new CommandFailure(
                                ExitCode.Timeout, $"'{semaphoreName}' had no free permit in time")
                        : await semaphore.AcquireAsync(stop);
                    return await ExclusiveCommandRunner.RunAsync(
                        commandWords, guard.Read(parsed), $"the permit of '{semaphoreName}'", (Hold)permit, stop);
                }),
        };
    }

    private static bool IsValidName(string text) =>
        SessionLimits.ObjectionToName(text) is null && Encoding.UTF8.GetByteCount(text) <= LockLimits.Name;
}
