using Grpc.Core;
using Ocf.Client;
using Ocf.Hosting;

namespace Ocf.Grpc;

/// <summary>The status with which a call fails.</summary>
internal static class Statuses
{
    /// <summary>A status travels in a header, and a client drops one that quotes too long a field.</summary>
    private const int MaxDetail = 600;

    public static RpcException Of(StatusCode code, string why) =>
        new(new Status(code, string.Concat(why.EnumerateRunes().Take(MaxDetail))));

    /// <summary>A library reports a broken connection with the same code, after which a change is in doubt.</summary>
    public static RpcException Unchanged(string why) =>
        new(new Status(StatusCode.Unavailable, why), new Metadata { { "ocf-unchanged", "true" } });

    /// <summary>Null for what is no fault of the client's library.</summary>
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

    public static void ThrowIfRefused(ClientTold told)
    {
        if (told.Status != ClientStatus.Answered) throw Of(CodeOf(told.Status), told.Why);
    }

    private static StatusCode CodeOf(ClientStatus status) => status switch
    {
        ClientStatus.Forbidden => StatusCode.PermissionDenied,
        ClientStatus.TryAgain => StatusCode.ResourceExhausted,
        ClientStatus.Lost => StatusCode.DataLoss,
        _ => StatusCode.InvalidArgument,
    };
}
