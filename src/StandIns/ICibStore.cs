using System.Xml.Linq;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.StandIns;

/// <summary>
/// Holds the CIB (Pacemaker's XML document of configuration and status) that the stand-in tools read and change. It is
/// the running cluster, or the file that <c>CIB_file</c> names.
/// </summary>
internal interface ICibStore
{
    /// <summary>The client for commands and fencing.</summary>
    /// <exception cref="CommandFailure">The store is a file.</exception>
    Cluster Cluster { get; }

    /// <summary>
    /// Whether the last read was answered by a node that has not received the attributes since it started.
    /// </summary>
    bool MayLackAttributes => false;

    /// <summary>
    /// Throws if the store may be incomplete. Call it when a query finds nothing, because only a complete store proves
    /// absence.
    /// </summary>
    /// <exception cref="CommandFailure">The item that was sought may exist.</exception>
    void RequireComplete()
    {
        if (MayLackAttributes)
            throw new CommandFailure(ExitCode.NotConnected, "the node has not received the cluster's attributes yet");
    }

    /// <summary>Reads the nodes, and the attributes of that name. An empty name reads only the nodes.</summary>
    Task<AttributesListed> ReadAttributesAsync(string name);

    /// <summary>Sets an attribute, or removes it if <paramref name="value"/> is null.</summary>
    Task SetAsync(AttributesListed listing, AttributeName name, string? value, TimeSpan delay = default);

    /// <summary>
    /// Reads the configuration. The result may lack the status and the attributes, so the read needs no other node.
    /// </summary>
    Task<XElement> ReadConfigurationAsync();

    /// <summary>Reads the whole CIB, with its status and attributes.</summary>
    Task<XElement> ReadAsync();

    /// <summary>Edits the constraints atomically. After a conflict the edit is repeated on the newer CIB.</summary>
    Task EditConstraintsAsync(Action<XElement> edit);
}
