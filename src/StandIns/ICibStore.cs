using System.Xml.Linq;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.StandIns;

/// <summary>What the stand-ins work on: the running cluster, or the file that <c>CIB_file</c> names.</summary>
internal interface ICibStore
{
    /// <summary>For commands and fencing.</summary>
    /// <exception cref="CommandFailure">This is a file.</exception>
    Cluster Cluster { get; }

    /// <summary>The last read was answered by a node that has not received the attributes since its start.</summary>
    bool MayLackAttributes => false;

    /// <summary>Called where a query has found nothing, which only a complete store can vouch for.</summary>
    /// <exception cref="CommandFailure">What was sought may exist.</exception>
    void RequireComplete()
    {
        if (MayLackAttributes)
            throw new CommandFailure(ExitCode.NotConnected, "the node has not received the cluster's attributes yet");
    }

    /// <summary>The nodes, and the attributes of that name.</summary>
    Task<AttributesListed> ReadAttributesAsync(string name);

    /// <param name="value">Null removes the attribute.</param>
    Task SetAsync(AttributesListed view, AttributeName name, string? value, TimeSpan delay = default);

    /// <summary>A CIB that may lack the status and the attributes, and so needs no other node.</summary>
    Task<XElement> ReadConfigurationAsync();

    Task<XElement> ReadAsync();

    /// <summary>Atomic. After a conflict the edit is repeated on the newer CIB.</summary>
    Task EditConstraintsAsync(Action<XElement> edit);
}
