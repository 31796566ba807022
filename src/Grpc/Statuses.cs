using Grpc.Core;
using Ocf.Client;
using Ocf.Hosting;

namespace Ocf.Grpc;

/// <summary>Maps exceptions and the node's refusals to gRPC statuses.</summary>
internal static class Statuses
{
    /// <summary>
    /// The maximum length of a status message. The message travels in an HTTP header and may quote a field of the
    /// request, and a client drops a status that is too long.
    /// </summary>
    private const int MaxMessageLength = 600;

    public static RpcException ToRpcException(StatusCode code, string message) =>
        new(new Status(code, string.Concat(message.EnumerateRunes().Take(MaxMessageLength))));

    /// <summary>
    /// Returns <c>Unavailable</c> with a trailer which says that nothing was changed. The trailer is needed because
    /// gRPC libraries report a broken connection with the same code, and then a change may or may not have been made.
    /// </summary>
    public static RpcException UnavailableWithoutChange(string message) =>
        new(new Status(StatusCode.Unavailable, message), new Metadata { { "ocf-unchanged", "true" } });

    /// <summary>
    /// Maps an exception of the .NET client library to a status. Returns null for any other exception.
    /// </summary>
    public static RpcException? ToRpcException(Exception fault) => fault switch
    {
        RequestRefusedException { IsForbidden: true } => ToRpcException(StatusCode.PermissionDenied, fault.Message),
        RequestRefusedException or ArgumentException => ToRpcException(StatusCode.InvalidArgument, fault.Message),
        NodeUnavailableException => UnavailableWithoutChange(fault.Message),
        OutcomeUnknownException => ToRpcException(StatusCode.DeadlineExceeded, fault.Message),
        RevisionCompactedException => ToRpcException(StatusCode.OutOfRange, fault.Message),
        TooManyLocksException => ToRpcException(StatusCode.ResourceExhausted, fault.Message),
        _ => null,
    };

    public static void ThrowIfRefused(ClientTold response)
    {
        if (response.Status != ClientStatus.Answered) throw ToRpcException(ToStatusCode(response.Status), response.Why);
    }

    private static StatusCode ToStatusCode(ClientStatus status) => status switch
    {
        ClientStatus.Forbidden => StatusCode.PermissionDenied,
        ClientStatus.TryAgain => StatusCode.ResourceExhausted,
        ClientStatus.Lost => StatusCode.DataLoss,
        _ => StatusCode.InvalidArgument,
    };
}
