namespace Ocf.Tests;

/// <summary>Makes one kind of system call on one file fail in a process of the test, with strace.</summary>
/// <param name="call">The beginning of its name: processors differ in whether they have rename or renameat.</param>
/// <param name="effect">As strace takes it: <c>error=EIO</c> or <c>signal=KILL:when=2</c>.</param>
internal sealed class DiskFault(string path, string call, string effect)
{
    private string[] Options => ["-f", "-P", path, "-e", $"trace=/^{call}", "-e", $"inject=/^{call}:{effect}"];

    /// <summary>The command with the fault from its start. Its process keeps its id and its exit code.</summary>
    public string[] Around(params string[] command) => ["strace", "-D", "-o", "/dev/null", .. Options, .. command];

    /// <summary>The fault begins now, and lasts until the result is disposed.</summary>
    public async Task<OcfProgram> StrikeAsync(OcfProgram process)
    {
        var strace = new OcfProgram("strace", new DirectoryInfo("/"), [.. Options, "-p", $"{process.Id}"]);
        await strace.UntilLoggedAsync("attached");
        return strace;
    }
}
