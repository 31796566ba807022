namespace Ocf.Tests;

/// <summary>Makes one kind of system call on one file fail in a process of the test, with strace.</summary>
/// <param name="path">With a tilde at its end it stands for the temporary file that is to replace the file.</param>
/// <param name="call">The beginning of its name: processors differ in whether they have rename or renameat.</param>
/// <param name="effect">As strace takes it: <c>error=EIO</c> or <c>signal=KILL:when=2</c>.</param>
internal sealed class DiskFault(string path, string call, string effect)
{
    private string[] Options => ["-f", "-e", $"trace=/^{call}", "-e", $"inject=/^{call}:{effect}"];

    public static string PathIn(string path, string process) => path.EndsWith('~')
        ? Path.Combine(Path.GetDirectoryName(path)!, $".{Path.GetFileName(path)[..^1]}.ocf-{process}-0")
        : path;

    /// <summary>The command with the fault from its start. Its process keeps its id and its exit code.</summary>
    public string[] Around(params string[] command) =>
        ["sh", "-c", $"exec strace -D -o /dev/null -P \"{PathIn(path, "$$")}\" \"$@\"", "sh", .. Options, .. command];

    /// <summary>The fault begins now, and lasts until the result is disposed.</summary>
    public async Task<OcfProgram> StrikeAsync(OcfProgram process)
    {
        var id = $"{process.Id}";
        var strace = new OcfProgram("strace", new DirectoryInfo("/"), [.. Options, "-P", PathIn(path, id), "-p", id]);
        await strace.UntilLoggedAsync("attached");
        return strace;
    }
}
