using System.Diagnostics;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Ocf.Configuration;

namespace Ocf.Tests;

/// <summary>The programs that the pages show, compiled as they stand there, beside a real node.</summary>
public sealed partial class ReadmeProgramTests : IDisposable
{
    private static readonly string[] Usings =
        ["System", "System.Collections.Generic", "System.Linq", "System.Threading", "System.Threading.Tasks"];

    private readonly TemporaryFolder _folder = new();
    private readonly LocalNode _local = new LocalNode().Start();

    public void Dispose()
    {
        _local.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("docs/EVENTS.md", 0, "/var is full")]
    [InlineData("docs/VOTING.md", 0, "schema 12")]
    [InlineData("docs/PROGRAMS.md", 0, "only")]
    [InlineData("docs/PROGRAMS.md", 1, "working")]
    [InlineData("docs/PROGRAMS.md", 2, "done")]
    [InlineData("docs/PROGRAMS.md", 3, "5")]
    [InlineData("docs/PROGRAMS.md", 4, "changed")]
    [InlineData("docs/PROGRAMS.md", 5, "changing order 17")]
    [InlineData("docs/PROGRAMS.md", 6, "nodes: only")]
    [InlineData("docs/TRANSACTIONS.md", 2, "committed")]
    [InlineData("docs/TRANSACTIONS.md", 3, "committed")]
    [InlineData("docs/TRANSACTIONS.md", 4, "committed")]
    [InlineData("docs/LOCKS.md", 0, "changing order 17")]
    [InlineData("docs/LOCKS.md", 1, "Granted")]
    public Task Does_what_the_page_says(string page, int place, string says) => RunAsync(ProgramOf(page, place), says);

    [Theory]
    [InlineData("A group", "ready")]
    [InlineData("An election", "leading")]
    [InlineData("A barrier", "passed first")]
    [InlineData("A watch", "limits/connections = 100")]
    [InlineData("Events", "version 12 is live")]
    public Task Is_a_part_of_the_readme_behind_its_first_lines(string part, string says)
    {
        var parts = ProgramOf("README.md", 0).Split("\n\n");
        return RunAsync($"{parts[0]}\n{parts.Single(each => each.StartsWith($"// {part}"))}", says);
    }

    private async Task RunAsync(string source, string says)
    {
        Compile(source);
        using var program = Process.Start(new ProcessStartInfo("dotnet", [_folder.At("program.dll")])
        {
            RedirectStandardOutput = true,
            Environment = { ["OCF_SOCKET"] = _local.Socket },
        });
        Assert.NotNull(program);
        string? line;
        do line = await program.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(30));
        while (line != says && line is not null);
        Assert.Equal(says, line);
        program.Kill();
        await program.WaitForExitAsync();
    }

    /// <summary>X9: the kernel says which user a program runs as. CF10: rights end with their rule.</summary>
    [Theory]
    [InlineData("nogroup", "only")]
    [InlineData("", null)]
    public async Task Of_another_user_needs_a_group_that_may_read(string group, string? says)
    {
        const UnixFileMode all = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
            | UnixFileMode.GroupRead | UnixFileMode.GroupExecute | UnixFileMode.OtherRead | UnixFileMode.OtherExecute;
        using var local = new LocalNode().Start(new AccessOptions(Read: group));
        foreach (var folder in new[] { _folder.Path, Path.GetDirectoryName(local.Socket) ?? "" })
            File.SetUnixFileMode(folder, all);
        Compile(ProgramOf("docs/PROGRAMS.md", 0));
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
        do line = await program.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(30));
        while (line == "no members");
        Assert.Equal(says, line);
        local.Change(new AccessOptions());
        while (line == "only") line = await program.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(30));
        program.Kill();
        await program.WaitForExitAsync();
        if (says is null) Assert.Contains("this user may not", await program.StandardError.ReadToEndAsync());
    }

    private static string ProgramOf(string page, int place) =>
        Programs().Matches(File.ReadAllText(Path.Combine(Root(), page)))[place].Groups[1].Value;

    [GeneratedRegex("```csharp\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Programs();

    /// <summary>As a new console project does it: with the usual namespaces.</summary>
    private void Compile(string program)
    {
        var assemblies = (AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") as string ?? "").Split(':');
        var usings = string.Concat(Usings.Select(name => $"global using {name};"));
        var compilation = CSharpCompilation.Create(
            "program",
            [CSharpSyntaxTree.ParseText(usings), CSharpSyntaxTree.ParseText(program)],
            assemblies.Select(path => MetadataReference.CreateFromFile(path)),
            new CSharpCompilationOptions(OutputKind.ConsoleApplication));
        var result = compilation.Emit(_folder.At("program.dll"));
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        foreach (var needed in assemblies.Where(path => Path.GetFileName(path) is "Ocf.Client.dll" or "Ocf.Core.dll"))
            File.Copy(needed, _folder.At(Path.GetFileName(needed)));
        File.WriteAllText(
            _folder.At("program.runtimeconfig.json"),
            """{"runtimeOptions": {"framework": {"name": "Microsoft.NETCore.App", "version": "10.0.0"}}}""");
    }

    private static string Root()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "Ocf.sln"))) folder = Path.GetDirectoryName(folder) ?? "/";
        return folder;
    }
}
