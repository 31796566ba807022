using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

[assembly: AssemblyFixture(typeof(Ocf.Tests.Installed.Cleanup))]

namespace Ocf.Tests;

/// <summary>The packages of this tree, unpacked once for all tests where every user can read them.</summary>
public static class Installed
{
    private static readonly Lazy<string> Scratch = new(CreateScratch);
    private static readonly Lazy<string> Built = new(() => Given("OCF_PACKAGES") ?? Build());
    private static readonly Lazy<string> Unpacked = new(() => Given("OCF_PREFIX") ?? Unpack());
    private static readonly ConcurrentDictionary<string, Lazy<string>> Compiled = [];

    /// <summary>The root of the repository.</summary>
    public static string Tree { get; } = Beside("../../..");

    /// <summary>The folder with the output of <c>./package</c>.</summary>
    public static string Packages => Built.Value;

    /// <summary>What is <c>/usr</c> after an installation.</summary>
    public static string Prefix => Unpacked.Value;

    /// <summary>The arguments of gcc for a program that uses libocf.</summary>
    public static string Libocf =>
        $"$(PKG_CONFIG_PATH={Prefix}/lib/pkgconfig pkg-config --cflags --libs ocf) -Wl,-rpath,{Prefix}/lib";

    /// <summary>Resolves a path that is relative to the calling source file.</summary>
    public static string Beside(string path, [CallerFilePath] string caller = "") =>
        Path.GetFullPath(Path.Combine(caller, "..", path));

    /// <summary>Compiles a C file once, by default with <see cref="Libocf"/>, and returns the program's path.</summary>
    public static string Compile(string source, string? flags = null, [CallerFilePath] string caller = "") =>
        Compiled.GetOrAdd($"'{Beside(source, caller)}' {flags ?? Libocf}", arguments => new(() =>
        {
            var program = Path.Combine(NewFolder(), Path.GetFileNameWithoutExtension(source));
            Run($"gcc -g -Wall -Wextra -Werror -pthread -o {program} {arguments}");
            return program;
        })).Value;

    /// <summary>Runs a command on the host, and returns its output.</summary>
    public static string Run(string command, int exitCode = 0) =>
        new TestProcess("host", [], $"umask 022; {command}").Finish(exitCode);

    /// <summary>An empty folder that every user can read, and that is deleted after the last test.</summary>
    public static string NewFolder() => Run($"cd \"$(mktemp -d {Scratch.Value}/XXXX)\"; chmod 755 .; pwd");

    private static string? Given(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } path ? Path.GetFullPath(path, Tree) : null;

    // Not in TMPDIR, which may be private, or too long for a socket's path.
    private static string CreateScratch() =>
        Run("cd \"$(env -u TMPDIR mktemp -dt ocf-interop-XXXXXX)\"; chmod 755 .; pwd");

    private static string Build()
    {
        var folder = NewFolder();
        // A file and not a pipe, which a compiler server would keep open.
        const string packages = "node c grpc python libraries";
        var command = $"cd {folder}; '{Tree}/package' --output . {packages} > log 2>&1 || {{ cat log; false; }}";
        new TestProcess("host", [], command) { Limit = TimeSpan.FromHours(1) }.Finish();
        return folder;
    }

    private static string Unpack()
    {
        var root = NewFolder();
        Run($"for each in '{Packages}'/*.deb; do dpkg-deb --extract \"$each\" {root}; done");
        Run($"find {root} -name ocf.pc -exec sed -i 's,^prefix=,&{root},' {{}} +");
        return $"{root}/usr";
    }

    /// <summary>Not at the exit of the process, for which the runner allows only ten seconds.</summary>
    public sealed class Cleanup : IDisposable
    {
        public void Dispose()
        {
            if (Scratch.IsValueCreated) Directory.Delete(Scratch.Value, recursive: true);
        }
    }
}
