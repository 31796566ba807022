using System.Runtime.CompilerServices;

namespace Ocf.Client;

/// <inheritdoc cref="Group"/>
public interface IGroup : IAsyncDisposable
{
    /// <inheritdoc cref="Group.Own"/>
    GroupMember? Own { get; }

    /// <inheritdoc cref="Group.HasQuorum"/>
    bool HasQuorum { get; }

    /// <inheritdoc cref="Group.SendAsync(string, GroupSend)"/>
    Task SendAsync(string text, GroupSend how = GroupSend.Agreed);

    /// <inheritdoc cref="Group.SendAsync(ReadOnlyMemory{byte}, GroupSend)"/>
    Task SendAsync(ReadOnlyMemory<byte> content, GroupSend how = GroupSend.Agreed);

    /// <inheritdoc cref="Group.SendAsync(ReadOnlyMemory{byte}, MessageKey, GroupSend)"/>
    Task SendAsync(ReadOnlyMemory<byte> content, MessageKey key, GroupSend how = GroupSend.Agreed);

    /// <inheritdoc cref="Group.SendAsync(IReadOnlyList{ReadOnlyMemory{byte}}, GroupSend)"/>
    Task SendAsync(IReadOnlyList<ReadOnlyMemory<byte>> buffers, GroupSend how = GroupSend.Agreed);

    /// <inheritdoc cref="Group.SendAsync(ReadOnlyMemory{byte}, GroupSend, CancellationToken)"/>
    [OverloadResolutionPriority(-1)]
    Task SendAsync(ReadOnlyMemory<byte> content, GroupSend how, CancellationToken cancellation);

    /// <inheritdoc cref="Group.SendAsync(ReadOnlyMemory{byte}, CancellationToken)"/>
    [OverloadResolutionPriority(-1)]
    Task SendAsync(ReadOnlyMemory<byte> content, CancellationToken cancellation);

    /// <inheritdoc cref="Group.SendAsync(string, GroupSend, CancellationToken)"/>
    Task SendAsync(string text, GroupSend how, CancellationToken cancellation);

    /// <inheritdoc cref="Group.SendAsync(string, CancellationToken)"/>
    [OverloadResolutionPriority(-1)]
    Task SendAsync(string text, CancellationToken cancellation);

    /// <inheritdoc cref="Group.SendAsync(ReadOnlyMemory{byte}, MessageKey, GroupSend, CancellationToken)"/>
    Task SendAsync(ReadOnlyMemory<byte> content, MessageKey key, GroupSend how, CancellationToken cancellation);

    /// <inheritdoc cref="Group.SendAsync(IReadOnlyList{ReadOnlyMemory{byte}}, GroupSend, CancellationToken)"/>
    Task SendAsync(IReadOnlyList<ReadOnlyMemory<byte>> buffers, GroupSend how, CancellationToken cancellation);

    /// <inheritdoc cref="Group.ReplyAsync(GroupMessage, ReadOnlyMemory{byte})"/>
    Task ReplyAsync(GroupMessage message, ReadOnlyMemory<byte> content);

    /// <inheritdoc cref="Group.ReplyAsync(GroupMessage, ReadOnlyMemory{byte}, CancellationToken)"/>
    Task ReplyAsync(GroupMessage message, ReadOnlyMemory<byte> content, CancellationToken cancellation);

    /// <inheritdoc cref="Group.SetTextAsync(string)"/>
    Task SetTextAsync(string text);

    /// <inheritdoc cref="Group.SetTextAsync(string, CancellationToken)"/>
    Task SetTextAsync(string text, CancellationToken cancellation);

    /// <inheritdoc cref="Group.ExpelAsync(GroupMember)"/>
    Task ExpelAsync(GroupMember member);

    /// <inheritdoc cref="Group.ExpelAsync(GroupMember, CancellationToken)"/>
    Task ExpelAsync(GroupMember member, CancellationToken cancellation);

    /// <inheritdoc cref="Group.AdmitAsync(GroupMember)"/>
    Task AdmitAsync(GroupMember program);

    /// <inheritdoc cref="Group.AdmitAsync(GroupMember, CancellationToken)"/>
    Task AdmitAsync(GroupMember program, CancellationToken cancellation);

    /// <inheritdoc cref="Group.RefuseAsync(GroupMember)"/>
    Task RefuseAsync(GroupMember program);

    /// <inheritdoc cref="Group.RefuseAsync(GroupMember, CancellationToken)"/>
    Task RefuseAsync(GroupMember program, CancellationToken cancellation);

    /// <inheritdoc cref="Group.ReadAsync"/>
    IAsyncEnumerable<GroupEvent> ReadAsync(CancellationToken cancellation = default);
}
