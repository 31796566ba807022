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
    private const int MaxDetail = 600;

    public static RpcException Of(StatusCode code, string why) =>
        new(new Status(code, string.Concat(why.EnumerateRunes().Take(MaxDetail))));

    /// <summary>
    /// Returns <c>Unavailable</c> with a trailer which says that nothing was changed. The trailer is needed because
    /// gRPC libraries report a broken connection with the same code, and then a change may or may not have been made.
    /// </summary>
    public static RpcException Unchanged(string why) =>
        new(new Status(StatusCode.Unavailable, why), new Metadata { { "ocf-unchanged", "true" } });

    /// <summary>
    /// Maps an exception of the .NET client library to a status. Returns null for any other exception.
    /// </summary>
    public static RpcException? Of(Exception fault) => fault switch
    {
        RequestRefusedException { IsForbidden: true } => Of(StatusCode.PermissionDenied, fault.Message),
        RequestRefusedException or ArgumentException => Of(StatusCode.InvalidArgument, fault.Message),
        NodeUnavailableException => Unchanged(fault.Message),
        OutcomeUnknownException => Of(StatusCode.DeadlineExceeded, fault.Message),
        RevisionCompactedException => Of(StatusCode.OutOfRange, fault.Message),
        TooManyLocksException => Of(StatusCode.ResourceExhausted, fault.Message),
        _ => null,
    };

    public static void ThrowIfRefused(ClientTold response)
    {
        if (response.Status != ClientStatus.Answered) throw Of(CodeOf(response.Status), response.Why);
    }

    private static StatusCode CodeOf(ClientStatus status) => status switch
    {
        ClientStatus.Forbidden => StatusCode.PermissionDenied,
        ClientStatus.TryAgain => StatusCode.ResourceExhausted,
        ClientStatus.Lost => StatusCode.DataLoss,
        _ => StatusCode.InvalidArgument,
    };
}
