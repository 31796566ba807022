using Ocf.Cli;

namespace Ocf.Tests;

public sealed class AuditedWordsTests
{
    [Theory]
    [InlineData("resource create db pgsql ip=10.0.0.1 url=? password=? meta target-role=Stopped")]
    [InlineData("resource update meta login=?")]
    [InlineData("resource create db pgsql --group op login=?")]
    [InlineData("resource meta db target-role=Stopped")]
    [InlineData("fence device add pdu fence_apc passwd=? password@file=/etc/secret")]
    [InlineData("quorum update device.algorithm=lms device.heuristics.exec.up=?")]
    [InlineData("property set no-quorum-policy=freeze")]
    public void A_command_is_recorded_without_what_may_be_secret(string line) => Assert.Equal(
        line.Replace("?", "(hidden)"),
        AuditedCommandLine.Format(ProgramRun.Tree().Parse(line.Replace("?", "sesame") + " --socket=/s --force")));
}
