using System.CommandLine;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf quorum disk init</c>: initialises a shared block device as the cluster's quorum disk.</summary>
internal static class DiskInitCommand
{
    public static Command Create(Terminal terminal)
    {
        var device = new Argument<string>("DEVICE") { Description = "An empty shared block device of at least 1 MiB" };
        var force = new Option<bool>("--force") { Description = "Erase an existing quorum disk, but no other data" };
        var command = new Command("init", "Make a device the quorum disk of this cluster") { device, force };
        return LocalClusterFile.AddAction(command, (parsed, _, file) =>
        {
            var path = parsed.GetRequiredValue(device);
            new QuorumDiskFile(path, file.Cluster.Name).Initialise(parsed.GetValue(force));
            terminal.Output.WriteLine($"initialised {path} as a quorum disk of cluster {file.Cluster.Name}");
        });
    }
}
