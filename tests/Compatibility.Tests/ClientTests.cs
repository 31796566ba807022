namespace Ocf.Tests;

/// <summary>Each release's own tests of its clients and of its manual's examples, with today's product.</summary>
[Slow, ReleaseOnly, Needs(Need.Git, Need.History, Need.Namespaces, Need.NetworkTools)]
public sealed class ClientTests(ITestOutputHelper output)
{
    private const string Options = "-noColor -noLogo -failSkips -maxThreads 2 -trait- run=on-request";

    /// <summary>The other folders of <c>Interop.Tests</c> are about packaging, or other projects' daemons.</summary>
    private static readonly string[] ClientFolders =
        ["Cpg", "Dotnet", "Examples", "Grpc", "Libocf", "Locks", "Mpi", "Plugins", "Services"];

    /// <summary>They replace today's tests in a copy of their folder, and so find today's programs there.</summary>
    [Theory, MemberData(nameof(Releases.FromLevel2), MemberType = typeof(Releases))]
    [Needs(Need.Databases, Need.Fuse, Need.Compiler, Need.ResourceAgents)]
    public void Those_of_library_and_commands_pass(string release) => AssertPassed(ReleasedTree.Of(release).Run($"""
        cp -R "$HERE/Clients" tests/Clients
        sed -i -f tests/Clients/renamed.sed tests/Real.Tests/Clients/*.cs
        build tests/Clients -o tests/Clients/out
        mkdir -p artifacts tests/Real.Tests/$BUILT
        ln -s "$TODAY/artifacts/native" artifacts/
        cp -Rl "$TODAY/tests/Real.Tests/$BUILT/." tests/Real.Tests/$BUILT
        mv tests/Clients/out/Ocf.Real.Tests.dll tests/Clients/out/Ocf.Real.Tests.pdb tests/Real.Tests/$BUILT
        isolated tests/Real.Tests/$BUILT/Ocf.Real.Tests {Options}
        """));

    [Theory, MemberData(nameof(Releases.FromLevel3), MemberType = typeof(Releases))]
    [Needs(Need.Compiler, Need.PkgConfig, Need.Dpkg, Need.Grpc, Need.Corosync, Need.Dlm, Need.Mpich, Need.Databases)]
    public void Those_of_the_packages_pass(string release)
    {
        var tree = ReleasedTree.Of(release);
        var classes =
            from folder in ClientFolders
            from file in tree.Files($"tests/Interop.Tests/{folder}", "*Tests.cs")
            select $"-class Ocf.Tests.{Path.GetFileNameWithoutExtension(file)}";
        AssertPassed(tree.Run($"""
            build tests/Interop.Tests
            tests/Interop.Tests/$BUILT/Ocf.Interop.Tests {Options} {string.Join(' ', classes)}
            """));
    }

    /// <summary>A user may upgrade the gateway alone, or the Python package too.</summary>
    [Theory, MemberData(nameof(Releases.FromLevel4), MemberType = typeof(Releases))]
    [Needs(Need.Grpc, Need.Wheel)]
    public void Those_in_python_pass_with_either_wheel(string release) => Assert.All(
        [".", "$TODAY"],
        maker => Assert.Matches(@"Ran [1-9]\d* tests.*\n\nOK\n", ReleasedTree.Of(release).Run($"""
            folder=$(mktemp -d)
            trap 'rm -rf "$folder"' EXIT
            /usr/bin/python3 -m zipfile --extract "$("{maker}/package" --output "$folder" python)" "$folder"
            cp tests/Grpc.Tests/python/*.py "$folder"
            cd "$folder"
            isolated env OCF_PROGRAMS="$TODAY/tests/Grpc.Tests/$BUILT" /usr/bin/python3 -m unittest
            """)));

    private void AssertPassed(string log)
    {
        output.WriteLine(log);
        Assert.Matches(@"Total: [1-9]\d*, Errors: 0, Failed: 0, Skipped: 0", log);
    }
}
