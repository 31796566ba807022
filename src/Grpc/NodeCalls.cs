using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Grpc;

/// <summary>
/// Serves the calls of <c>ocf.proto</c>: forwards each request to the node, and streams back all its answers.
/// </summary>
internal sealed class NodeCalls
{
    public async Task AskAsync(ClientRequest request, IServerStreamWriter<ClientTold> answers, ServerCallContext call)
    {
        var features = call.GetHttpContext().Features;
        if (request is ReadState read)
            await features.GetRequiredFeature<ReadBarrier>().PrepareAsync(read, call.CancellationToken);
        var connection = features.GetRequiredFeature<ClientConnection>();
        await foreach (var response in connection.ForwardRequestAsync(request, call.CancellationToken))
        {
            Statuses.ThrowIfRefused(response);
            await answers.WriteAsync(response, call.CancellationToken);
        }
    }
}
