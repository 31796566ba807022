using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Grpc;

/// <summary>The calls of gRPC, each a request to the node with all its answers.</summary>
internal sealed class NodeCalls
{
    public async Task AskAsync(ClientRequest request, IServerStreamWriter<ClientTold> answers, ServerCallContext call)
    {
        var connection = call.GetHttpContext().Features.GetRequiredFeature<ClientConnection>();
        await foreach (var told in connection.AskAsync(request, call.CancellationToken))
        {
            if (told.Status != ClientStatus.Answered)
                throw new RpcException(new Status(CodeOf(told.Status), told.Why));
            await answers.WriteAsync(told, call.CancellationToken);
        }
    }

    private static StatusCode CodeOf(ClientStatus status) => status switch
    {
        ClientStatus.Forbidden => StatusCode.PermissionDenied,
        ClientStatus.TryAgain => StatusCode.ResourceExhausted,
        ClientStatus.Lost => StatusCode.DataLoss,
        _ => StatusCode.InvalidArgument,
    };
}
