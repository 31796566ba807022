using System.Text;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>
/// Sends the requests of resource agents to the local node. The node answers them even without quorum, so that a stop
/// works.
/// </summary>
/// <param name="socket">The path of the node's socket, or null to find it as <see cref="Cluster"/> does.</param>
internal sealed class AgentNodeClient(string? socket)
{
    /// <summary>
    /// The connection, with a codec for attribute messages only. An agent starts a process for each attribute, and that
    /// process need not set up decoders for all messages.
    /// </summary>
    private readonly Cluster _node = new(socket) { Codec = new Codec([NodeAttributes.Kind]) };

    /// <summary>Reads the attributes named <paramref name="name"/>, or all of them if it is null.</summary>
    public async Task<AttributesListed> GetAttributesAsync(string? name, CancellationToken cancellation)
    {
        var (parts, _) = await _node.CallAsync<AttributesListed>(new GetAttributes(name), cancellation);
        return parts[0] with { Attributes = [.. parts.SelectMany(part => part.Attributes)] };
    }

    public async Task<StateOutcome> SetAttributeAsync(SetAttribute request, CancellationToken cancellation)
    {
        var (parts, _) = await _node.CallAsync<AttributeSet>(request, cancellation);
        return parts[0].Outcome;
    }

    public async Task<string> GetConfiguredCibAsync(CancellationToken cancellation)
    {
        // Use a separate client, because the codec of _node cannot decode this answer.
        var (parts, _) = await new Cluster(socket).CallAsync<CibPart>(new GetConfiguredCib(), cancellation);
        return Encoding.UTF8.GetString([.. parts.SelectMany(part => part.Xml.Bytes.ToArray())]);
    }
}
