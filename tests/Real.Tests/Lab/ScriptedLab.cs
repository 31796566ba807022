using System.Globalization;

namespace Ocf.Tests;

/// <summary>A script beside this file that makes machines of namespaces, and has them fail again and again.</summary>
internal static class ScriptedLab
{
    /// <summary>How many failovers <c>OCF_FAILOVERS</c> asks for.</summary>
    public static int Failovers(int usual) => Environment.GetEnvironmentVariable("OCF_FAILOVERS") is { } wanted
        ? int.Parse(wanted, CultureInfo.InvariantCulture)
        : usual;

    /// <returns>What the script printed.</returns>
    public static async Task<string> RunAsync(
        string script, string program, string folder, int failovers, params string[] more)
    {
        using var lab = new OcfProgram(
            "/usr/bin/unshare", new DirectoryInfo("/"),
            [
                "--net", "--pid", "--mount", "--ipc", "--fork", "--kill-child", "--mount-proc", "--propagation",
                "private", script, program, folder, $"{failovers}", .. more,
            ]);
        var code = await lab.EndAsync(300 + 120 * failovers);
        Assert.True(code == 0, $"{lab}{Logs(folder)}");
        return lab.ToString();
    }

    public static string Summary(IEnumerable<long> outages)
    {
        long[] ordered = [.. outages.Order()];
        return $"{ordered.Length} failovers, without a write for {At(0.5)} ms (median), {At(0.99)} ms (p99), "
            + $"{ordered[^1]} ms (longest)";

        long At(double part) => ordered[(int)Math.Ceiling(part * ordered.Length) - 1];
    }

    /// <summary>The last lines of each node.</summary>
    public static string Logs(string folder)
    {
        const int last = 60;
        var logs = new DirectoryInfo(Path.Combine(folder, "nodes"));
        if (!logs.Exists) return "";
        return string.Concat(logs.EnumerateFiles().Select(file =>
            $"--- {file.Name}\n{string.Join('\n', File.ReadLines(file.FullName).TakeLast(last))}\n"));
    }
}
