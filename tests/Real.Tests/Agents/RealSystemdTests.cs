namespace Ocf.Tests;

/// <summary>No answer of systemd is no verdict, and a passing state is not health.</summary>
[ReleaseOnly]
[Needs(Need.Root, Need.Namespaces, Need.Cgroups, Need.Systemd)]
public sealed class RealSystemdTests
{
    [Fact]
    public async Task An_action_outlasts_a_silent_systemd_and_fails_at_its_timeout()
    {
        using var trial = new OcfProgram(Beside.Me("real-systemd.sh"), new DirectoryInfo("/"), []);
        await trial.EndAsync(600);
        Assert.Equal(
            """
            silent monitor: 7
            silent start: 0
            silent monitor: 0
            silent stop: 0
            silent start by a script: 0
            silent monitor by a script: 0
            silent stop by a script: 0
            reexec start: 0
            reexec monitor: 0
            reexec stop: 0
            reexec monitor: 7
            silent until the timeout: 1: systemd does not answer
            failed start: 1, tried 1 time
            stuck: 1: stuck stays deactivating
            done
            """,
            trial.Output.TrimEnd());
    }
}
