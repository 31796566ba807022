namespace Ocf.Tests;

/// <summary>A failure under a mutant counts only if the switches change nothing by themselves.</summary>
public sealed class MutatedWorldTests
{
    private const string File = "scenarios/two-node-split-brain.yaml";

    [Fact]
    public void The_mutated_core_without_a_mutant_is_the_plain_one()
    {
        var plain = Trial.Parse(Trial.Text(Program.Root, File, seed: 1));
        Assert.Equal(Trial.Held, plain.Said);
        Assert.Equal(plain, Try(bound: long.MaxValue));
    }

    [Fact]
    public void A_run_that_goes_on_and_on_is_ended() => Assert.Equal(Trial.TimedOut, Try(bound: 1000).Said);

    private static Trial Try(long bound) =>
        new MutatedWorld(MutatedCore.Image).TrySeed(mutant: -1, bound, Program.Root, File, seed: 1);
}
