using System.CommandLine;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Cli;

/// <summary><c>ocf queue</c>: gives each message to one of the scripts that work on several nodes.</summary>
internal static class QueueCommand
{
    /// <summary>A message that every worker fails on must not keep the disks of all nodes busy.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    public static Command Create(Terminal terminal)
    {
        var queue = new Argument<string>("QUEUE") { Description = "Its name" };
        var text = new Argument<string>("TEXT") { Description = "The message" };
        var priority = new Option<int?>("--priority") { Description = "0 comes first (default: 3)", HelpName = "0..3" };
        var program = HeldProgram.Argument("What to run for each message, after '--': 0 finishes it");
        return new Command("queue", "Give each message to one of several workers")
        {
            ClientCommand.Create("put", "Add a message to a queue", [queue, text], (parsed, cluster, stop) =>
                cluster.Queue(parsed.GetRequiredValue(queue)).PutAsync(
                    parsed.GetRequiredValue(text), parsed.GetValue(priority) ?? PutInQueue.LowestPriority, stop))
                .With(priority),
            ClientCommand.CreateEndless(
                "work", "Run a command for each message, with OCF_MESSAGE, OCF_ATTEMPT and OCF_TOKEN", [queue, program],
                async (parsed, cluster, stop) =>
                {
                    while (true)
                    {
                        await using var worker = await cluster.Queue(parsed.GetRequiredValue(queue)).JoinAsync(stop);
                        await WorkUntilLostAsync(worker, parsed.GetRequiredValue(program), terminal, stop);
                    }
                }),
        };
    }

    private static async Task WorkUntilLostAsync(
        QueueWorker worker, string[] command, Terminal terminal, CancellationToken stop)
    {
        try
        {
            while (true)
            {
                var message = await worker.TakeAsync(stop);
                var exitCode = await HeldProgram.RunAsync(
                    command, message.Token, worker.Connection, stop,
                    ("OCF_MESSAGE", message.Text), ("OCF_ATTEMPT", $"{message.Attempt}"));
                await (exitCode == 0 ? worker.FinishAsync(message, stop) : Task.Delay(Pause, stop));
            }
        }
        catch (OutcomeUnknownException lost)
        {
            terminal.Error.WriteLine($"{lost.Message}; another worker may get the last message again");
        }
    }
}
