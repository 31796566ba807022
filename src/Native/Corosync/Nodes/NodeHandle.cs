using Ocf.Changes;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Native;

/// <summary>The base of handles that read the cluster's nodes from the status and the cluster file.</summary>
internal abstract class NodeHandle : CorosyncHandle
{
    // Do not wait for the other members, because nothing that they would add to the status is needed.
    private static readonly TimeSpan NoWait = TimeSpan.FromMilliseconds(1);

    public NodeList ReadNodes()
    {
        var parts = RequestAllParts<StatusTold>(new GetStatus(IsDetailed: true, NoWait));
        if (StatusTold.Join(parts) is not { Details: { } details } status)
            throw new CsException(CsError.NotSupported, "the node runs an earlier release");
        return new NodeList([.. status.Nodes.Where(node => !node.IsRemote)], details);
    }

    /// <summary>Reads the cluster file from the node. Only administrators may do this.</summary>
    protected ClusterConfiguration ReadConfiguration()
    {
        var parts = RequestAllParts<ConfigurationTold>(new GetConfiguration(AtLeast: 0, TimeSpan.FromSeconds(30)));
        var parsed = ClusterFileReader.Read([.. parts.SelectMany(each => each.Part.Bytes.ToArray())], fileName: "");
        return parsed.Value?.Cluster
            ?? throw new CsException(CsError.NotSupported, "this library cannot read the node's cluster file");
    }

    protected static T GetAnswer<T>(ClientTold response) where T : ClientAnswer =>
        Connection.EnsureAccepted(response)?.Answer as T ?? throw new NodeUnavailableException("an answer was lost");

    /// <summary>Sends a request whose answer comes in several parts, and waits for all of them.</summary>
    private List<T> RequestAllParts<T>(ClientRequest request) where T : ClientAnswer
    {
        List<ClientTold> parts = [];
        BeginCall(request, parts.Add);
        WaitUntil(() => parts is [.., { IsLast: true }]);
        return parts.ConvertAll(GetAnswer<T>);
    }
}
