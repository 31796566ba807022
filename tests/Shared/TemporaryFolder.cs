namespace Ocf.Tests;

/// <summary>A folder of a test's own, gone with it.</summary>
internal sealed class TemporaryFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("ocf-test-").FullName;

    public string At(string name) => System.IO.Path.Combine(Path, name);

    /// <summary>Writes an executable shell script.</summary>
    public string Script(string name, string body)
    {
        var path = At(name);
        Executable.Write(path, "#!/bin/sh\n" + body);
        return path;
    }

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
