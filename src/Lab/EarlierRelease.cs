using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// A release that the nodes of a lab run until a scenario upgrades them: an earlier commit of this repository. It is
/// built when it is first needed, in a folder that git ignores.
/// </summary>
public sealed class EarlierRelease(string commit)
{
    /// <summary>The target framework of this program, for which the releases are built too.</summary>
    private static readonly string Framework = $"net{Environment.Version.ToString(fieldCount: 2)}";

    // In both scripts, $1 is the repository, $2 the release's folder, $3 the commit, $4 the project and $5 the
    // target framework.
    private const string FindCommitScript = """[ -e "$2" ] || git -C "$1" cat-file -e "$3" """;

    // Extracts the commit unless the folder exists, and builds the project unless the marker file "$4.built" exists.
    // Several runs may do this at once, so the tree is extracted under a temporary name and then renamed, and the build
    // holds a file lock on descriptor 9. The compiler server outlives the build, so "9>&-" keeps it from inheriting
    // that lock. The analyzers are skipped: they would double the build time, and this commit has already passed them.
    // The release's own SDK may not be installed, so the tree is retargeted to ours, whose new warnings are tolerated.
    private const string BuildScript =
        """
        if [ ! -e "$2" ]; then
            new=$2-$$
            trap 'rm -rf "$new"' EXIT
            mkdir -p "$new" && git -C "$1" archive "$3" | tar -x -C "$new" || exit
            cp "$1/global.json" "$new" || exit
            grep -rlIZ 'net10\.0' "$new" | xargs -0r sed -i "s/net10\.0/$5/g" || exit
            sed -i 's/<TreatWarningsAsErrors>true/<TreatWarningsAsErrors>false/' "$new/Directory.Build.props" || exit
            # Another run may have been faster.
            mv -T "$new" "$2" 2> /dev/null || [ -e "$2" ] || exit
        fi
        # Through a symbolic link, the build would miss the projects that are referenced indirectly.
        cd -P "$2" && exec 9> lock && flock 9 || exit
        [ -e "$4.built" ] && exit
        dotnet build "src/$4" -c Release -v q -nodeReuse:false -p:RunAnalyzers=false > "$4.log" 2>&1 9>&- ||
            { cat "$4.log" >&2; exit 1; }
        touch "$4.built"
        """;

    /// <summary>For each frozen protocol level, starting at 1: the last commit before the next level.</summary>
    private static readonly string[] Commits =
    [
        "80cb8d82de1440b73525bcecde4586b2c49db9f0",
        "5b75f6fe403d1acacfd2104de464dc53bbd16c50",
        "331e2f17ea7b21df9416bce89c298470ec0b11b8",
        "b3af31dde846110e13dbf9bfd4d5d9089cc21e49",
        "456242c0604f6cd3e68f61055e7c849a9d27895f",
    ];

    private static readonly string Repository = FindRepository();

    /// <summary>The root of the release's source tree.</summary>
    public string Folder => Path.Combine(Repository, "artifacts", "releases", Framework, commit);

    /// <summary>The path of the release's <c>ocf</c> program, which exists once it is built.</summary>
    public string Program => Path.Combine(Folder, "src", "Cli", "bin", "Release", Framework, "ocf");

    public string Name => commit[..7];

    /// <summary>Returns the release whose newest protocol level is the given one.</summary>
    public static EarlierRelease Of(int level) => new(Commits[level - 1]);

    /// <summary>The release with which the nodes of a scenario begin; null if they begin with this program.</summary>
    public static EarlierRelease? Of(Scenario scenario)
    {
        var oldestLevel = Upgrade.GetProtocolLevels(scenario).Oldest;
        return oldestLevel < ProtocolLevel.Newest ? Of(oldestLevel) : null;
    }

    /// <summary>
    /// Returns whether the commit is in the repository's history, or has already been extracted from it.
    /// </summary>
    public async Task<bool> IsKnownAsync() =>
        await RunScriptAsync(FindCommitScript, project: "").ConfigureAwait(false) == 0;

    /// <summary>Builds the release unless it is already built. Details of a failure go to standard error.</summary>
    /// <param name="project">A folder of <c>src</c>.</param>
    /// <returns>Null on success, or why the release is unavailable.</returns>
    public async Task<string?> BuildAsync(string project = "Cli")
    {
        if (!await IsKnownAsync().ConfigureAwait(false))
            return $"an upgrade begins with release {Name}, which is not in the history of {Repository}: it "
                + "needs git, and a clone that is not shallow (git fetch --unshallow)";
        return await RunScriptAsync(BuildScript, project).ConfigureAwait(false) == 0
            ? null
            : $"an upgrade begins with release {Name}, which cannot be built in {Folder}";
    }

    /// <summary>Runs one of this class's shell scripts, and returns its exit code.</summary>
    private async Task<int> RunScriptAsync(string script, string project)
    {
        // After the script, "sh" becomes $0, and the remaining arguments become $1 to $5.
        string[] arguments = ["-c", script, "sh", Repository, Folder, commit, project, Framework];
        using var shell = Process.Start("/bin/sh", arguments);
        await shell.WaitForExitAsync().ConfigureAwait(false);
        return shell.ExitCode;
    }

    /// <summary>
    /// Returns the source tree in which this program was built, or the program's own folder if it is installed
    /// elsewhere.
    /// </summary>
    private static string FindRepository()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
            if (File.Exists(Path.Combine(folder.FullName, "Ocf.sln")))
                return folder.FullName;
        return AppContext.BaseDirectory;
    }
}
