using Ocf.Configuration;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// The cluster whose fence devices a command tests. It is either running, or only described by a file.
/// </summary>
/// <param name="Running">Null if there is only a file.</param>
/// <param name="Timeout">The timeout for each answer of the running cluster.</param>
internal sealed record DeviceTestContext(
    ClusterConfiguration Cluster, FenceBench Bench, RunningCluster? Running, string? Socket, TimeSpan Timeout)
    : IDisposable
{
    public void Dispose() => Bench.Dispose();

    /// <summary>Returns the status of the running cluster, or null if there is only a file.</summary>
    public async Task<Client.ClusterStatus?> StatusAsync() =>
        Running is null ? null : await LocalNode.StatusAsync(Socket, CancellationToken.None);

    /// <summary>Returns the device with this id, and fails the command if there is none.</summary>
    /// <param name="id">Null for all devices.</param>
    public IReadOnlyList<FencingDevice> SelectDevices(string? id)
    {
        FencingDevice[] devices = [.. Cluster.Fencing.Where(device => id is null || device.Id == id)];
        if (devices.Length > 0) return devices;
        throw new CommandFailure(
            ExitCode.Unsatisfied,
            Cluster.Fencing.Count == 0
                ? "the cluster has no fence device to ask"
                : $"there is no fence device '{id}', only "
                    + $"{string.Join(", ", Cluster.Fencing.Select(device => device.Id))}");
    }
}
