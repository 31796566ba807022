using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Ocf.Client;
using Ocf.Grpc.V1;
using static Ocf.Grpc.ProtoConverter;
using Entry = Ocf.Grpc.V1.Entry;
using Hold = Ocf.Grpc.V1.Hold;
using LockMode = Ocf.Locks.LockMode;

namespace Ocf.Grpc;

/// <summary>
/// Implements the gRPC service of <c>ocf_v1.proto</c> with the .NET client library. The contracts of the methods are
/// documented in that file.
/// </summary>
/// <remarks>
/// Each method runs its body through <c>ServeAsync</c>, which supplies <c>cluster</c>, a client with the caller's
/// rights, and <c>stop</c>, a token that ends the call. A hold is a lock, semaphore permit, lead, ephemeral key or
/// queue message that the caller has for as long as its streaming call stays open.
/// </remarks>
internal sealed class CoordinationService : Coordination.CoordinationBase
{
    private static readonly TimeSpan MaxTimeToLive = TimeSpan.FromDays(365);

    public override Task<PingResponse> Ping(PingRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Ping, async (cluster, stop) =>
        {
            var membership = await cluster.GetMembershipAsync(stop);
            return new PingResponse { Node = membership.Node, HasQuorum = membership.IsQuorate };
        });

    public override Task<Entry> Get(GetRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Read, async (cluster, stop) =>
        {
            var entry = await cluster.State.GetAsync(Required(request.Key, "key"), stop)
                ?? throw Statuses.ToRpcException(StatusCode.NotFound, $"there is no entry '{request.Key}'");
            return ToProtoEntry(entry);
        });

    public override Task List(ListRequest request, IServerStreamWriter<Entry> stream, ServerCallContext context) =>
        ServeAsync(context, CallKind.Read, async (cluster, stop) =>
        {
            foreach (var entry in await cluster.State.ListAsync(request.Prefix, stop))
                await stream.WriteAsync(ToProtoEntry(entry), stop);
        });

    public override Task<ChangeResponse> Change(V1.ChangeRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Change, async (cluster, stop) =>
        {
            TimeSpan? timeToLive =
                request.HasTtlSeconds
                    ? ParseSeconds(request.TtlSeconds, "ttl_seconds", minSeconds: 0.001, MaxTimeToLive)
                    : null;
            var writes = request.Writes.Select(ToStateWrite).ToList();
            var revision = await cluster.State.TryWriteAsync(request.Expected, writes, timeToLive, stop)
                ?? throw Statuses.ToRpcException(
                    StatusCode.FailedPrecondition, "an entry is not as expected; read it again");
            return new ChangeResponse { Revision = revision };
        });

    public override Task<AddResponse> Add(AddRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Change, async (cluster, stop) =>
        {
            var amount = request.HasAmount ? request.Amount : 1;
            return new AddResponse { Sum = await cluster.State.AddAsync(Required(request.Key, "key"), amount, stop) };
        });

    public override Task Watch(WatchRequest request, IServerStreamWriter<Update> stream, ServerCallContext context) =>
        ServeAsync(context, CallKind.Stream, async (cluster, stop) =>
        {
            // A watch starts from the node's local state, so read first to make the node catch up.
            await cluster.State.GetAsync(request.Prefix, stop);
            var updates = cluster.State.WatchAsync(request.Prefix, request.AfterRevision, request.Resynchronize, stop);
            await foreach (var update in updates)
                foreach (var part in ToProtoUpdates(update))
                    await stream.WriteAsync(part, stop);
        });

    public override Task Lock(LockRequest request, IServerStreamWriter<Hold> stream, ServerCallContext context) =>
        ServeHoldAsync(context, stream, async (cluster, stop) =>
        {
            var name = Required(request.Name, "name");
            var mode = request.Shared ? LockMode.ProtectedRead : LockMode.Exclusive;
            var options = new LockOptions { Program = GetCaller(context).Name };
            // Null means to wait without limit.
            var timeout = ParseWait(request.HasWaitSeconds, request.WaitSeconds, allowZero: true);
            var hold = timeout is { } wait
                ? await cluster.Locks.TryAcquireAsync(name, mode, wait, options, stop) ?? throw NotGrantedError(name)
                : await cluster.Locks.AcquireAsync(name, mode, options, stop);
            return new Grant(hold, hold.Token, hold.Lost);
        });

    public override Task AcquirePermit(
        AcquirePermitRequest request, IServerStreamWriter<Hold> stream, ServerCallContext context) =>
        ServeHoldAsync(context, stream, async (cluster, stop) =>
        {
            var semaphore = cluster.Locks.Semaphore(Required(request.Name, "name"), ParseCount(request.Limit, "limit"));
            var timeout = ParseWait(request.HasWaitSeconds, request.WaitSeconds, allowZero: true);
            if (timeout is not { } wait) return ToGrant(await semaphore.AcquireAsync(stop));
            var permit = await semaphore.TryAcquireAsync(wait, stop) ?? throw NotGrantedError(request.Name);
            return ToGrant(permit);
        });

