using Ocf.Cli;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>Only a long simulation pays for profile-guided optimisation.</summary>
public sealed class JitProfileTests
{
    [Theory]
    [InlineData("rehearse samples/clusters/database.yaml", false)]
    [InlineData("rehearse a.yaml --exhaustive", true)]
    [InlineData("rehearse a.yaml --exhaustive --minutes 1", false)]
    [InlineData("sim run a.yaml --seeds 1..160", false)]
    [InlineData("sim run a.yaml --seeds=1..10000", true)]
    [InlineData("sim run a.yaml --seeds many", false)]
    [InlineData("sim run scenarios", true)]
    [InlineData("sim run scenarios --seed 1", false)]
    [InlineData("sim validate scenarios", false)]
    [InlineData("sim explore a.yaml --minutes 0.5", false)]
    [InlineData("sim explore a.yaml --minutes 60", true)]
    [InlineData("sim explore a.yaml --runs 10000", true)]
    [InlineData("sim explore a.yaml --runs 10000 --shard 1/20", false)]
    [InlineData("sim check-determinism a.yaml --runs 10000", true)]
    [InlineData("sim shrink a.yaml --seed 1", false)]
    [InlineData("sim bench", true)]
    [InlineData("sim", false)]
    [InlineData("status", false)]
    public void The_length_of_the_job_decides(string command, bool isLong) =>
        Assert.Equal(isLong, IsWanted(command, setting: null));

    [Theory]
    [InlineData("0")]
    [InlineData("1")]
    public void The_setting_of_a_user_stays(string setting) =>
        Assert.False(IsWanted("sim explore a.yaml --minutes 60", setting));

    private static bool IsWanted(string command, string? setting)
    {
        Directory.SetCurrentDirectory(ProgramRun.Root);
        var terminal = new Terminal(TextWriter.Null, TextWriter.Null) { Testbed = new TestbedCommands() };
        return JitProfile.ShouldEnable(command.Split(' '), setting, terminal);
    }
}
