using System.Diagnostics;
using System.Text.RegularExpressions;
using Ocf.Kernel;

namespace Ocf.Sim.Tests;

/// <summary>Runs a script in Corosync's votequorum simulator, which opens no network socket.</summary>
internal static partial class Vqsim
{
    /// <summary>Its prompt returns before its nodes agree, and nothing reports the end of the window.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(1500);

    /// <summary>The quorate nodes after each step.</summary>
    public static async Task<NodeSet[]> RunAsync(QuorumScript script, CancellationToken stop)
    {
        var folder = Directory.CreateTempSubdirectory("ocf-vqsim");
        try
        {
            // It truncates the path of its file to seven characters.
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, "conf"), FileOf(script, folder.FullName), stop);
            var shown = (await TalkAsync(script, folder.FullName, stop)).Split("#vqsim> show")[1..];
            Assert.Equal(script.Steps.Count, shown.Length);
            return [.. script.Steps.Zip(shown, (step, text) => VerdictIn(text.Split("#autofence")[0], step))];
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<string> TalkAsync(QuorumScript script, string folder, CancellationToken stop)
    {
        using var vqsim = Process.Start(new ProcessStartInfo("corosync-vqsim", ["-c", "conf"])
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        });
        Assert.NotNull(vqsim);
        await using var input = vqsim.StandardInput;
        var output = vqsim.StandardOutput.ReadToEndAsync(stop);
        foreach (var line in script.Steps.SelectMany(step => new[] { step.Command, "show" }).Skip(1).Append("exit"))
        {
            await Task.Delay(line == "show" ? Pause : Pause / 3, CancellationToken.None);
            await input.WriteLineAsync(line);
        }

        return await output;
    }

    private static NodeSet VerdictIn(string text, ScriptStep step)
    {
        var rows = Row().Matches(text);
        Assert.Equal(step.Up.Count, rows.Count);
        Assert.All(rows, row => Assert.Contains(QuorumScript.SetOf(IdsIn(row, "members")), step.Partitions));
        return QuorumScript.SetOf(rows.Where(row => row.Groups["q"].Value == "1").SelectMany(row => IdsIn(row, "id")));
    }

    private static IEnumerable<int> IdsIn(Match row, string name) =>
        row.Groups[name].Value.Split(' ').Select(int.Parse);

    private static string FileOf(QuorumScript script, string folder) => string.Concat(
        Section("totem", "version: 2", "cluster_name: vqsim"),
        Section("system", $"state_dir: {folder}"),
        Section("logging", "to_syslog: no"),
        Section(
            "quorum", "provider: corosync_votequorum", script.IsTwoNode ? "two_node: 1" : "",
            $"wait_for_all: {(script.WaitsForAll ? 1 : 0)}",
            script.HasLastManStanding ? "last_man_standing: 1\nlast_man_standing_window: 500" : "",
            script.TieBreaker is { } node ? $"auto_tie_breaker: 1\nauto_tie_breaker_node: {node}" : ""),
        Section("nodelist", [.. QuorumScript.Ids(script.Nodes).Select(id =>
            Section("node", $"ring0_addr: 127.0.0.{id}", $"nodeid: {id}", $"quorum_votes: {script.Votes[id - 1]}"))]));

    private static string Section(string name, params string[] lines) => $"{name} {{\n{string.Join('\n', lines)}\n}}\n";

    [GeneratedRegex(@"\d:(?<id>\d): q=(?<q>\d) ring=\S+ nodes=\[(?<members>[\d ]+)\]")]
    private static partial Regex Row();
}
