using System.CommandLine;
using System.Text.Json;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Cli;

/// <summary><c>ocf queue</c>: gives each message to one of the scripts that work on several nodes.</summary>
internal static class QueueCommand
{
    /// <summary>
    /// The pause after a failed attempt, so that a message on which every worker fails does not keep the disks of all
    /// nodes busy.
    /// </summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    public static Command Create(Terminal terminal)
    {
        var queue = new Argument<string>("QUEUE") { Description = "Its name" };
        var text = new Argument<string>("TEXT") { Description = "The message" };
        var priority = new Option<int?>("--priority") { Description = "0 comes first (default: 3)", HelpName = "0..3" };
        var attempts =
            NumberOption.CreateOptional("--attempts", "N", "After so many it is set aside (default: no limit)");
        var order = new Option<string>("--order")
        {
            Description = "When later messages may pass it: never (strict), after one failure (loose), "
                + $"or after {QueuedEntry.AttemptsBeforeBackoff} (default)",
            HelpName = "ORDER",
        };
        order.AcceptOnlyFromAmong("default", "strict", "loose");
        var program =
            ExclusiveCommandRunner.CreateCommandArgument("What to run for each message, after '--': 0 finishes it");
        return new Command("queue", "Give each message to one of several workers")
        {
            ClientCommand.Create("put", "Add a message to a queue", [queue, text], (parsed, cluster, stop) =>
            {
                var target = cluster.Queue(parsed.GetRequiredValue(queue));
                var message = parsed.GetRequiredValue(text);
                var messagePriority = parsed.GetValue(priority) ?? PutInQueue.LowestPriority;
                var queueOrder = Enum.Parse<QueueOrder>(parsed.GetValue(order) ?? "default", ignoreCase: true);
                return target.PutAsync(message, queueOrder, messagePriority, parsed.GetValue(attempts), stop);
            }).With(priority, attempts, order),
            CreateListCommand(queue, terminal),
            CreateRetryOrRemoveCommand("remove", "Remove a message", queue, isRetry: false, terminal),
            CreateRetryOrRemoveCommand(
                "retry", "Queue a failed message, with all its attempts again", queue, isRetry: true, terminal),
            ClientCommand.CreateLongRunning(
                "work", "Run a command for each message, with OCF_MESSAGE, OCF_ATTEMPT and OCF_TOKEN", [queue, program],
                async (parsed, cluster, stop) =>
                {
                    // Check the command first, or each start with a mistyped command would use up one of a message's
                    // attempts.
                    _ = GuardedCommand.FindProgram(parsed.GetRequiredValue(program));
                    // Join again whenever the connection to the node is lost.
                    while (true)
                    {
                        await using var worker = await cluster.Queue(parsed.GetRequiredValue(queue)).JoinAsync(stop);
                        await WorkUntilLostAsync(worker, parsed.GetRequiredValue(program), terminal, stop);
                    }
                }),
        };
    }

    private static Command CreateListCommand(Argument<string> queue, Terminal terminal)
    {
        var failed = new Option<bool>("--failed") { Description = "Only those that are set aside, or keep failing" };
        const string description = "Print the messages that are not finished, each with its number";
        return ClientCommand.Create("list", description, [queue], async (parsed, cluster, stop) =>
        {
            foreach (var item in await cluster.Queue(parsed.GetRequiredValue(queue)).ListAsync(stop))
                if (item.State == QueueItemState.Failed || !parsed.GetValue(failed))
                    terminal.Output.WriteLine(FormatItem(item));
        }).With(failed);
    }

    /// <summary>
    /// Formats a message as one line. Its text is JSON-escaped, so that it cannot forge a line or control the terminal.
    /// </summary>
    private static string FormatItem(QueueItem item) =>
        $"{item.Number} {item.State.ToString().ToLowerInvariant()} attempts={item.Attempts} priority={item.Priority} "
        + (item.Node == "" ? "" : $"node={item.Node} ")
        + $"\"{JsonEncodedText.Encode(item.Text, JsonText.SingleLineOptions.Encoder)}\"";

    /// <summary>
    /// Creates the subcommand <c>retry</c> or <c>remove</c>. Each applies to one message, or to all failed ones.
    /// </summary>
    private static Command CreateRetryOrRemoveCommand(
        string verb, string summary, Argument<string> queueArgument, bool isRetry, Terminal terminal)
    {
        var number = new Argument<string>("NUMBER")
        {
            Description = "That of the message, as 'list' prints it", Arity = ArgumentArity.ZeroOrOne,
        };
        var failed = new Option<bool>("--failed") { Description = "All failed messages instead; prints how many" };
        return ClientCommand.Create(verb, summary, [queueArgument, number], async (parsed, cluster, stop) =>
        {
            var queue = cluster.Queue(parsed.GetRequiredValue(queueArgument));
            var numberText = parsed.GetValue(number);
            var appliesToAllFailed = parsed.GetValue(failed);
            if (appliesToAllFailed && numberText is null)
            {
                var items = await queue.ListAsync(stop);
                // The predicate edits each failed message, so this counts the edits that found their message.
                var editedCount = await items.ToAsyncEnumerable().CountAsync(
                    async (item, _) => item.State == QueueItemState.Failed && await RetryOrRemoveAsync(item.Number),
                    stop);
                terminal.Output.WriteLine(editedCount);
                return;
            }

            if (appliesToAllFailed || !ulong.TryParse(numberText, out var messageNumber))
                throw new CommandFailure(ExitCode.Usage, "give either a number from 'ocf queue list', or --failed");
            var wasFound = await RetryOrRemoveAsync(messageNumber);
            if (!wasFound)
                throw new CommandFailure(
                    ExitCode.NoSuchObject,
                    $"the queue has no {(isRetry ? "failed " : "")}message {messageNumber}: see 'ocf queue list'");

            // Retries or removes the message with this number. Returns false if there is no such message.
            Task<bool> RetryOrRemoveAsync(ulong each) =>
                isRetry ? queue.RetryAsync(each, stop) : queue.RemoveAsync(each, stop);
        }).With(failed);
    }

    /// <summary>Runs the command for one message after another, until the connection to the node is lost.</summary>
    private static async Task WorkUntilLostAsync(
        QueueWorker worker, string[] command, Terminal terminal, CancellationToken stop)
    {
        try
        {
            while (true)
            {
                var message = await worker.TakeAsync(stop);
                var exitCode = await ExclusiveCommandRunner.RunAsync(
                    command, message.Token, worker.Connection, stop,
                    ("OCF_MESSAGE", message.Text), ("OCF_ATTEMPT", $"{message.Attempt}"));
                if (exitCode != 0 && !stop.IsCancellationRequested)
                    terminal.Error.WriteLine(
                        $"attempt {message.Attempt} at message {message.Number} has ended with exit code {exitCode}");
                if (exitCode == 0) await worker.FinishAsync(message, stop);
                else await Task.Delay(RetryDelay, stop);
            }
        }
        catch (OutcomeUnknownException fault)
        {
            terminal.Error.WriteLine($"{fault.Message}; another worker may get the last message again");
        }
    }
}
