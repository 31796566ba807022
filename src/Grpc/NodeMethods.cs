using Google.Protobuf;
using Google.Protobuf.Reflection;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Grpc;

/// <summary>
/// Registers a gRPC method for each request that <c>ocf.proto</c> declares, so that a new request needs no code here.
/// </summary>
internal sealed class NodeMethods : IServiceMethodProvider<NodeCalls>
{
    private static readonly Marshaller<ClientTold> AnswerMarshaller =
        Marshallers.Create<ClientTold>(
            EncodeAnswer, _ => throw new NotSupportedException("a gateway receives no answer"));

    public void OnServiceMethodDiscovery(ServiceMethodProviderContext<NodeCalls> context)
    {
        // The enum Number of ocf.proto lists the tag of each message type, under the type's name with a prefix. The
        // keys ignore case and underscores, so that they can be looked up by that name.
        var tagsByName = Descriptors.Node.File.FindTypeByName<EnumDescriptor>("Number").Values.ToDictionary(
            value => value.Name.Replace("_", ""), value => (uint)value.Number, StringComparer.OrdinalIgnoreCase);
        foreach (var methodDescriptor in Descriptors.Node.Methods)
        {
            var tag = tagsByName[$"Number{methodDescriptor.InputType.Name}"];
            var requestMarshaller = Marshallers.Create<ClientRequest>(
                _ => throw new NotSupportedException("a gateway sends no request"), bytes => DecodeRequest(tag, bytes));
            var method = new Method<ClientRequest, ClientTold>(
                MethodType.ServerStreaming, Descriptors.Node.FullName, methodDescriptor.Name, requestMarshaller,
                AnswerMarshaller);
            context.AddServerStreamingMethod(method, [], (calls, request, answers, call) =>
                calls.AskAsync(request, answers, call));
        }
    }

    /// <summary>Encodes the message <c>Answer</c>, in which each answer type's tag is its field number.</summary>
    private static byte[] EncodeAnswer(ClientTold response)
    {
        const int callField = 1, standingField = 2;
        using var bytes = new MemoryStream();
        using var output = new CodedOutputStream(bytes, bufferSize: 256);
        output.WriteTag(callField, WireFormat.WireType.Varint);
        output.WriteUInt64(response.Call);
        WriteField(standingField, response.Standing.Encode);
        if (response.Answer is { } answer) WriteField(answer.Tag, answer.Encode);
        output.Flush();
        return bytes.ToArray();

        void WriteField(int field, Action<WireWriter> encode)
        {
            var writer = new WireWriter();
            encode(writer);
            output.WriteTag(field, WireFormat.WireType.LengthDelimited);
            output.WriteBytes(ByteString.CopyFrom(writer.Written));
        }
    }

    /// <summary>Decodes a request. The node's codec expects the type's tag before the fields, so prepend it.</summary>
    private static ClientRequest DecodeRequest(uint tag, byte[] fields)
    {
        var writer = new WireWriter();
        writer.UInt(tag);
        return Composition.Codec.DecodeMessage([.. writer.Written, .. fields]) as ClientRequest
            ?? throw new RpcException(new Status(
                StatusCode.InvalidArgument, "a field exceeds its limit; see docs/reference/protocol.md"));
    }
}
