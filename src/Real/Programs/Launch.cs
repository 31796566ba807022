using System.Collections;
using System.Runtime.InteropServices;

#if CLIENT
namespace Ocf.Client.Programs;
#else
namespace Ocf.Real;
#endif

/// <summary>The file of a program, its arguments, and its whole environment as <c>NAME=value</c>.</summary>
internal sealed partial record Launch(string Path, IReadOnlyList<string> Arguments, IReadOnlyList<string> Environment)
{
    private const string DefaultPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// <summary>The program's <c>argv[0]</c>, or null to use its path.</summary>
    public string? Name { get; init; }

    /// <summary>
    /// Looks a command up as a shell would. Its environment is that of this process, plus the given variables.
    /// </summary>
    /// <exception cref="IOException">There is no such program.</exception>
    public static Launch ForCommand(IReadOnlyList<string> command, params (string Name, string Value)[] variables)
    {
        var environment = System.Environment.GetEnvironmentVariables();
        foreach (var (name, value) in variables) environment[name] = value;
        string[] lines = [.. environment.Cast<DictionaryEntry>().Select(each => $"{each.Key}={each.Value}")];
        return new Launch(FindExecutable(command[0]), [.. command.Skip(1)], lines) { Name = command[0] };
    }

    /// <summary>
    /// Returns the path of a program. A name with a slash is a path already. Any other name stands for the first
    /// executable file of that name in PATH.
    /// </summary>
    /// <exception cref="IOException">There is no such program.</exception>
    public static string FindExecutable(string name)
    {
        var folders = (System.Environment.GetEnvironmentVariable("PATH") ?? DefaultPath).Split(':');
        // An empty entry in PATH means the working directory.
        var candidates = name.Contains('/')
            ? [name]
            : Array.ConvertAll(folders, folder => $"{(folder == "" ? "." : folder)}/{name}");
        if (Array.Find(candidates, IsExecutable) is { } found) return found;
        var reason = name.Contains('/') ? "there is no such file" : "it is not in PATH";
        if (Array.Find(candidates, System.IO.Path.Exists) is { } existing) reason = $"{existing} is no executable file";
        throw new IOException($"{name} cannot be run: {reason}");
    }

    /// <summary>
    /// Asks the kernel whether a file is executable, since it accounts for owners, access lists and noexec mounts.
    /// </summary>
    private static bool IsExecutable(string path)
    {
        const int execute = 1; // X_OK
        return Access(path, execute) == 0 && !Directory.Exists(path);
    }

    [LibraryImport("libc", EntryPoint = "access", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);
}
