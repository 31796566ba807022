using System.Collections.Concurrent;
using System.Diagnostics;

namespace Ocf.Tests;

/// <summary>A fresh copy of a release's commit with its <see cref="Corrections"/>, in which scripts run.</summary>
internal sealed class ReleasedTree
{
    private static readonly ConcurrentDictionary<string, Lazy<ReleasedTree>> Extracted = [];

    private ReleasedTree(string release)
    {
        Folder = $"{Releases.Root}/artifacts/test/releases/{release}";
        if (Directory.Exists(Folder)) Directory.Delete(Folder, recursive: true);
        Directory.CreateDirectory(Folder);
        Run($"git -C \"$TODAY\" archive {release} | tar -x");
        Corrections.Apply(release, Folder);
        Run("retarget");
    }

    public string Folder { get; }

    public static ReleasedTree Of(string release) =>
        Extracted.GetOrAdd(release, _ => new(() => new ReleasedTree(release))).Value;

    /// <summary>Paths from the root of the tree, in order.</summary>
    public IEnumerable<string> Files(string folder, string pattern) => Directory.Exists($"{Folder}/{folder}")
        ? Directory.GetFiles($"{Folder}/{folder}", pattern, SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Folder, file)).Order(StringComparer.Ordinal)
        : [];

    public string Read(string file) => File.ReadAllText($"{Folder}/{file}");

    /// <summary>Runs a script with the variables and functions of <c>prelude.sh</c>, and returns its output.</summary>
    public string Run(string script, int exitCode = 0)
    {
        // A file and not a pipe, which a compiler server would keep open.
        var log = $"{Folder}/{Guid.NewGuid():N}.log";
        var text = $"exec < /dev/null > '{log}' 2>&1; . '{Beside.Me("prelude.sh")}'\n{script}";
        using var shell = Process.Start(new ProcessStartInfo("timeout", ["-k", "10", "3600", "sh", "-ec", text])
        {
            WorkingDirectory = Folder,
            Environment = { ["TODAY"] = Releases.Root },
        });
        Assert.NotNull(shell);
        shell.WaitForExit();
        var output = File.ReadAllText(log);
        Assert.True(shell.ExitCode == exitCode, $"{script}\nended with {shell.ExitCode} in {Folder}:\n{output}");
        return output;
    }
}
