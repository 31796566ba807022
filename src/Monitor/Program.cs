using System.CommandLine;
using System.CommandLine.Help;

namespace Ocf.Monitor;

/// <summary>The program <c>ocf-monitor</c>, to which <c>ocf monitor</c> hands over.</summary>
internal static class Program
{
    private static async Task<int> Main(string[] args)
    {
        var command = MonitorOptions.CreateCommand();
        command.Add(new HelpOption());
        command.SetAction(RunAsync);
        try
        {
            var parsed = command.Parse(args);
            if (parsed.Errors is [var error, ..])
                throw new MonitorFailure($"{error.Message}\nTry 'ocf monitor --help'.");
            return await parsed.InvokeAsync(new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = TimeSpan.FromSeconds(30),
            });
        }
        catch (MonitorFailure failure)
        {
            await Console.Error.WriteLineAsync($"ocf: {failure.Message}");
            return failure.ExitCode;
        }
        catch (Exception bug)
        {
            await Console.Error.WriteLineAsync($"ocf: internal error: {bug}");
            return MonitorFailure.InternalError;
        }
    }

    private static async Task RunAsync(ParseResult parsed, CancellationToken shutdown)
    {
        var settings = HttpSettings.FromCommandLine(parsed);
        var routes = new Routes();
        // The first task only waits, which keeps the process running until it is signalled.
        List<Func<CancellationToken, Task>> backgroundLoops = [stop => Task.Delay(Timeout.Infinite, stop)];
        MonitorServices.Add(parsed, routes, backgroundLoops, Console.Error);
        if (!await ListenerArguments.WaitForAddressAsync(settings.Listen, Console.Error, shutdown)) return;
        await using var server = await HttpServer.StartAsync(settings, routes, Console.Error);
        Console.WriteLine($"listening on {server.Address}");
        try
        {
            // The first exception cancels the other tasks, because a monitor that has lost one must not look healthy.
            var parallelOptions =
                new ParallelOptions { MaxDegreeOfParallelism = backgroundLoops.Count, CancellationToken = shutdown };
            await Parallel.ForEachAsync(backgroundLoops, parallelOptions, async (run, stop) => await run(stop));
        }
        catch (OperationCanceledException) when (shutdown.IsCancellationRequested)
        {
            // SIGTERM and SIGINT are the normal end.
        }
    }
}
