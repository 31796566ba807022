using System.Diagnostics;
using Ocf.Configuration;
using static Ocf.Tests.DocumentedProgram;

namespace Ocf.Tests;

/// <summary>The programs that the pages show, compiled as they stand there, beside a real node.</summary>
[Slow]
public sealed class DocumentedProgramTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly LocalNode _local = new LocalNode().Start();

    public void Dispose()
    {
        _local.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("docs/reference/client-events.md", 0, "/var is full")]
    [InlineData("docs/develop/votes-and-barriers.md", 0, "schema 12")]
    [InlineData("docs/develop/clients.md", 1, "only")]
    [InlineData("docs/develop/clients.md", 2, "working")]
    [InlineData("docs/develop/administration.md", 0, "done")]
    [InlineData("docs/develop/groups.md", 0, "5")]
    [InlineData("docs/develop/state.md", 0, "changed")]
    [InlineData("docs/develop/state.md", 1, "the session has expired")]
    [InlineData("docs/develop/state.md", 2, "services/web/alice = 10.0.0.1:80")]
    [InlineData("docs/develop/elections.md", 0, "one of at most three backups")]
    [InlineData("docs/develop/locks.md", 0, "changing order 17")]
    [InlineData("docs/develop/administration.md", 1, "nodes: only")]
    [InlineData("docs/develop/transactions.md", 2, "committed")]
    [InlineData("docs/reference/client-transactions.md", 0, "committed")]
    [InlineData("docs/reference/client-transactions.md", 1, "committed")]
    [InlineData("docs/reference/client-locks.md", 0, "changing order 17")]
    [InlineData("docs/reference/client-locks.md", 1, "Granted")]
    public async Task Does_what_the_page_says(string page, int place, string says)
    {
        Compile(ProgramOf(page, place), _folder);
        using var program = Process.Start(new ProcessStartInfo("dotnet", [_folder.At("program.dll")])
        {
            RedirectStandardOutput = true,
            Environment = { ["OCF_SOCKET"] = _local.Socket },
        });
        Assert.NotNull(program);
        string? line;
        do line = await program.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(2));
        while (line != says && line is not null);
        Assert.Equal(says, line);
        program.Kill();
        await program.WaitForExitAsync();
    }

    /// <summary>The kernel says which user a program runs as. Rights end with their rule.</summary>
    [Theory]
    [InlineData("nogroup", "only")]
    [InlineData("", null)]
    [Needs(Need.Root)]
    public async Task Of_another_user_needs_a_group_that_may_read(string group, string? says)
    {
        const UnixFileMode all = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
            | UnixFileMode.GroupRead | UnixFileMode.GroupExecute | UnixFileMode.OtherRead | UnixFileMode.OtherExecute;
        using var local = new LocalNode().Start(new AccessOptions(Read: group));
        foreach (var folder in new[] { _folder.Path, Path.GetDirectoryName(local.Socket) ?? "" })
            File.SetUnixFileMode(folder, all);
        Compile(ProgramOf("docs/develop/clients.md", 1), _folder);
        using var program = Process.Start(new ProcessStartInfo(
            "setpriv",
            ["--reuid=65534", "--regid=65534", "--clear-groups", "dotnet", _folder.At("program.dll")])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["OCF_SOCKET"] = local.Socket, ["HOME"] = _folder.Path },
        });
        Assert.NotNull(program);
        string? line;
        do line = await program.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(2));
        while (line == "no members");
        Assert.Equal(says, line);
        local.Change(new AccessOptions());
        while (line == "only") line = await program.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(2));
        program.Kill();
        await program.WaitForExitAsync();
        if (says is null) Assert.Contains("this user may not", await program.StandardError.ReadToEndAsync());
    }
}
