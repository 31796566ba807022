using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>HAProxy with the configuration of a page of the manual. Its only server is that port of loopback.</summary>
internal sealed class HaproxyExample : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-haproxy-");
    private readonly Process _process;

    public HaproxyExample(string page, int? port, [CallerFilePath] string file = "")
    {
        var example = File.ReadAllText(Path.GetFullPath($"{file}/../../../../docs/operate/{page}"))
            .Split("```haproxy\n")[1].Split("```")[0].Replace("10.0.0.1:5432", "127.0.0.1:9664")
            .Replace("9664", $"{port}").Replace("bind :", $"bind {_folder}/");
        File.WriteAllText($"{_folder}/config", Regex.Replace(example, @"server \w+ 10\..*", ""));
        _process = Assert.IsType<Process>(Process.Start(
            new ProcessStartInfo("/usr/sbin/haproxy", ["-f", $"{_folder}/config"]) { RedirectStandardError = true }));
    }

    public async Task LogsAsync(string text)
    {
        for (var line = ""; !line.Contains(text);)
            line = Assert.IsType<string>(await _process.StandardError.ReadLineAsync());
    }

    public void Dispose()
    {
        _process.Kill();
        _process.Dispose();
        _folder.Delete(recursive: true);
    }
}
