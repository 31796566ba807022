using System.Diagnostics;

namespace Ocf.Lab;

/// <summary>
/// The release that the nodes of a lab run until a scenario upgrades them: an earlier commit of this repository. Its
/// own <c>./ocf</c> builds it when it is first needed, in a folder that git ignores.
/// </summary>
public static class EarlierRelease
{
    /// <summary>
    /// The last commit before protocol level 3. Once a newer level is released, name the last commit before that level.
    /// </summary>
    private const string Commit = "5b75f6fe403d1acacfd2104de464dc53bbd16c50";

    /// <summary>The newest protocol level that this commit speaks.</summary>
    private const int Level = 2;

    private const string Find = """[ -e "$2" ] || git -C "$1" cat-file -e "$3" """;

    private const string Build =
        """
        if [ ! -e "$2" ]; then
            new=$2-$$
            trap 'rm -rf "$new"' EXIT
            mkdir -p "$new" && git -C "$1" archive "$3" | tar -x -C "$new" || exit
            # Another run may have been faster.
            mv -T "$new" "$2" 2> /dev/null || [ -e "$2" ] || exit
        fi
        # Its own script would start a compiler for each project, which takes twice as long as with the server.
        programs=$2/artifacts/program
        mkdir -p "$programs"
        [ -e "$programs/current" ] ||
            flock -o "$programs/lock" dotnet build "$2/src/Cli" -c Release -nodeReuse:false > /dev/null 2>&1
        "$2/ocf" --version > /dev/null
        """;

    private static readonly string Repository = FindRepository();

    /// <summary>Where its files are, and <c>ocf</c> among them once it is built.</summary>
    public static string Folder { get; } = Path.Combine(Repository, "artifacts", "releases", Commit);

    internal static LabProgram Program { get; } = new(
        [Path.Combine(Folder, "artifacts", "program", "current", "ocf")], Level, $", release {Commit[..7]}");

    /// <summary>Whether the release is in the history of this tree, or was taken from there before.</summary>
    public static async Task<bool> IsKnownAsync() => await RunAsync(Find).ConfigureAwait(false) == 0;

    /// <summary>Builds the release unless that was done. Details of a failure are on standard error.</summary>
    /// <returns>Null, or why the release cannot be had.</returns>
    public static async Task<string?> BuildAsync()
    {
        if (!await IsKnownAsync().ConfigureAwait(false))
            return $"an upgrade begins with release {Commit[..7]}, which is not in the history of {Repository}: it "
                + "needs git, and a clone that is not shallow (git fetch --unshallow)";
        return await RunAsync(Build).ConfigureAwait(false) == 0
            ? null
            : $"an upgrade begins with release {Commit[..7]}, which cannot be built in {Folder}";
    }

    /// <param name="script">For the shell; its arguments are the repository, the folder and the commit.</param>
    private static async Task<int> RunAsync(string script)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", script, "sh", Repository, Folder, Commit]);
        // The analyzers would double the time, and have judged this commit long ago.
        start.Environment["RunAnalyzers"] = "false";
        start.Environment["OCF_NATIVE"] = "0";
        using var shell = Process.Start(start) ?? throw new IOException("/bin/sh does not start");
        await shell.WaitForExitAsync().ConfigureAwait(false);
        return shell.ExitCode;
    }

    /// <summary>The tree in which this program was built; where it is installed elsewhere, its own folder.</summary>
    private static string FindRepository()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
            if (File.Exists(Path.Combine(folder.FullName, "Ocf.sln")))
                return folder.FullName;
        return AppContext.BaseDirectory;
    }
}
