using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Writes <c>quorum</c>, as <see cref="QuorumReader"/> reads it.</summary>
internal static class QuorumWriter
{
    public static MappingBuilder Write(QuorumOptions quorum)
    {
        var builder = new MappingBuilder()
            .AddFlag("two-node", quorum.TwoNode)
            .AddFlag("wait-for-all", quorum.Waits, defaultValue: quorum.TwoNode);
        if (quorum.AutoTieBreaker is { } order)
            builder.AddFlag("auto-tie-breaker", true)
                .Add("auto-tie-breaker-node", order == AutoTieBreakerOptions.Lowest ? null : ScalarOrList(order.Nodes));
        if (quorum.LastManStanding is { Window: var window })
            builder.AddFlag("last-man-standing", true)
                .AddTime("last-man-standing-window", window, LastManStandingOptions.Default.Window);
        if (quorum.Device is { } device)
        {
            var arbiterKeys = ArbiterText.Write(device.Arbiter)
                .AddUnless(device.Algorithm == DeviceAlgorithm.FfSplit, "algorithm", "lms");
            builder.Add("device", CompleteWitness(device, arbiterKeys));
        }

        if (quorum.Disk is { } disk)
        {
            var diskKeys = new MappingBuilder().Add("device", ScalarOrList(disk.Devices));
            builder.Add("disk", CompleteWitness(disk, diskKeys));
        }

        return builder;
    }

    public static YamlNode ScalarOrList(IReadOnlyList<string> words) =>
        words is [var single] ? MappingBuilder.CreateScalar(single) : MappingBuilder.CreateSequence(words);

    /// <summary>Adds the keys that an arbiter and a quorum disk have in common, and returns the mapping.</summary>
    private static YamlMapping CompleteWitness(WitnessOptions witness, MappingBuilder builder) => builder
        .AddUnless(witness.TieBreaker == WitnessOptions.Lowest, "tie-breaker", witness.TieBreaker)
        .AddTime("timeout", witness.Timeout, WitnessOptions.DefaultTimeout)
        .Add("heuristics", WriteHeuristics(witness.Heuristics))
        .Mapping;

    private static YamlMapping? WriteHeuristics(HeuristicsOptions heuristics)
    {
        var defaults = new HeuristicsOptions();
        var commands = new MappingBuilder();
        if (heuristics == defaults) return null;
        foreach (var (name, commandLine) in heuristics.Commands) commands.Add(name, commandLine);
        return new MappingBuilder()
            .AddUnless(heuristics.Mode == HeuristicsMode.On, "mode", heuristics.Mode.ToString().ToLowerInvariant())
            .AddTime("timeout", heuristics.Timeout, defaults.Timeout)
            .AddTime("interval", heuristics.Interval, defaults.Interval)
            .AddUnlessEmpty("exec", commands)
            .Mapping;
    }
}
