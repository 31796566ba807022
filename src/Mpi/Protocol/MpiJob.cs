using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ocf.Groups;

namespace Ocf.Mpi;

/// <summary>
/// A job, as the entry that <c>ocf mpi run</c> holds while it runs. The entry is the authorisation: the nodes let only
/// administrators write or read its key.
/// </summary>
/// <param name="Runner">The member id of <c>ocf mpi run</c> in the job's group.</param>
/// <param name="Secret">The key of the job's messages.</param>
/// <param name="Hosts">The ranks go to these in turn.</param>
internal sealed record MpiJob(string Id, string Runner, byte[] Secret, int Size, MpiHost[] Hosts, RankCommand Command)
{
    public const int MaxRanks = 1024;
    public const string Jobs = ClusterEntry.Prefix + "mpi/jobs/";
    public const string Launchers = ClusterEntry.Prefix + "mpi/launchers/";

    /// <summary>The value of a launcher's entry. It changes with the format of jobs or of their messages.</summary>
    public const string Protocol = "1";

    /// <summary>Null if the text is no job.</summary>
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

    /// <summary>Proves that an applicant on that node has read the entry. It admits one member.</summary>
    public string TicketOf(string node) =>
        Convert.ToHexString(HMACSHA256.HashData(Secret, Encoding.UTF8.GetBytes(node)));
}

/// <param name="Launcher">The revision of its registration, so that no later launcher runs the job again.</param>
internal readonly record struct MpiHost(string Node, ulong Launcher);

/// <param name="Arguments">The program comes first.</param>
/// <param name="Environment">Each is NAME=VALUE.</param>
internal sealed record RankCommand(string[] Arguments, string Directory, string[] Environment);

[JsonSourceGenerationOptions(RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(MpiJob))]
internal sealed partial class MpiJson : JsonSerializerContext;
