using System.CommandLine;
using Ocf.Nodes;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf node liveness</c>: prints this node's liveness verdict on each peer, with the evidence from each network
/// (paper 4.2.1).
/// </summary>
internal static class LivenessCommand
{
    public static Command Create(Terminal terminal)
    {
        var watch = new Option<bool>("--watch") { Description = "Keep running, and print each change" };
        var command = ClientCommand.CreateLongRunning(
            "liveness",
            "Print how this node judges the others, and why",
            arguments: [],
            async (parsed, cluster, stop) =>
            {
                var peers = parsed.GetValue(watch)
                    ? cluster.Liveness.WatchAsync(stop)
                    : (await cluster.Liveness.GetAsync(stop)).ToAsyncEnumerable();
                await foreach (var peer in peers)
                {
                    var roundTripNote =
                        peer.RoundTrip is { } roundTrip ? $" (round trip {roundTrip.TotalMilliseconds:F2} ms)" : "";
                    var routerPrefix = peer.IsRouter ? "router " : "";
                    terminal.Output.WriteLine($"{routerPrefix}{peer.Node}: {peer.Verdict}{roundTripNote}");
                    foreach (var network in peer.Networks) terminal.Output.WriteLine(FormatEvidence(network));
                    terminal.Output.Flush();
                }

                return ExitCode.Success;
            });
        command.Add(watch);
        return command;
    }

    private static string FormatEvidence(NetworkEvidence network) =>
        $"  {network.Network}: {network.Condition.ToString().ToLowerInvariant()}, {network.Missed} beats missed, "
        + (network.Silence is { } silence
            ? $"the last one came {silence.TotalMilliseconds:F0} ms ago and {network.Lag.TotalMilliseconds:F2} ms late"
            : "none has come");
}
