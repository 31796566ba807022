using System.Text;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Changes of the key of a running cluster. Any two nodes must have a key in common at every moment.</summary>
internal static class KeyChanges
{
    public static string Describe(ClusterFile file) =>
        file.FormerKeyFile == "" ? file.KeyFile : $"{file.KeyFile} (former: {file.FormerKeyFile})";

    public static async Task<IEnumerable<Objection>> JudgeAsync(
        ClusterFile now, ClusterFile next, NodeStatus status, RunningCluster cluster)
    {
        string[] kept = [.. KeysOf(now).Intersect(KeysOf(next))];
        if (kept.Length == KeysOf(now).Count()) return [];
        if (kept is not [var key])
            return [new Objection($"while the key changes the nodes need both; add 'former-key-file: {now.KeyFile}'")];
        var asked = new ControlRequest(key == now.KeyFile ? "without-key" : "without-former-key");
        var lacking = (await cluster.AskAsync(asked)).Nodes
            ?? throw new CommandFailure(ExitCode.Unsatisfied, "this node cannot say which nodes have the key");
        return lacking.Intersect(next.Cluster.Names).Select(node =>
            status.View?.Members.Any(member => member.Node == node) == true
                ? new Objection(
                    $"'{node}' does not have the key in {key}, and would be cut off and fenced; copy the key there, "
                    + "and start that node again")
                : new Objection(
                    $"'{node}' is away and may not have the key in {key}; it could come back only with that key and "
                    + "this file copied to it",
                    CanBeForced: true));
    }

    /// <summary>An earlier file with the keys of the running one. A replaced key may be deleted, or stolen.</summary>
    public static byte[] KeepKeys(byte[] running, byte[] earlier, Terminal terminal)
    {
        var now = ConfigurationApplier.Read(running, "the running configuration");
        if (Describe(now) == Describe(ConfigurationApplier.Read(earlier, "the earlier configuration"))) return earlier;
        terminal.Output.WriteLine($"the key stays as it is: {Describe(now)}");
        var text = new SetKeyFiles(now.KeyFile, now.FormerKeyFile).Change(Encoding.UTF8.GetString(earlier), out _);
        return Encoding.UTF8.GetBytes(text ?? throw new InvalidOperationException("a valid file cannot be edited"));
    }

    private static IEnumerable<string> KeysOf(ClusterFile file) =>
        new[] { file.KeyFile, file.FormerKeyFile }.Except([""]);
}
