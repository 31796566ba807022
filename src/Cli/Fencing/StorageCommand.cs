using System.CommandLine;
using System.Net.Sockets;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf fence storage</c>: storage that checks fencing tokens (paper 4.4.3).</summary>
internal static class StorageCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("FILE") { Description = "The storage; its server listens at FILE.sock" };
        var requestWords = new Argument<string[]>("REQUEST")
        {
            Description = "query; or set-group, set-generation, allow, deny or write, with GROUP TOKEN [ARGUMENTS]",
            Arity = ArgumentArity.OneOrMore,
        };
        var serve = new Command("serve", "Serve the storage until the command is stopped") { file };
        serve.SetAction((parsed, stop) => RunAsync(parsed.GetRequiredValue(file), ReferenceStorage.ServeAsync, stop));
        var ask = new Command("ask", "Make one request, and print the state of the storage") { file, requestWords };
        ask.SetAction((parsed, stop) => RunAsync(
            parsed.GetRequiredValue(file),
            async (path, token) =>
            {
                var request = string.Join(' ', parsed.GetRequiredValue(requestWords));
                var answer = await ReferenceStorage.AskAsync(path, request, token)
                    ?? throw new CommandFailure(ExitCode.Indeterminate, "the storage ended before it answered");
                if (answer is not ['o', 'k', ..]) throw new CommandFailure(ExitCode.Unsatisfied, answer);
                terminal.Output.WriteLine(answer);
            },
            stop));
        return new Command("storage", "A reference storage that refuses old fencing tokens") { serve, ask };
    }

    private static async Task<int> RunAsync(
        string file, Func<string, CancellationToken, Task> run, CancellationToken stop)
    {
        try
        {
            await run(file, stop);
            return ExitCode.Success;
        }
        catch (OperationCanceledException)
        {
            return ExitCode.Interrupted;
        }
        catch (SocketException fault)
        {
            throw new CommandFailure(
                ExitCode.NotConnected, $"{file}.sock: {fault.Message}; does 'ocf fence storage serve' run?");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new CommandFailure(ExitCode.Unavailable, fault.Message);
        }
    }
}
