using System.Collections.Concurrent;
using Ocf.Client;

namespace Ocf.Native;

/// <summary><c>cpg_iteration_type_t</c>.</summary>
internal enum CpgIterationType
{
    NameOnly = 1,
    OneGroup = 2,
    All = 3,
}

/// <summary><c>struct cpg_iteration_description_t</c>.</summary>
internal readonly record struct CpgEntry(CpgName Group, int Node, int Process);

/// <summary>
/// The snapshot of groups and members that <c>cpg_iteration_next</c> walks through. It is freed when the client
/// finalizes it, or when its CPG handle ends.
/// </summary>
internal sealed class CpgIteration : IDisposable
{
    private readonly ConcurrentQueue<CpgEntry> _entries = [];
    private CancellationTokenRegistration _onHandleEnded;

    /// <summary>
    /// Reads the group <paramref name="groupFilter"/>, or all groups if that is null, and returns the iteration's
    /// handle.
    /// </summary>
    public static int Open(CorosyncHandle handle, CpgIterationType type, string? groupFilter)
    {
        var isValidType = groupFilter is null
            ? type is CpgIterationType.NameOnly or CpgIterationType.All
            : type == CpgIterationType.OneGroup;
        if (!isValidType)
            throw new CsException(CsError.InvalidParam, "the type is unknown, or does not fit the group");
        var iteration = new CpgIteration();
        foreach (var group in groupFilter is null ? ReadGroups(handle) : [groupFilter])
        {
            // Skip a group of other clients whose name has no CPG equivalent.
            if (CpgName.FromGroupName(group) is not { } name) continue;
            // An iteration over names has one entry for each group, without a member.
            CpgAddress[] members = type == CpgIterationType.NameOnly ? [default] : ReadMembers(handle, group);
            foreach (var member in members)
                iteration._entries.Enqueue(new(name, member.Node, member.Process));
        }

        var id = Handles.Add(iteration);
        iteration._onHandleEnded = handle.Ended.Register(() => Handles.TryRemove(id));
        return id;
    }

    public static CpgAddress[] ReadMembers(CorosyncHandle handle, string group)
    {
        using var timeout = new CancellationTokenSource(CorosyncHandle.TimeoutMilliseconds);
        var members = GroupListing.ListMembersAsync(new Cluster(handle.SocketPath), group, timeout.Token)
            .GetAwaiter().GetResult();
        return CpgAddress.Sorted(members.Select(member => CpgAddress.FromMember(member)));
    }

    public bool TryGetNext(out CpgEntry entry) => _entries.TryDequeue(out entry);

    public void Dispose() => _onHandleEnded.Dispose();

    private static IEnumerable<string> ReadGroups(CorosyncHandle handle)
    {
        using var timeout = new CancellationTokenSource(CorosyncHandle.TimeoutMilliseconds);
        return GroupListing.ListGroupsAsync(new Cluster(handle.SocketPath), timeout.Token).GetAwaiter()
            .GetResult().Keys;
    }
}
