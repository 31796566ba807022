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

/// <summary>A snapshot of groups and their members. It ends with its handle at the latest.</summary>
internal sealed class CpgIteration : IDisposable
{
    private readonly ConcurrentQueue<CpgEntry> _entries = [];
    private CancellationTokenRegistration _ending;

    /// <param name="only">Null for all groups.</param>
    public static int Open(CorosyncHandle handle, CpgIterationType type, string? only)
    {
        if (only is null ? type is not (CpgIterationType.NameOnly or CpgIterationType.All)
            : type != CpgIterationType.OneGroup)
            throw new CsException(CsError.InvalidParam, "the type is unknown, or does not fit the group");
        var iteration = new CpgIteration();
        foreach (var group in only is null ? ReadGroups(handle) : [only])
        {
            if (CpgName.Of(group) is not { } name) continue;
            foreach (var member in type == CpgIterationType.NameOnly ? [default] : ReadMembers(handle, group))
                iteration._entries.Enqueue(new(name, member.Node, member.Process));
        }

        var id = Handles.Add(iteration);
        iteration._ending = handle.Ended.Register(() => Handles.TryRemove(id));
        return id;
    }

    public static CpgAddress[] ReadMembers(CorosyncHandle handle, string group)
    {
        using var limit = new CancellationTokenSource(CorosyncHandle.TimeoutMilliseconds);
        var members = GroupListing.MembersAsync(new Cluster(handle.SocketPath), group, limit.Token)
            .GetAwaiter().GetResult();
        return CpgAddress.Sorted(members.Select(member => CpgAddress.Of(member)));
    }

    public bool TryTake(out CpgEntry entry) => _entries.TryDequeue(out entry);

    public void Dispose() => _ending.Dispose();

    private static IEnumerable<string> ReadGroups(CorosyncHandle handle)
    {
        using var limit = new CancellationTokenSource(CorosyncHandle.TimeoutMilliseconds);
        return GroupListing.NamesAsync(new Cluster(handle.SocketPath), limit.Token).GetAwaiter().GetResult().Keys;
    }
}
