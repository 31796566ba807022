using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ocf.Groups;

namespace Ocf.Mpi;

/// <summary>
/// Describes an MPI job. <c>ocf mpi run</c> holds it as an entry in the replicated state while it runs. The entry also
/// authorises the job, because only administrators may write or read entries under its key.
/// </summary>
/// <param name="Id">The random name of the job, which is part of its key and of its group's name.</param>
/// <param name="Runner">The member id of <c>ocf mpi run</c> in the job's group.</param>
/// <param name="Secret">The encryption key for the job's messages.</param>
/// <param name="Size">The number of ranks.</param>
/// <param name="Hosts">The nodes to which the ranks are assigned round-robin.</param>
/// <param name="Command">What each rank runs.</param>
internal sealed record MpiJob(string Id, string Runner, byte[] Secret, int Size, MpiHost[] Hosts, RankCommand Command)
{
    public const int MaxRanks = 1024;

    /// <summary>
    /// The key prefixes of the state entries of running jobs, and of the launchers, which start a job's ranks on their
    /// nodes.
    /// </summary>
    public const string JobKeyPrefix = ClusterEntry.Prefix + "mpi/jobs/";
    public const string LauncherKeyPrefix = ClusterEntry.Prefix + "mpi/launchers/";

    /// <summary>The value of a launcher's entry. It changes with the format of jobs or of their messages.</summary>
    public const string ProtocolVersion = "1";

    /// <summary>Parses a job. Returns null if the text is not a valid job.</summary>
    public static MpiJob? Parse(string json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, MpiJson.Default.MpiJob);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public string ToJson() => JsonSerializer.Serialize(this, MpiJson.Default.MpiJob);

    public string NodeOf(int rank) => Hosts[rank % Hosts.Length].Node;

    public int[] RanksOn(string node) => [.. Enumerable.Range(0, Size).Where(rank => NodeOf(rank) == node)];

    /// <summary>
    /// Returns the ticket with which the job's process on that node proves that it has read the job's entry. Each
    /// ticket admits one member to the job's process group.
    /// </summary>
    public string ComputeTicket(string node) =>
        Convert.ToHexString(HMACSHA256.HashData(Secret, Encoding.UTF8.GetBytes(node)));
}

/// <summary>A node that runs ranks of a job.</summary>
/// <param name="Launcher">
/// The revision at which the node's launcher registered, so that no later launcher runs the job again.
/// </param>
internal readonly record struct MpiHost(string Node, ulong Launcher);

/// <summary>The command that each rank runs.</summary>
/// <param name="Arguments">The program comes first.</param>
/// <param name="Environment">Each is NAME=VALUE.</param>
internal sealed record RankCommand(string[] Arguments, string Directory, string[] Environment);

[JsonSourceGenerationOptions(RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(MpiJob))]
internal sealed partial class MpiJson : JsonSerializerContext;
