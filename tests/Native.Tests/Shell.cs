using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Ocf.Tests;

/// <summary>Runs commands in a temporary folder. <c>$TREE</c> is the root of this repository.</summary>
public sealed class Shell : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-packages-");

    public void Dispose() => _folder.Delete(recursive: true);

    /// <returns>Both output streams, without the last line end.</returns>
    public string Run(string commands, int exitCode = 0)
    {
        // A file and not a pipe, which a compiler server would keep open.
        var start = new ProcessStartInfo("/bin/sh", ["-ec", $"exec < /dev/null > output 2>&1\n{commands}"])
        {
            WorkingDirectory = _folder.FullName,
            Environment = { ["TREE"] = Tree() },
        };
        using var process = Process.Start(start) ?? throw new InvalidOperationException("sh does not start");
        process.WaitForExit();
        var output = File.ReadAllText(Path.Combine(_folder.FullName, "output")).TrimEnd();
        Assert.True(process.ExitCode == exitCode, $"{commands}\nexit code {process.ExitCode}:\n{output}");
        return output;
    }

    private static string Tree([CallerFilePath] string file = "") => Path.GetFullPath($"{file}/../../..");
}