    public override Task Lead(LeadRequest request, IServerStreamWriter<Hold> stream, ServerCallContext context) =>
        ServeHoldAsync(context, stream, async (cluster, stop) =>
        {
            var name = Required(request.Name, "name");
            var wait = ParseWait(request.HasWaitSeconds, request.WaitSeconds, allowZero: false);
            var lead =
                await RunWithTimeoutAsync(wait, deadline => cluster.LeadAsync(name, request.Text, deadline), stop);
            return ToGrant(lead ?? throw NotGrantedError(name));
        });

    public override Task HoldKey(HoldKeyRequest request, IServerStreamWriter<Hold> stream, ServerCallContext context) =>
        ServeHoldAsync(context, stream, async (cluster, stop) =>
        {
            try
            {
                return ToGrant(await cluster.State.HoldAsync(Required(request.Key, "key"), request.Text, stop));
            }
            catch (RequestRefusedException refused)
            {
                // Report the refusal as AlreadyExists only if a read confirms that the key exists.
                if (refused.IsForbidden || await cluster.State.GetAsync(request.Key, stop) is null) throw;
                throw Statuses.ToRpcException(StatusCode.AlreadyExists, refused.Message);
            }
        });

    public override Task<Empty> Release(ReleaseRequest request, ServerCallContext context) =>
        // Holds lists the caller's open holds by id, so that this separate call can end one of them.
        ServeAsync(context, CallKind.Change, (_, stop) => GetCaller(context).Holds.ReleaseAsync(request.Id, stop));

    public override Task<Receipt> Publish(PublishRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Change, async (cluster, stop) =>
        {
            var topic = cluster.Topic(Required(request.Topic, "topic"));
            var newEvent = new NewEvent(request.Text)
            {
                Subject = request.Subject, Priority = ToNodePriority(request.Priority),
                Publisher = GetCaller(context).Name,
            };
            if (request.HasData) newEvent = newEvent with { Bytes = request.Data.Memory };
            return new Receipt { Number = await topic.PublishAsync(newEvent, stop) };
        });

    public override Task Subscribe(
        SubscribeRequest request, IServerStreamWriter<SubscribeResponse> stream, ServerCallContext context) =>
        ServeAsync(context, CallKind.Stream, async (cluster, stop) =>
        {
            var topic = await cluster.Topic(Required(request.Topic, "topic")).OpenAsync(stop);
            // Opening the cursor returns the number of the event after which the subscription starts.
            var beginsAfter = await topic.ExecuteWithRetryAsync(
                Events.TopicAct.Open, request.Cursor, request.HasAfterNumber ? request.AfterNumber : null, stop);
            var subscription =
                await topic.SubscribeAsync(new Subscription { After = beginsAfter, Subjects = request.Subjects }, stop);
            await stream.WriteAsync(new SubscribeResponse { BeginsAfter = beginsAfter }, stop);
            await foreach (var next in subscription.Events.WithCancellation(stop))
                await stream.WriteAsync(new SubscribeResponse { Event = ToProtoEvent(next) }, stop);
        });

    public override Task<Empty> Acknowledge(AcknowledgeRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Change, async (cluster, stop) =>
        {
            var topic = cluster.Topic(Required(request.Topic, "topic"));
            var cursor = Required(request.Cursor, "cursor");
            var number = Required(request.Number, "number");
            await topic.ExecuteWithRetryAsync(Events.TopicAct.Acknowledge, cursor, number, stop);
        });

    public override Task<Receipt> Enqueue(EnqueueRequest request, ServerCallContext context) =>
        EnqueueInOrder(new EnqueueInOrderRequest { Message = request }, context);

    public override Task<Receipt> EnqueueInOrder(EnqueueInOrderRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Change, async (cluster, stop) =>
        {
            var message = request.Message ?? new EnqueueRequest();
            var queue = cluster.Queue(Required(message.Queue, "queue"));
            var priority = ToNodePriority(message.Priority);
            int? attempts = message.HasMaxAttempts ? ParseCount(message.MaxAttempts, "max_attempts") : null;
            var number = await queue.PutAsync(message.Text, ToQueueOrder(request.Order), priority, attempts, stop);
            return new Receipt { Number = number };
        });

