using System.Text;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Handles the key file settings when the configuration of a running cluster changes.</summary>
internal static class KeyChanges
{
    public static string Describe(ClusterFile file) =>
        file.FormerKeyFile == "" ? file.KeyFile : $"{file.KeyFile} (former: {file.FormerKeyFile})";

    /// <summary>
    /// Returns an earlier cluster file with the key files of the running one. A rollback must not restore a replaced
    /// key, which may be deleted or stolen.
    /// </summary>
    public static byte[] KeepKeys(byte[] running, byte[] earlier, Terminal terminal)
    {
        var now = ConfigurationApplier.ParseClusterFile(running, "the running configuration");
        if (Describe(now) == Describe(ConfigurationApplier.ParseClusterFile(earlier, "the earlier configuration")))
            return earlier;
        terminal.Output.WriteLine($"the key stays as it is: {Describe(now)}");
        var text = new SetKeyFiles(now.KeyFile, now.FormerKeyFile).Change(Encoding.UTF8.GetString(earlier), out _);
        return Encoding.UTF8.GetBytes(text ?? throw new InvalidOperationException("a valid file cannot be edited"));
    }
}
