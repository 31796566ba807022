using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Writes <c>quorum</c>, as <see cref="QuorumReader"/> reads it.</summary>
internal static class QuorumWriter
{
    public static MappingBuilder Write(QuorumOptions quorum)
    {
        var text = new MappingBuilder()
            .AddFlag("two-node", quorum.TwoNode)
            .AddFlag("wait-for-all", quorum.Waits, defaultValue: quorum.TwoNode);
        if (quorum.AutoTieBreaker is { } order)
            text.AddFlag("auto-tie-breaker", true)
                .Add("auto-tie-breaker-node", order == AutoTieBreakerOptions.Lowest ? null : OneOrMore(order.Nodes));
        if (quorum.LastManStanding is { Window: var window })
            text.AddFlag("last-man-standing", true)
                .AddTime("last-man-standing-window", window, LastManStandingOptions.Default.Window);
        if (quorum.Device is { } device)
        {
            var arbiterKeys = ArbiterText.Write(device.Arbiter)
                .AddUnless(device.Algorithm == DeviceAlgorithm.FfSplit, "algorithm", "lms");
            text.Add("device", Witness(device, arbiterKeys));
        }

        if (quorum.Disk is { } disk)
        {
            var diskKeys = new MappingBuilder().Add("device", OneOrMore(disk.Devices));
            text.Add("disk", Witness(disk, diskKeys));
        }

        return text;
    }

    public static YamlNode OneOrMore(IReadOnlyList<string> words) =>
        words is [var one] ? MappingBuilder.Word(one) : MappingBuilder.Words(words);

    /// <summary>Adds the keys that an arbiter and a quorum disk have in common, and returns the mapping.</summary>
    private static YamlMapping Witness(WitnessOptions witness, MappingBuilder text) => text
        .AddUnless(witness.TieBreaker == WitnessOptions.Lowest, "tie-breaker", witness.TieBreaker)
        .AddTime("timeout", witness.Timeout, WitnessOptions.DefaultTimeout)
        .Add("heuristics", Heuristics(witness.Heuristics))
        .Mapping;

    private static YamlMapping? Heuristics(HeuristicsOptions heuristics)
    {
        var defaults = new HeuristicsOptions();
        var commands = new MappingBuilder();
        if (heuristics == defaults) return null;
        foreach (var (name, line) in heuristics.Commands) commands.Add(name, line);
        return new MappingBuilder()
            .AddUnless(heuristics.Mode == HeuristicsMode.On, "mode", heuristics.Mode.ToString().ToLowerInvariant())
            .AddTime("timeout", heuristics.Timeout, defaults.Timeout)
            .AddTime("interval", heuristics.Interval, defaults.Interval)
            .AddUnlessEmpty("exec", commands)
            .Mapping;
    }
}