    public override Task Take(TakeRequest request, IServerStreamWriter<Job> stream, ServerCallContext context) =>
        // Takes lists the caller's calls that wait for a queue message by id, so that Withdraw can end one of them.
        ServeAsync(context, CallKind.Stream, (cluster, stop) => GetCaller(context).Takes.RunAsync(
            request.Id, async withdrawn =>
            {
                var queue = cluster.Queue(Required(request.Queue, "queue"));
                var wait = ParseWait(request.HasWaitSeconds, request.WaitSeconds, allowZero: false);
                // The withdrawn token is cancelled when the client calls Withdraw with this request's id.
                using var stopOrWithdrawn = CancellationTokenSource.CreateLinkedTokenSource(stop, withdrawn);
                var delivery =
                    await RunWithTimeoutAsync(
                        wait, deadline => JobDelivery.DequeueAsync(queue, withdrawn, deadline), stopOrWithdrawn.Token);
                if (delivery is null)
                    throw Statuses.ToRpcException(
                        StatusCode.FailedPrecondition, $"no message of '{request.Queue}' came in time");
                await delivery.ServeAsync(GetCaller(context).Holds, stream, stopOrWithdrawn.Token);
            }));

    public override Task<Empty> Withdraw(WithdrawRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Change, (_, stop) =>
            GetCaller(context).Takes.WithdrawAsync(Required(request.Id, "id"), stop));

    public override Task<Empty> Finish(FinishRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Change, (_, stop) => GetCaller(context).Holds.FinishAsync(request.Id, stop));

    public override Task ListMessages(
        ListMessagesRequest request, IServerStreamWriter<QueueMessage> stream, ServerCallContext context) =>
        ServeAsync(context, CallKind.Read, async (cluster, stop) =>
        {
            foreach (var item in await cluster.Queue(Required(request.Queue, "queue")).ListAsync(stop))
                await stream.WriteAsync(ToProtoMessage(item), stop);
        });

    public override Task<Empty> RemoveMessage(MessageRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Change, async (cluster, stop) =>
        {
            var queue = cluster.Queue(Required(request.Queue, "queue"));
            if (!await queue.RemoveAsync(Required(request.Number, "number"), stop))
                throw Statuses.ToRpcException(
                    StatusCode.NotFound, $"'{request.Queue}' has no message {request.Number}");
        });

    public override Task<Empty> RetryMessage(MessageRequest request, ServerCallContext context) =>
        ServeAsync(context, CallKind.Change, async (cluster, stop) =>
        {
            var queue = cluster.Queue(Required(request.Queue, "queue"));
            if (!await queue.RetryAsync(Required(request.Number, "number"), stop))
                throw Statuses.ToRpcException(
                    StatusCode.NotFound, $"'{request.Queue}' has no failed message {request.Number}");
        });

    private static Caller GetCaller(ServerCallContext context) =>
        context.GetHttpContext().Features.GetRequiredFeature<Caller>();

    private static Task<T> ServeAsync<T>(
        ServerCallContext context, CallKind kind, Func<Cluster, CancellationToken, Task<T>> serve)
    {
        var caller = GetCaller(context);
        return caller.ServeAsync(kind, stop => serve(caller.Cluster, stop), context.CancellationToken);
    }

    private static Task<Empty> ServeAsync(
        ServerCallContext context, CallKind kind, Func<Cluster, CancellationToken, Task> serve) =>
        ServeAsync<Empty>(context, kind, async (cluster, stop) =>
        {
            await serve(cluster, stop);
            return new Empty();
        });

    /// <summary>
    /// Serves a call that acquires something, such as a lock: acquires it, sends the hold to the client, and keeps the
    /// call open until the hold is released or lost.
    /// </summary>
    private static Task<Empty> ServeHoldAsync(
        ServerCallContext context, IServerStreamWriter<Hold> stream,
        Func<Cluster, CancellationToken, Task<Grant>> acquire) =>
        ServeAsync(context, CallKind.Hold, async (cluster, stop) =>
        {
            var holds = GetCaller(context).Holds;
            var grant = await acquire(cluster, stop);
            await holds.HoldUntilReleasedAsync(grant, hold => stream.WriteAsync(hold, stop), stop);
        });

    /// <summary>Runs an operation with a timeout. Returns null if the timeout expires.</summary>
    private static async Task<T?> RunWithTimeoutAsync<T>(
        TimeSpan? wait, Func<CancellationToken, Task<T>> operation, CancellationToken stop) where T : class
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
        deadline.CancelAfter(wait ?? Timeout.InfiniteTimeSpan);
        try
        {
            return await operation(deadline.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return null;
        }
    }

    private static Grant ToGrant(IHold hold) => new(hold, hold.Token, hold.Lost);

    private static RpcException NotGrantedError(string name) => Statuses.ToRpcException(
        StatusCode.FailedPrecondition, $"'{name}' was not granted in time: others have it, or the cluster recovers");
}
