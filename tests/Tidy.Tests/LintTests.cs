using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>
/// Runs ShellCheck, ruff and <c>dotnet format</c> on the files that were created since these checks were added. Each
/// check also gets a faulty sample, which shows that it works while there is no such file.
/// </summary>
[Slow, Needs(Need.Git, Need.History)]
public sealed partial class LintTests
{
    private const string ThisFile = "tests/Tidy.Tests/LintTests.cs";

    [Fact, Needs(Need.ShellCheck)]
    public void New_shell_scripts_pass_ShellCheck() => Check(
        IsShellScript, ["shellcheck", "--external-sources", "--source-path=SCRIPTDIR"],
        sampleName: "sample.sh", sampleText: "#!/bin/sh\nrm $1\n", expectedComplaint: "SC2086");

    [Fact, Needs(Need.Ruff)]
    public void New_Python_files_pass_ruff() => Check(
        IsPython, [TestMachine.Ruff, "check", "--no-cache", "--line-length=120", "--select=E,F,W,B"],
        sampleName: "sample.py", sampleText: "import os\n", expectedComplaint: "F401");

    [Fact]
    public void New_CSharp_files_are_formatted() => Check(
        path => path.EndsWith(".cs"),
        ["dotnet", "format", "whitespace", ".", "--folder", "--verify-no-changes", "--include"],
        sampleName: "Sample.cs", sampleText: "class  Sample;\n", expectedComplaint: "WHITESPACE");

    private static void Check(
        Func<string, bool> isChecked, string[] linter, string sampleName, string sampleText, string expectedComplaint)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder.At(sampleName), sampleText);
        var sample = Run(folder.Path, [.. linter, sampleName]);
        Assert.Contains(expectedComplaint, sample.Output);
        Assert.NotEqual(0, sample.ExitCode);

        string[] files = [.. FindNewFiles().Where(isChecked)];
        if (files.Length == 0) return;
        var (exitCode, output) = Run(SourceTree.Root, [.. linter, .. files]);
        Assert.True(exitCode == 0, output);
    }

    /// <summary>Returns the files, committed or not, that are no older than this one. A moved file stays old.</summary>
    private static string[] FindNewFiles()
    {
        var firstCommit = Git("log", "--follow", "--diff-filter=A", "--format=%H", "--", ThisFile)[^1];
        return
        [
            .. Git("diff", "--name-only", "--find-renames", "-l0", "--diff-filter=A", $"{firstCommit}^"),
            .. Git("ls-files", "--others", "--exclude-standard"),
        ];
    }

    private static bool IsShellScript(string path) => path.EndsWith(".sh") || ShellShebang().IsMatch(FirstLine(path));

    private static bool IsPython(string path) =>
        path.EndsWith(".py") || path.EndsWith(".pyi") || PythonShebang().IsMatch(FirstLine(path));

    private static string FirstLine(string path) =>
        File.ReadLines(Path.Combine(SourceTree.Root, path)).FirstOrDefault() ?? "";

    private static string[] Git(params string[] arguments)
    {
        var (exitCode, output) = Run(SourceTree.Root, ["git", "-c", "core.quotePath=false", .. arguments]);
        Assert.True(exitCode == 0, output);
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private static (int ExitCode, string Output) Run(string folder, string[] command)
    {
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start);
        Assert.NotNull(process);
        var errors = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output + errors.Result);
    }

    [GeneratedRegex(@"^#!.*\b(ba|da)?sh\b")]
    private static partial Regex ShellShebang();

    [GeneratedRegex(@"^#!.*\bpython")]
    private static partial Regex PythonShebang();
}
