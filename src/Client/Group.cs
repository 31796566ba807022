using System.Buffers;
using System.Runtime.CompilerServices;
using System.Text;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// A client's membership of a process group (paper 4.3.1 and 4.3.3). All members receive the same events in the same
/// order. Members that stay together to the end of a cluster view receive exactly the same messages of that view.
/// </summary>
/// <remarks>
/// A background loop reads the node's answers, and turns them into events. Each event goes to the options' handler if
/// there is one, and otherwise into an inbox, from which <see cref="ReadAsync"/> yields it. A group may have a shared
/// state: when a client joins, one of the existing members is asked to send it (state transfer). This class answers
/// such requests itself.
/// </remarks>
public sealed class Group : IGroup
{
    private readonly GroupMembership _membership;
    private readonly string _name;
    private readonly GroupSender _sender;
    private readonly GroupReader _reader;

    // Limits the wait for the group's state after the join. Null if this client keeps no state.
    private readonly StateTransferMonitor? _stateTransferMonitor;
    private readonly GroupInbox _inbox;
    private readonly bool _isSendOnly;
    private readonly CancellationTokenSource _disposal = new();

    // The application's callback that returns its current state for a new member. Null if it keeps no state.
    private readonly Func<ReadOnlyMemory<byte>>? _getState;
    private readonly Action<Group, GroupEvent>? _handler;
    private readonly Task _receiveLoop;

    // Why the join was refused, the client was expelled, or its state did not arrive. Setting it ends the receive loop.
    private volatile RequestRefusedException? _refusal;
    private bool _isDisposed;

    // The options are null for a client that only listens, and is not a member.
    private Group(GroupMembership membership, string name, GroupOptions? options, TimeSpan timeout)
    {
        _membership = membership;
        _name = name;
        _getState = options?.State;
        _handler = options?.Handler;
        _reader = new GroupReader(name, options?.SkipsOwnMessages ?? false, isMember: options is not null);
        _inbox = new GroupInbox(timeout);
        _isSendOnly = options is { IsSendOnly: true };
        _sender = new GroupSender(membership, name, _inbox.Wake);
        _stateTransferMonitor =
            options?.State is null ? null : new StateTransferMonitor(_reader, options, AbandonStateTransfer);
        if (_handler is null)
        {
            _receiveLoop = RunReceiveLoopAsync();
            return;
        }

        // A handler gets a dedicated thread. Start it last, because the handler may leave the group at once.
        var creationOptions =
            ClientEnvironment.IsSimulated ? TaskCreationOptions.None : TaskCreationOptions.LongRunning;
        var receiveTask = new Task<Task>(RunReceiveLoopAsync, creationOptions);
        _receiveLoop = receiveTask.Unwrap();
        receiveTask.Start(TaskScheduler.Default);
    }

    /// <summary>This client as the others see it; null before its first event, and if it only listens.</summary>
    public GroupMember? Own => _reader.OwnMember;

    /// <summary>
    /// Whether the group has quorum, as the node last reported. False before the first report, and if the group has no
    /// quorum rule.
    /// </summary>
    public bool HasQuorum => _reader.HasQuorum && !_receiveLoop.IsCompleted;

    /// <summary>
    /// Sends a text to the group. When the task completes, the message has its position in the total order.
    /// </summary>
    /// <exception cref="NodeUnavailableException">The node has ended, and the membership with it.</exception>
    public Task SendAsync(string text, GroupSend how = GroupSend.Agreed) =>
        SendAsync(Encoding.UTF8.GetBytes(text), how);

