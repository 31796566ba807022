namespace Ocf.Tests;

/// <summary>
/// Small programs for behaviour that a release had and its own tests do not cover. Each runs first on that release,
/// which proves that users could rely on it, and then unchanged on today's node and libraries.
/// </summary>
[Slow, ReleaseOnly, Needs(Need.Git, Need.History, Need.Namespaces, Need.NetworkTools)]
public sealed class ProgramTests
{
    [Theory]
    [InlineData("331e2f17", "a-queue-keeps-its-order-after-a-failure.sh")]
    [InlineData("331e2f17", "a-message-is-retried-without-limit.sh")]
    [InlineData("331e2f17", "a-script-under-a-lock-keeps-its-output.sh")]
    [InlineData("b3af31dd", "the-audit-trail-is-read-as-entries.sh")]
    [InlineData("b3af31dd", "commands-succeed-as-in-0.3.sh", "OCF_COMPAT=0.3")]
    [InlineData("456242c0", "a-rollback-keeps-the-maintenance.sh")]
    [Needs(Need.ResourceAgents)]
    public async Task A_script_works(string release, string script, string variables = "")
    {
        foreach (var ocf in (string[])[(await Releases.BuildAsync(release)).Program, "$OCF"])
            RunBesideNode(release, ocf, $"env {variables} bash -e \"$HERE/Programs/{script}\"");
    }

    [Theory]
    [InlineData("331e2f17", "LockForLife")]
    public async Task A_compiled_program_works_with_the_libraries_of_either_release(string release, string name)
    {
        const string libraries = "src/Client.DistributedLock/$BUILT";
        await Releases.BuildAsync(release, "Client.DistributedLock");
        var (earlier, tree) = (await Releases.BuildAsync(release), ReleasedTree.Of(release));
        tree.Run($"""
            mkdir {name}
            cp "$HERE/Programs/Program.csproj" "$HERE/Programs/{name}.cs" {name}
            build {name} -o {name}/out -p:Libraries="{earlier.Folder}/{libraries}"
            """);
        var command = $"\"$PWD/{name}/out/Program\"";
        RunBesideNode(release, earlier.Program, command);
        RunBesideNode(release, "$OCF", command);
        tree.Run($"cp \"$TODAY/{libraries}\"/*.dll {name}/out");
        RunBesideNode(release, "$OCF", command);
    }

    private static void RunBesideNode(string release, string ocf, string command) => Assert.Contains(
        "it works", ReleasedTree.Of(release).Run($"isolated \"$HERE/Programs/beside-node\" \"{ocf}\" {command}"));
}
