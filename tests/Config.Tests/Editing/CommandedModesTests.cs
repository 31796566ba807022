using Ocf.Scenarios;

namespace Ocf.Tests;

public sealed class CommandedModesTests
{
    private const string Plain = "name: shop\nnodes:\n  a: {address: 192.0.2.1}\n";

    public static TheoryData<string> Modes => ["fencing-disarmed", "maintenance-mode", "stop-all-resources"];

    [Theory, MemberData(nameof(Modes))]
    public void The_unchanged_file_changes_nothing_after_a_command(string mode)
    {
        var running = Set(Plain, $"{mode}=true");
        Assert.Contains($"{mode}: true", running);
        Assert.Equal(running, Apply(running, Plain));
    }

    [Theory, MemberData(nameof(Modes))]
    public void A_command_or_a_file_that_names_the_mode_ends_it(string mode)
    {
        var (running, naming) = (Set(Plain, $"{mode}=true"), $"{Plain}properties: {{{mode}: false}}\n");
        Assert.Equal(Plain, Set(running, $"{mode}="));
        Assert.Equal(naming, Apply(running, naming));
        Assert.Equal(Plain, Apply(Set(running, $"{mode}=false"), Plain));
    }

    [Fact]
    public void A_silent_file_ends_what_a_file_has_set() =>
        Assert.Equal(Plain, Apply($"{Plain}properties: {{maintenance-mode: true}}\n", Plain));

    [Fact]
    public void Other_commands_keep_the_record()
    {
        var running = Set(Set(Set(Plain, "maintenance-mode=true"), "fencing-disarmed=true"), "batch-limit=2");
        var applied = Apply(Set(running, "fencing-disarmed="), Plain);
        Assert.Equal(Set(Plain, "maintenance-mode=true"), applied);
    }

    [Theory, MemberData(nameof(Modes))]
    public void A_rollback_neither_ends_the_mode_nor_brings_it_back(string mode)
    {
        var set = Set(Plain, $"{mode}=true");
        Assert.Equal(set, Apply(set, CommandedModes.PreserveModesInRollback(set, Plain)));
        Assert.Equal(
            [(mode, true)],
            CommandedModes.FindDifferingModes(CommandedModes.PreserveModesInRollback(set, Plain), Plain));
        Assert.Equal(Plain, Apply(set, CommandedModes.OverrideModes(set, Plain)));
        Assert.Equal(Plain, Apply(Plain, CommandedModes.PreserveModesInRollback(Plain, set)));
    }

    private static string Set(string running, string word) =>
        Apply(
            running, CommandedModes.MarkChangedModes(running, new SetProperties([word]).Change(running, out _) ?? ""));

    private static string Apply(string running, string file) =>
        CommandedModes.RemoveStaleMarkers(CommandedModes.PreserveModes(running, file));
}
