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
        var nameArgument = new Argument<string>("SEMAPHORE") { Description = "There is no need to make it first" };
        nameArgument.Validators.Add(result =>
        {
            if (result.Tokens.Any(token => !IsValidName(token.Value)))
                result.AddError($"the name of a semaphore has 1 to {LockLimits.Name} bytes, and no '#'");
        });
        var commandArgument = ExclusiveCommandRunner.CreateCommandArgument("What to run with the permit, after '--'");
        var guardOptions = new GuardOptions();
        var limitOption =
            NumberOption.CreateOptional("--limit", "N", "How many may run at a time", max: HoldPermit.MaxQueueLength);
        limitOption.Required = true;
        var waitOption = NumberOption.CreateOptional(
            "--wait", "SECONDS", "Give up after so many seconds", min: 0, (int)TakeLock.MaxPatience.TotalSeconds);
        return new Command("semaphore", "Limit how many commands run at a time")
        {
            ClientCommand.CreateInterruptible(
                "run", "Wait for a permit, and run a command with it", [nameArgument, commandArgument],
                [limitOption, waitOption, .. guardOptions.All],
                async (parsed, cluster, stop) =>
                {
                    var semaphoreName = parsed.GetRequiredValue(nameArgument);
                    var commandWords = parsed.GetRequiredValue(commandArgument);
                    var semaphore =
                        cluster.Locks.Semaphore(semaphoreName, parsed.GetValue(limitOption).GetValueOrDefault());

                    // With --wait, give up after that many seconds. Without it, wait for as long as it takes.
                    await using var permit = parsed.GetValue(waitOption) is { } seconds
                        ? await semaphore.TryAcquireAsync(TimeSpan.FromSeconds(seconds), stop)
                            ?? throw new CommandFailure(
                                ExitCode.Timeout, $"'{semaphoreName}' had no free permit in time")
                        : await semaphore.AcquireAsync(stop);
                    return await ExclusiveCommandRunner.RunAsync(
                        commandWords, guardOptions.Read(parsed), $"the permit of '{semaphoreName}'", (Hold)permit,
                        stop);
                }),
        };
    }

    private static bool IsValidName(string text) =>
        SessionLimits.ObjectionToName(text) is null && Encoding.UTF8.GetByteCount(text) <= LockLimits.Name;
}
