using Google.Protobuf;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Protobuf;

namespace Ocf.Grpc;

/// <summary>A method for each request that <c>ocf.proto</c> declares: a new request needs no line here.</summary>
internal sealed class NodeMethods : IServiceMethodProvider<NodeCalls>
{
    private static readonly Marshaller<Answer> Answers =
        Marshallers.Create<Answer>(answer => answer.ToByteArray(), Answer.Parser.ParseFrom);

    public void OnServiceMethodDiscovery(ServiceMethodProviderContext<NodeCalls> context)
    {
        var service = OcfReflection.Descriptor.Services.Single();
        foreach (var declared in service.Methods)
        {
            var number = (uint)Enum.Parse<Number>(declared.InputType.Name);
            var requests = Marshallers.Create<ClientRequest>(
                _ => throw new NotSupportedException("a gateway sends no request"), bytes => Read(number, bytes));
            var method = new Method<ClientRequest, Answer>(
                MethodType.ServerStreaming, service.FullName, declared.Name, requests, Answers);
            context.AddServerStreamingMethod(method, [], (calls, request, answers, call) =>
                calls.AskAsync(request, answers, call));
        }
    }

    private static ClientRequest Read(uint number, byte[] fields)
    {
        var writer = new WireWriter();
        writer.UInt(number);
        return Composition.Codec.DecodeMessage([.. writer.Written, .. fields]) as ClientRequest
            ?? throw new RpcException(new Status(
                StatusCode.InvalidArgument, "a field exceeds its limit; see docs/reference/protocol.md"));
    }
}
