using System.Collections.Concurrent;
using Ocf.Groups;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// Implements a <c>cpg_handle_t</c>. Normally the client's own threads send and receive. While they do not, a
/// background thread does it for them. Otherwise accepted messages would wait for the next dispatch, and the node would
/// evict a member that is merely busy.
/// </summary>
/// <remarks>
/// CPG is Corosync's API for process groups, and a "ring" is its word for a view. A message is "accepted" once
/// <see cref="Send"/> has put it into the member's outbox, where it stays until the node has ordered it. The member is
/// "backlogged" while too many received messages wait for the client to dispatch them.
/// </remarks>
internal sealed class CpgHandle : CorosyncHandle
{
    // The shortest and the longest pause of the background thread.
    private const int MinPauseMilliseconds = 2, MaxPauseMilliseconds = 100;

    // The handle in each joined group. A CPG address identifies a process, so a process can be in a group only once.
    private static readonly ConcurrentDictionary<string, CpgHandle> HandlesByGroup = [];

    private readonly CpgCallbacks _callbacks;

    // Ends the pause of the background thread, when there is something to send.
    private readonly ManualResetEventSlim _wakePump = new(initialState: false, spinCount: 0);

    // The latest membership in a group, even if it is over. Null until the first join.
    private CpgMember? _member;

    public CpgHandle(CpgModel model)
    {
        _callbacks = new CpgCallbacks(this, model);
        Rings = new CpgRings(this, _callbacks);
    }

    public CpgRings Rings { get; }

    public CpgBuffers Buffers { get; } = new();

    /// <summary>Whether <see cref="Send"/> must refuse messages for now (flow control).</summary>
    public bool IsCongested => _member is { IsBacklogged: true } or { Outbox.IsFull: true };

    protected override bool IsCallbackImminent => _member is { Outbox.IsDeliveryExpected: true };

    /// <summary>The membership in a group, or null if there is none, or it or the handle has ended.</summary>
    private CpgMember? ActiveMember =>
        _member is { IsOver: false } member && !Ended.IsCancellationRequested ? member : null;

    /// <summary>
    /// Sends the accepted messages of all handles before the process exits. Errors are ignored, because nobody is left
    /// to report them to.
    /// </summary>
    public static void FlushAll()
    {
        foreach (var handle in HandlesByGroup.Values) Cs.CallVoid(handle.Flush);
    }

    public void Start()
    {
        // This first request fails for a user without the required rights.
        Ask<MembershipTold>(new WatchMembership());
        if (_callbacks.WantsRings) Rings.Watch();
    }

    public void Join(string group)
    {
        CpgMember member;
        lock (Gate)
        {
            ThrowIfFailed();
            lock (HandlesByGroup)
            {
                var isProcessInGroup = HandlesByGroup.GetValueOrDefault(group)?.ActiveMember?.Group == group;
                if (ActiveMember is not null || isProcessInGroup)
                    throw new CsException(CsError.Exist, "the handle is in a group, or the process is in this one");
                UnregisterGroup();
                member = new CpgMember(this, _callbacks, Rings, group);
                _member = member;
                HandlesByGroup[group] = this;
            }
        }

        WaitUntil(() => member.HasJoined || member.IsOver);
        if (!member.HasJoined) throw new CsException(CsError.Access, $"this process may not join '{group}'");
        new Thread(() => PumpInBackground(member)) { IsBackground = true, Name = "libcpg" }.Start();
        // Does nothing unless this process is dlm_controld, which must wait here until the node allows lock recovery.
        DlmDaemon.OnJoined(this, group);
    }

    public void Leave()
    {
        CpgMember member;
        lock (Gate)
        {
            member = RequireMember();
            member.IsLeaving = true;
            member.SendPending();
            _wakePump.Set();
        }

        WaitUntil(() => member.IsOver);
    }

    public unsafe CsError Send(CpgGuarantee guarantee, ReadOnlySpan<IoVector> parts)
    {
        // Only the guarantees from Unordered to Safe are defined.
        if (guarantee is < CpgGuarantee.Unordered or > CpgGuarantee.Safe) return CsError.InvalidParam;
        var length = 0L;
        foreach (var part in parts) length += Arguments.ReadBytes((void*)part.Start, part.Length).Length;
        if (length > SayInGroup.MaxLength) return CsError.TooBig;
        lock (Gate)
        {
            // Answers that have already arrived may free room in the outbox.
            if (_member is { Outbox.IsFull: true, IsBacklogged: false }) Receive();
            var outbox = RequireMember().Outbox;
            if (IsCongested) return CsError.TryAgain;
            var content = GC.AllocateUninitializedArray<byte>((int)length);
            var offset = 0;
            foreach (var part in parts)
            {
                Arguments.ReadBytes((void*)part.Start, part.Length).CopyTo(content.AsSpan(offset));
                offset += (int)part.Length;
            }

            outbox.Add(content, guarantee == CpgGuarantee.Safe);
            ThrowIfFailed();
            if (!_wakePump.IsSet) _wakePump.Set();
            return CsError.Ok;
        }
    }

    /// <summary>
    /// Sends the accepted messages and closes the handle. Throws if they may be lost, but closes the handle anyway.
    /// </summary>
    public override void Dispose()
    {
        try
        {
            Flush();
        }
        finally
        {
            base.Dispose();
            UnregisterGroup();
            Buffers.Dispose();
        }
    }

    private void Flush() => WaitUntil(() => _member is null or { Outbox.IsEmpty: true });

    private void UnregisterGroup()
    {
        // This removes the entry only if it is still this handle's. Another handle may have joined the group since.
        if (_member is not null) HandlesByGroup.TryRemove(new(_member.Group, this));
    }

    private CpgMember RequireMember()
    {
        ThrowIfFailed();
        return ActiveMember is { IsLeaving: false } member
            ? member
            : throw new CsException(CsError.NotExist, "the handle is in no group");
    }

    /// <summary>
    /// The loop of the background thread. It reads from the node only if no other thread has handled an answer since
    /// its last turn. While nothing happens it doubles its pause, and a send wakes it up.
    /// </summary>
    private void PumpInBackground(CpgMember member)
    {
        var seenAnswerCount = member.AnswerCount;
        var pause = MinPauseMilliseconds;
        while (ActiveMember == member)
        {
            bool hasRead, isIdle;
            lock (Gate)
            {
                // If the count has changed, a thread of the client is reading. A backlogged member reads nothing more.
                var shouldRead = member.AnswerCount == seenAnswerCount && !member.IsBacklogged;
                hasRead = shouldRead && Receive();
                member.SendPending();
                // The turn is idle if no thread, including this one, has handled an answer since the last turn.
                isIdle = member.AnswerCount == seenAnswerCount;
                if (isIdle) _wakePump.Reset();
                seenAnswerCount = member.AnswerCount;
            }

            // Data is arriving and nothing waits to be sent, so read on without a pause.
            if (hasRead && member.Outbox.IsEmpty) continue;
            // After an idle turn, wait for the length of the pause. Wait returns true if a send or leave ends it early.
            var hasStayedIdle = isIdle && !_wakePump.Wait(pause);
            if (hasStayedIdle)
            {
                pause = Math.Min(2 * pause, MaxPauseMilliseconds);
            }
            else
            {
                pause = MinPauseMilliseconds;
                Thread.Sleep(pause);
            }
        }
    }
}
