using Ocf.Hosting;

namespace Ocf.Tests;

/// <summary>The names by which the tests of earlier releases call today's fixtures and internal types.</summary>
internal static class FormerNames
{
    public static Task SayAsync(this RawClient client, byte[] bytes) => client.SendAsync(bytes);

    public static Task<ClientTold?> HearAsync(this RawClient client) => client.ReceiveAsync();

    extension(Cli.ClusterNames)
    {
        public static TimeSpan Patience { set => Cli.ClusterNames.Timeout = value; }
    }
}
