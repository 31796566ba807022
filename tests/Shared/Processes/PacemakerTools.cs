using System.Diagnostics;

namespace Ocf.Tests;

/// <summary>A folder with a <c>cib.xml</c>, on which Pacemaker's own tools work without a cluster.</summary>
internal sealed class PacemakerTools : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ocf-pacemaker-").FullName;

    public PacemakerTools(string cib) => Save("cib.xml", cib);

    public string Cib => File.ReadAllText(Path.Combine(_folder, "cib.xml"));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    public string Save(string name, string text)
    {
        File.WriteAllText(Path.Combine(_folder, name), text);
        return Path.Combine(_folder, name);
    }

    /// <summary>The standard output of a shell script, which must succeed.</summary>
    public string Run(string script)
    {
        var (code, output, error) = TryRun(script);
        Assert.True(code == 0, $"{script}\n{error}{output}");
        return output;
    }

    public (int Code, string Output, string Error) TryRun(string script)
    {
        var start = new ProcessStartInfo("sh", ["-ec", $"{{\n{script}\n}} < /dev/null 2> errors"])
        {
            WorkingDirectory = _folder,
            RedirectStandardOutput = true,
            Environment = { ["CIB_file"] = "cib.xml", ["PAGER"] = "cat", ["TERM"] = "xterm", ["HOME"] = _folder },
        };
        start.Environment.Remove("COLUMNS");
        using var process = Process.Start(start);
        Assert.NotNull(process);
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output, File.ReadAllText(Path.Combine(_folder, "errors")));
    }
}
