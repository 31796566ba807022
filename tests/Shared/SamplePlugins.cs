using System.Runtime.CompilerServices;

namespace Ocf.Tests;

/// <summary>A folder with a plug-in of the tests.</summary>
public sealed class SamplePlugins : IDisposable
{
    /// <summary>That of <c>tests/Fixtures/Unanimous</c>: a partition may act only while it is whole.</summary>
    public SamplePlugins()
        : this("Unanimous", "quorum", "unanimous")
    {
    }

    /// <param name="project">The folder in <c>tests/Fixtures</c> that the plug-in is built in.</param>
    public SamplePlugins(string project, string role, string name) =>
        Install(role, name, Path.Combine(Fixtures(), project, "bin/plugins", role, $"{name}.dll"));

    public string Folder { get; } = Directory.CreateTempSubdirectory("ocf-plugins").FullName;

    /// <summary>Puts a file where a plug-in with this part and name belongs.</summary>
    public string Install(string role, string name, string from)
    {
        var file = Path.Combine(Directory.CreateDirectory(Path.Combine(Folder, role)).FullName, $"{name}.dll");
        File.WriteAllBytes(file, File.ReadAllBytes(from));
        if (OperatingSystem.IsLinux()) File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        return file;
    }

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    private static string Fixtures([CallerFilePath] string here = "") =>
        Path.Combine(Path.GetDirectoryName(here) ?? "", "..", "Fixtures");
}