    /// <summary>
    /// Sends a message to the group. When the task completes, the members that stay with this node will receive it, and
    /// a safe message sent with quorum has reached all nodes of that quorum. Messages keep their order even if the
    /// caller does not await each one, and are then batched. The content is not copied, so it must not be modified
    /// until the task completes.
    /// </summary>
    /// <exception cref="NodeUnavailableException">The node has ended, and the membership with it.</exception>
    /// <exception cref="RequestRefusedException">
    /// Nothing was sent: the node is too busy, the group has no quorum, or its members have changed.
    /// </exception>
    /// <exception cref="OutcomeUnknownException">
    /// The message required quorum, and the members changed while it was in flight.
    /// </exception>
    public Task SendAsync(ReadOnlyMemory<byte> content, GroupSend how = GroupSend.Agreed) =>
        SendMessageAsync(new ReadOnlySequence<byte>(content), how);

    /// <summary>
    /// Sends a message of at most 32 KiB, unless one with this key was already sent in the group. In that case the task
    /// has the result that the first attempt had, or would have had. A message that was refused is tried again.
    /// </summary>
    /// <exception cref="OutcomeUnknownException">
    /// As for other sends. Also thrown if the key belongs to another node or incarnation, in which case nothing was
    /// sent now, or if a retry with the same key has taken over the wait.
    /// </exception>
    public Task SendAsync(ReadOnlyMemory<byte> content, MessageKey key, GroupSend how = GroupSend.Agreed)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(content.Length, GroupItem.MaxContent);
        var validKey = key.Validate();
        return _sender.SendAsync(
            new(content), GroupItemKind.Said, guarantee: GroupService.GetEffectiveFlags(how), key: validKey);
    }

    /// <summary>Sends several buffers as one message. They must not be modified until the task completes.</summary>
    public Task SendAsync(IReadOnlyList<ReadOnlyMemory<byte>> buffers, GroupSend how = GroupSend.Agreed) =>
        SendMessageAsync(BufferChain.ToSequence(buffers), how);

    /// <summary>
    /// Sends a message. A cancellation ends the wait, and the message may still be delivered, whole and in its order.
    /// So the content is copied if the token can be cancelled.
    /// </summary>
    [OverloadResolutionPriority(-1)]
    public Task SendAsync(ReadOnlyMemory<byte> content, GroupSend how, CancellationToken cancellation) =>
        GetCancelledTaskOrNull(cancellation)
            ?? SendAsync(CopyIfCancellable(content, cancellation), how).WaitAsync(cancellation);

    /// <inheritdoc cref="SendAsync(ReadOnlyMemory{byte}, GroupSend, CancellationToken)"/>
    [OverloadResolutionPriority(-1)]
    public Task SendAsync(ReadOnlyMemory<byte> content, CancellationToken cancellation) =>
        SendAsync(content, GroupSend.Agreed, cancellation);

    /// <inheritdoc cref="SendAsync(ReadOnlyMemory{byte}, GroupSend, CancellationToken)"/>
    public Task SendAsync(string text, GroupSend how, CancellationToken cancellation) =>
        GetCancelledTaskOrNull(cancellation) ?? SendAsync(text, how).WaitAsync(cancellation);

    /// <inheritdoc cref="SendAsync(ReadOnlyMemory{byte}, GroupSend, CancellationToken)"/>
    [OverloadResolutionPriority(-1)]
    public Task SendAsync(string text, CancellationToken cancellation) =>
        SendAsync(text, GroupSend.Agreed, cancellation);

    /// <inheritdoc cref="SendAsync(ReadOnlyMemory{byte}, GroupSend, CancellationToken)"/>
    public Task SendAsync(
        ReadOnlyMemory<byte> content, MessageKey key, GroupSend how, CancellationToken cancellation) =>
        GetCancelledTaskOrNull(cancellation)
            ?? SendAsync(CopyIfCancellable(content, cancellation), key, how).WaitAsync(cancellation);

    /// <inheritdoc cref="SendAsync(ReadOnlyMemory{byte}, GroupSend, CancellationToken)"/>
    public Task SendAsync(IReadOnlyList<ReadOnlyMemory<byte>> buffers, GroupSend how, CancellationToken cancellation) =>
        GetCancelledTaskOrNull(cancellation)
            ?? SendAsync(BufferChain.ToSequence(buffers).ToArray(), how).WaitAsync(cancellation);

    /// <summary>Answers a message with at most 32 KiB. Its sender alone gets a <see cref="GroupReply"/>.</summary>
    public Task ReplyAsync(GroupMessage message, ReadOnlyMemory<byte> content)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(content.Length, GroupItem.MaxContent);
        return _sender.SendAsync(new(content), GroupItemKind.Replied, message.Call, inReplyTo: message.Number);
    }

    /// <summary>Replies to a message. Cancellation ends only the wait.</summary>
    public Task ReplyAsync(GroupMessage message, ReadOnlyMemory<byte> content, CancellationToken cancellation) =>
        GetCancelledTaskOrNull(cancellation)
            ?? ReplyAsync(message, CopyIfCancellable(content, cancellation)).WaitAsync(cancellation);

    /// <summary>Changes the text that the other members see for this one, to at most 128 bytes.</summary>
    public Task SetTextAsync(string text)
    {
        TextLimit.Check(text, GroupItem.MaxName, "the text of a member");
        return _sender.SendAsync(new(Encoding.UTF8.GetBytes(text)), GroupItemKind.Changed);
    }

    /// <summary>Changes this member's text. Cancellation ends only the wait.</summary>
    public Task SetTextAsync(string text, CancellationToken cancellation) =>
        GetCancelledTaskOrNull(cancellation) ?? SetTextAsync(text).WaitAsync(cancellation);

    /// <summary>Expels another member. It can join again.</summary>
    public Task ExpelAsync(GroupMember member) => SendMemberActionAsync(member, GroupItemKind.Expelled);

    /// <summary>Expels another member. Cancellation ends only the wait.</summary>
    public Task ExpelAsync(GroupMember member, CancellationToken cancellation) =>
        GetCancelledTaskOrNull(cancellation) ?? ExpelAsync(member).WaitAsync(cancellation);

    /// <summary>Admits a client that has asked to join.</summary>
    public Task AdmitAsync(GroupMember program) => SendMemberActionAsync(program, GroupItemKind.Allowed);

    /// <summary>Admits a client that has asked to join. Cancellation ends only the wait.</summary>
    public Task AdmitAsync(GroupMember program, CancellationToken cancellation) =>
        GetCancelledTaskOrNull(cancellation) ?? AdmitAsync(program).WaitAsync(cancellation);

    /// <summary>Refuses a client that has asked to join.</summary>
    public Task RefuseAsync(GroupMember program) => SendMemberActionAsync(program, GroupItemKind.Refused);

    /// <summary>Refuses a client that has asked to join. Cancellation ends only the wait.</summary>
    public Task RefuseAsync(GroupMember program, CancellationToken cancellation) =>
        GetCancelledTaskOrNull(cancellation) ?? RefuseAsync(program).WaitAsync(cancellation);

    /// <summary>Reads the group's events in order.</summary>
    /// <exception cref="NodeUnavailableException">
    /// The node has ended, or this client did not read for so long that something was lost.
    /// </exception>
    /// <exception cref="RequestRefusedException">
    /// The client cannot join, did not receive the group's state, or was expelled.
    /// </exception>
    public async IAsyncEnumerable<GroupEvent> ReadAsync(
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        _inbox.BeginReading();
        try
        {
            while (await _inbox.WaitForEventAsync(cancellation).ConfigureAwait(false))
                while (_inbox.Dequeue() is { } groupEvent)
                    if (!TryAnswerStateRequest(groupEvent))
                        yield return groupEvent;
        }
        finally
        {
            _inbox.EndReading();
        }

        // The inbox has ended. Report why.
        if (_refusal is { } refusal) throw refusal;
        if (_disposal.IsCancellationRequested) yield break;
        // The inbox has overflowed and dropped events, so this client cannot stay a member.
        if (_inbox.IsDiscarding) await _membership.LeaveAsync(hasFailed: true).ConfigureAwait(false);
        throw new NodeUnavailableException(
            $"{_membership.ErrorPrefix}the place in '{_name}' is lost: the node has ended, or this client did not "
            + $"read in time");
    }

    /// <summary>Leaves the group.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, true)) return;
        await _disposal.CancelAsync().ConfigureAwait(false);
        _sender.End();
        await _membership.LeaveAsync(hasFailed: false).ConfigureAwait(false);
        await _receiveLoop.ConfigureAwait(false);
        _disposal.Dispose();
    }

    internal static async Task<Group> OpenAsync(
        INodeLink link, GroupConnectionPool connections, string name, GroupOptions? options,
        CancellationToken cancellation)
    {
        GroupNames.Validate(name);
        if (options?.Admission is not null)
            throw new ArgumentException("only a voting group has an Admission; here use AsksMembers", nameof(options));
        if (options is { IsSendOnly: true } && (options.State is not null || options.Handler is not null))
            throw new ArgumentException("a member with a State or Handler cannot be IsSendOnly", nameof(options));
        TextLimit.Check(options?.Text, GroupItem.MaxName, "the text of a member");
        var quorumSets = options?.EncodeQuorumSets() ?? "";
        // A client that only listens has no options, and accepts all rules.
        var rules = options is null
            ? default
            : new GroupRules(
                options.IsClosed, options.AsksMembers, (GroupQuorumRule)options.Quorum,
                NeedsCluster: options.NeedsClusterQuorum, IsPrimaryOnly: options.IsPrimaryOnly);
        var keepsState = options?.State is not null;
        var voters = string.Join(',', options?.Voters ?? []);
        var isMember = options is not null;
        var join = new JoinGroup(name, options?.Text ?? "", isMember, rules, keepsState, voters, quorumSets)
        {
            WantsViews = options is { WantsViews: true },
        };
        var hasHandler = options?.Handler is not null;
        var membership = await connections.JoinAsync(join, hasHandler, cancellation).ConfigureAwait(false);
        return new Group(membership, name, options, link.Options.RequestTimeout);
    }

    /// <summary>Returns a cancelled task if the token is already cancelled, and otherwise null.</summary>
    private static Task? GetCancelledTaskOrNull(CancellationToken cancellation) =>
        cancellation.IsCancellationRequested ? Task.FromCanceled(cancellation) : null;

    /// <summary>Copies the content if the caller may cancel its wait and then reuse the buffer.</summary>
    private static ReadOnlyMemory<byte> CopyIfCancellable(
        ReadOnlyMemory<byte> content, CancellationToken cancellation) =>
        cancellation.CanBeCanceled ? content.ToArray() : content;

    private Task SendMessageAsync(ReadOnlySequence<byte> content, GroupSend how)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(content.Length, SayInGroup.MaxLength);
        return _sender.SendAsync(content, GroupItemKind.Said, guarantee: GroupService.GetEffectiveFlags(how));
    }

    private Task SendMemberActionAsync(GroupMember member, GroupItemKind kind) =>
        _sender.SendAsync(ReadOnlySequence<byte>.Empty, kind, member.Call);

    /// <summary>
    /// Answers a request for the group's state. Returns false for any other event, which goes to the application.
    /// </summary>
    private bool TryAnswerStateRequest(GroupEvent groupEvent)
    {
        if (groupEvent is not StateRequested request) return false;
        // Send in the background: the state goes in parts, which are confirmed while the client keeps reading.
        if (_getState is not null) _ = SendStateAsync(request, _getState());
        return true;
    }

    private void InvokeHandler(Action<Group, GroupEvent> handler, GroupEvent groupEvent)
    {
        try
        {
            if (!TryAnswerStateRequest(groupEvent)) handler(this, groupEvent);
        }
        catch (Exception fault)
        {
            // Pass the handler's exception to ReadAsync, and break the connection, so that the other members see this
            // client as dead. The cancellation exception ends the receive loop.
            _inbox.Complete(fault);
            _membership.Break();
            throw new OperationCanceledException();
        }
    }

    private async Task SendStateAsync(StateRequested request, ReadOnlyMemory<byte> state)
    {
        try
        {
            // By is the joining client, and Request is the number that the answer must carry.
            await _sender.SendAsync(new(state), GroupItemKind.StateGiven, request.By, inReplyTo: request.Request)
                .ConfigureAwait(false);
        }
        catch (Exception exception) when (exception is NodeUnavailableException or RequestRefusedException)
        {
            // This client is no longer a member, so the joining client asks the next one.
        }
    }

    /// <summary>Processes the node's answers until the membership ends.</summary>
    private async Task RunReceiveLoopAsync()
    {
        try
        {
            while (_refusal is null
                && await _membership.ReadAsync(_disposal.Token).ConfigureAwait(false) is { } response)
            {
                // Batch what the handler sends, until the answers that have already arrived are processed.
                if (_handler is not null) _sender.BeginBatch();
                // SaidInGroup is the result of a request. Its call number says of which one.
                if (response.Answer is SaidInGroup { Outcome: var outcome })
                {
                    // An outcome for the join call itself means that this client was refused or expelled.
                    if (response.Call == _membership.Call) _refusal = CreateRefusal(outcome);
                    else _sender.OnSendResult(response.Call, outcome);
                }

                // Each step of a state transfer restarts the timeout: EnforceLimits below starts a new timer.
                if (response.Answer is GroupStateTold) _stateTransferMonitor?.StopTimer();
                foreach (var groupEvent in _reader.Read(response.Answer))
                {
                    if (_handler is not null) InvokeHandler(_handler, groupEvent);
                    else if (!_isSendOnly) _inbox.Add(groupEvent);
                }

                if (_inbox.IsFull) await WaitForInboxRoomAsync().ConfigureAwait(false);
                _stateTransferMonitor?.EnforceLimits();
                // Write the handler's batch as soon as no further answer is buffered.
                if (_handler is not null && !_membership.HasAnswer) _sender.Flush();
            }
        }
        catch (Exception exception) when (exception is OperationCanceledException or ObjectDisposedException)
        {
            // The client is leaving the group.
        }
        catch (RequestRefusedException refused)
        {
            _refusal = refused;
        }

        _stateTransferMonitor?.Dispose();
        _reader.DropBacklog();
        _sender.End();
        _inbox.Complete();
    }

    /// <summary>Waits until the full inbox has room again, or has overflowed and dropped its events.</summary>
    private async ValueTask WaitForInboxRoomAsync()
    {
        await _inbox.WaitForRoomAsync(_sender, _disposal.Token).ConfigureAwait(false);
        // Leave, because new members would ask this one for a state that is now incomplete.
        if (_inbox.IsDiscarding && _getState is not null) _ = _membership.LeaveAsync(hasFailed: true);
    }

    /// <summary>
    /// Gives up waiting for the group's state. Leaving also ends a read that is waiting for the node.
    /// </summary>
    private void AbandonStateTransfer(string why)
    {
        _refusal ??= new RequestRefusedException($"'{_name}': {why}") { Reason = RefusalReason.TryAgain };
        _ = _membership.LeaveAsync(hasFailed: false);
    }

    private RequestRefusedException CreateRefusal(GroupOutcome outcome) => new($"'{_name}': {DescribeRefusal(outcome)}")
    {
        Reason = GroupSender.ToRefusalReason(outcome),
    };

    private static string DescribeRefusal(GroupOutcome outcome) => outcome switch
    {
        GroupOutcome.OtherRules => "the group has other rules than this client wants",
        GroupOutcome.Refused => "a member has refused this client",
        GroupOutcome.Expelled => "another member has expelled this client",
        GroupOutcome.Full => "the cluster has no room for another group with dynamic voting",
        _ => "a voter, or a name in a quorum set, is no node of the cluster",
    };
}
