using System.CommandLine;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary><c>ocf fence device test</c>: tries fence devices before they are needed (paper 4.4.3).</summary>
internal static class DeviceTestCommand
{
    public static Command Create(Terminal terminal)
    {
        var device = new Argument<string?>("DEVICE")
        {
            Description = "Its id (default: all)",
            Arity = ArgumentArity.ZeroOrOne,
        };
        device.CompleteDevices();
        var mode = new Option<string>("--mode")
        {
            Description = "reach: it answers; status: it finds each member on; dry: each request and its plug; "
                + "real: it switches --node off and on",
            DefaultValueFactory = _ => "status",
        };
        mode.AcceptOnlyFromAmong("reach", "status", "dry", "real");
        var options = new DeviceOptions();
        var command = new Command("test", "Try fence devices; only the mode 'real' switches") { device, mode };
        command.SetAction(parsed => ClientCommand.RunAsync(
            async () =>
            {
                await TestAsync(parsed.GetRequiredValue(mode), parsed.GetValue(device), options, parsed, terminal);
                return ExitCode.Success;
            },
            CancellationToken.None));
        return command.With(options.All);
    }

    /// <summary>
    /// Tests the device <paramref name="id"/>, or all devices if it is null. The mode <c>status</c> has the running
    /// node query each member's power state, <c>reach</c> only connects to each device, <c>dry</c> checks each request
    /// without switching, and <c>real</c> powers one node off and on.
    /// </summary>
    private static async Task TestAsync(
        string mode, string? id, DeviceOptions options, ParseResult parsed, Terminal terminal)
    {
        if (mode != "real" && options.GetNode(parsed) is not null)
            throw new CommandFailure(ExitCode.Usage, "--node is for '--mode real', which switches that node off");
        if (mode == "status")
        {
            if (options.HasFile(parsed))
                throw new CommandFailure(ExitCode.Usage, "'--mode status' asks a running node; use '--mode dry'");
            using var timeout = new CancellationTokenSource(options.GetTimeout(parsed));
            await TestThroughNodeAsync(
                new Cluster(LocalNode.ResolveSocketPath(options.GetSocket(parsed))), id, terminal, timeout.Token);
            return;
        }

        using var context = await options.OpenAsync(parsed, terminal);
        if (mode == "real")
        {
            var cycle = await PowerCycle.PrepareAsync(context, id, options.GetNode(parsed), terminal.Output);
            using var signals = new HeldSignals(terminal, "switching the node on first");
            if (await cycle.RunAsync(signals.FirstInterrupt) is { } problem)
                throw new CommandFailure(ExitCode.Unsatisfied, problem);
            return;
        }

        var tests = new ReadOnlyDeviceTests(context, terminal.Output);
        var failedCount = 0;
        foreach (var device in context.SelectDevices(id))
        {
            var hasPassed = mode == "reach" ? await tests.TestConnectionAsync(device) : await tests.DryRunAsync(device);
            if (!hasPassed) failedCount++;
        }

        ThrowIfAnyFailed(failedCount);
    }

    /// <summary>Implements <c>--mode status</c>, in which the running node queries the devices.</summary>
    private static async Task TestThroughNodeAsync(
        Cluster cluster, string? id, Terminal terminal, CancellationToken stop)
    {
        var failedCount = 0;
        await foreach (var test in cluster.Fencing.TestPlugsAsync(id, stop))
        {
            // A result without a device means that no device could be queried.
            if (test.Device == "") throw new CommandFailure(ExitCode.Unsatisfied, test.Problem);
            // Asked lists the plugs (a device's names for the nodes) that were queried. A node of an earlier release
            // leaves that list empty, and queries only the plug of Target.
            var plugs = test.Asked is [] ? test.Target : string.Join(", ", test.Asked.Order(StringComparer.Ordinal));
            var plugNote = plugs == "" ? "" : $" (asked for {plugs})";
            terminal.Output.WriteLine($"{test.Device}: {(test.Problem == "" ? "works" : test.Problem)}{plugNote}");
            if (test.Problem != "") failedCount++;
        }

        ThrowIfAnyFailed(failedCount);
    }

    private static void ThrowIfAnyFailed(int failedCount)
    {
        if (failedCount > 0)
            throw new CommandFailure(
                ExitCode.Unsatisfied, $"{HumanFormat.Count(failedCount, "device")} cannot be used");
    }
}
