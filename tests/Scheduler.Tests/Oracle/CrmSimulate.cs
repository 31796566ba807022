using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;

namespace Ocf.Tests;

/// <summary>
/// Pacemaker's own program (Debian's package <c>pacemaker-cli-utils</c>), which says what that scheduler would do.
/// </summary>
internal static class CrmSimulate
{
    public static bool IsInstalled { get; } = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':')
        .Any(folder => File.Exists(Path.Combine(folder, "crm_simulate")));

    /// <summary>What the program prints; null if it refuses the cluster.</summary>
    /// <remarks>Answers are kept in the folder that <c>OCF_ORACLE_CACHE</c> names, if it names one.</remarks>
    public static string? Ask(string cluster) => Cached(cluster, "", Run);

    /// <summary>The CIB after the transition; null if the program refuses the cluster.</summary>
    public static string? After(string cluster) =>
        Cached(cluster, ".xml", _ => RunAndSave(cluster, "--save-output")?.Saved);

    /// <summary>What the program prints, and its transition graph; null if it refuses the cluster.</summary>
    public static (string Summary, XElement Graph)? Transition(string cluster)
    {
        var both = Cached(cluster, ".graph",
            _ => RunAndSave(cluster, "--save-graph") is { } run ? $"{run.Printed}\f{run.Saved}" : null);
        return both?.Split('\f') is [var summary, var graph] ? (summary, XElement.Parse(graph)) : null;
    }

    private static (string Printed, string Saved)? RunAndSave(string cluster, string option)
    {
        var path = Path.GetTempFileName();
        var printed = Run(cluster, ["--simulate", option, path], Timeout.InfiniteTimeSpan).Answer;
        var saved = File.ReadAllText(path);
        File.Delete(path);
        return printed is null ? null : (printed, saved);
    }

    private static string? Cached(string cluster, string ending, Func<string, string?> ask)
    {
        if (Environment.GetEnvironmentVariable("OCF_ORACLE_CACHE") is not { Length: > 0 } folder) return ask(cluster);
        var path = Path.Combine(folder, Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(cluster))) + ending);
        if (!File.Exists(path))
        {
            var draft = Path.Combine(Directory.CreateDirectory(folder).FullName, Path.GetRandomFileName());
            File.WriteAllText(draft, ask(cluster));
            File.Move(draft, path, overwrite: true);
        }

        return File.ReadAllText(path) is { Length: > 0 } answer ? answer : null;
    }

    /// <summary>How long the program takes to read a cluster and to plan; it is ended after the given time.</summary>
    public static (TimeSpan Time, bool HasEnded) TimeToPlan(string cluster, TimeSpan timeout)
    {
        var (answer, time) = Run(cluster, ["--run"], timeout);
        return answer is null && time < 0.9 * timeout
            ? throw new InvalidOperationException("crm_simulate refuses the cluster")
            : (time, answer is not null);
    }

    private static string? Run(string cluster) => Run(cluster, ["--simulate"], Timeout.InfiniteTimeSpan).Answer;

    private static (string? Answer, TimeSpan Time) Run(string cluster, string[] mode, TimeSpan timeout)
    {
        var path = Path.GetTempFileName();
        try
        {
            File.WriteAllText(path, cluster);
            string[] date = cluster.Contains("execution-date=") ? [] : ["-t", "1970-01-12T13:46:40Z"];
            var start = new ProcessStartInfo("crm_simulate", [.. mode, "-x", path, .. date])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            var clock = Stopwatch.StartNew();
            using var process = Process.Start(start) ?? throw new InvalidOperationException("crm_simulate");
            using var limit = new CancellationTokenSource(timeout);
            using var ending = limit.Token.Register(process.Kill);
            process.ErrorDataReceived += (_, _) => { };
            process.BeginErrorReadLine();
            var text = process.StandardOutput.ReadToEnd();
            process.WaitForExit();
            return (process.ExitCode == 0 ? text : null, clock.Elapsed);
        }
        finally
        {
            File.Delete(path);
        }
    }
}
