using System.CommandLine;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf fence device measure</c>: measures how long a fence device takes, for <c>ocf rehearse</c>.</summary>
internal static class DeviceMeasureCommand
{
    private const int DefaultTimes = 5;

    public static Command Create(Terminal terminal)
    {
        var device = new Argument<string>("DEVICE") { Description = "Its id" };
        device.CompleteDevices();
        var times = NumberOption.Create("--times", "N", "How often the node is switched off and on", DefaultTimes);
        var outputFile = new Option<string?>("--to")
        {
            Description = "Add what was measured to this file, for 'ocf rehearse --device-times FILE'",
            HelpName = "FILE",
        };
        var options = new DeviceOptions();
        var command = new Command("measure", "Switch a node off and on again and again, and time the device")
        {
            device, times, outputFile,
        };
        command.SetAction(async parsed =>
        {
            var id = parsed.GetRequiredValue(device);
            var path = parsed.GetValue(outputFile);
            var models = path is not null && File.Exists(path) ? ReadModels(path, terminal) : new DeviceModels();
            using var context = await options.OpenAsync(parsed, terminal);
            var cycle = await PowerCycle.PrepareAsync(context, id, options.GetNode(parsed), TextWriter.Null);
            // Ctrl-C does not end the process at once, so that a cycle never leaves the node switched off.
            using var signals = new HeldSignals(terminal, "switching the node on first");
            // A failure of the first cycle ends the command. Later failures are only printed.
            if (await cycle.RunAsync(signals.FirstInterrupt) is { } problem)
                throw new CommandFailure(ExitCode.Unsatisfied, problem);

            // A node that this command cannot switch back on can be measured only once.
            var cycles = cycle.CanSwitchOn ? parsed.GetValue(times) : 1;
            for (var i = 1; i < cycles && !signals.FirstInterrupt.IsCancellationRequested; i++)
                if (await cycle.RunAsync(signals.FirstInterrupt) is { } laterProblem)
                    terminal.Error.WriteLine($"ocf: {laterProblem}");

            models.Set(context.SelectDevices(id)[0].Agent, PrintTimesAndBuildModel(cycle, terminal));
            if (path is not null) TextFile.Save(path, writer => writer.Write(DeviceModelsWriter.Write(models)));
            return signals.FirstInterrupt.IsCancellationRequested ? ExitCode.Interrupted : ExitCode.Success;
        });
        return command.With(options.All);
    }

    /// <summary>Reads the timing models of fence devices.</summary>
    /// <param name="path">The file to read, or null for the built-in models.</param>
    /// <exception cref="CommandFailure">The file cannot be read, or has mistakes.</exception>
    public static DeviceModels ReadModels(string? path, Terminal terminal)
    {
        if (path is null) return DeviceModels.Measured;
        var read = DeviceModels.Read(ClusterText.Read(path, terminal, refusesForeignFormats: false), path);
        InputFiles.PrintDiagnostics(read.Diagnostics, terminal);
        return read.Value ?? throw new CommandFailure(ExitCode.Usage, $"{path} has no times of fence devices");
    }

    private static DeviceModel PrintTimesAndBuildModel(PowerCycle cycle, Terminal terminal)
    {
        var off = cycle.OffTimes;
        var status = cycle.StatusTimes;
        ActionTimes.WriteTable(status.Count == 0 ? [off] : [off, status], terminal.Output, withReasons: false);
        return new DeviceModel(off.Distribution)
        {
            StatusTakes = status.Count == 0 ? null : status.Distribution,
            Fails = ActionTimes.FailureRate([off, status]),
        };
    }
}
