using Ocf.Cli;
using Ocf.StandIns;

namespace Ocf.Tests;

public sealed class DlmSettingsTests
{
    [Theory]
    [InlineData("-s 0 -q 0 -f 1", "# enable_fencing=0")]
    [InlineData("--enable_startup_fencing 0", "enable_fencing=1")]
    [InlineData("", "fence_all dlm_stonith")]
    [InlineData("--foreground --fence_all dlm_stonith --fence_all=dlm_stonith", "")]
    [InlineData("", "post_join_delay=0")]
    public void What_leaves_the_fencing_to_Ocf_is_accepted(string arguments, string line) =>
        Assert.Null(DlmSettings.FindProblem(arguments, [line]));

    [Theory]
    [InlineData("-f 0")]
    [InlineData("-f0")]
    [InlineData("--enable_fencing=0")]
    [InlineData("--enable_quorum_lockspace 0")]
    [InlineData("--")]
    public void An_argument_that_ends_the_wait_is_named(string argument) =>
        Assert.StartsWith($"'args' has '{argument}'", DlmSettings.FindProblem($"-K {argument} -s 0", []));

    [Theory]
    [InlineData("--fence_all", " /bin/true")]
    [InlineData("--fence_all", "=/bin/true")]
    [InlineData("--fence_all", " dlm_stonith.old")]
    [InlineData("--fence", " /bin/true")]
    [InlineData("--unfence_all", "")]
    public void An_argument_that_replaces_the_helper_is_named(string option, string value) => Assert.StartsWith(
        $"'args' has '{option}', but only Ocf may fence", DlmSettings.FindProblem($"-K {option}{value} -s 0", []));

    [Theory]
    [InlineData("enable_fencing = 0")]
    [InlineData("enable_fencing=yes")]
    [InlineData("fence_all /bin/true")]
    [InlineData("fence_all /usr/sbin/dlm_stonith")]
    [InlineData("device pdu fence_apc password=sesame")]
    public void A_line_that_contradicts_is_named_without_its_secrets(string line)
    {
        var why = DlmSettings.FindProblem("", ["log_debug=1", line]);
        Assert.StartsWith("/etc/dlm/dlm.conf:2 ", why);
        Assert.DoesNotContain("sesame", why);
    }
}
