using Ocf.Groups;

namespace Ocf.Client;

/// <summary>Queries the node for the existing groups and their members (paper 4.3.1).</summary>
internal static class GroupListing
{
    /// <summary>Returns the number of members of each group, by name. The node sends the list in pages.</summary>
    public static async Task<IReadOnlyDictionary<string, int>> ListGroupsAsync(
        INodeLink link, CancellationToken cancellation)
    {
        var groups = new SortedDictionary<string, int>(StringComparer.Ordinal);
        var after = "";
        while (true)
        {
            using var connection = await link.ConnectAsync(cancellation).ConfigureAwait(false);
            await connection.SendAsync(new ListGroups(after), cancellation).ConfigureAwait(false);
            if (await connection.ReadAsync(cancellation).ConfigureAwait(false) is not { Answer: GroupsTold response })
                throw new NodeUnavailableException(connection.WhyUnanswered);
            foreach (var (name, members) in response.Groups) groups[name] = members;
            if (response.Groups.Count < GroupsTold.MaxGroups) return groups;
            after = response.Groups[^1].Group;
        }
    }

    public static async Task<IReadOnlyList<GroupMember>> ListMembersAsync(
        INodeLink link, string group, CancellationToken cancellation)
    {
        GroupNames.Validate(group);
        using var connection = await link.ConnectAsync(cancellation).ConfigureAwait(false);
        // Subscribe as a listener. A long member list arrives in several GroupMembers events, each of which has all the
        // members so far. The first event of another type, which is the view, marks the end.
        var listenRequest = new JoinGroup(group, Text: "", IsMember: false, WantsViews: true);
        await connection.SendAsync(listenRequest, cancellation).ConfigureAwait(false);
        var reader = new GroupReader(group, skipsOwn: false);
        IReadOnlyList<GroupMember> members = [];
        while (await connection.ReadAsync(cancellation).ConfigureAwait(false) is { } response)
            foreach (var groupEvent in reader.Read(response.Answer))
            {
                if (groupEvent is not GroupMembers part) return members;
                members = part.Members;
            }

        throw new NodeUnavailableException(connection.WhyUnanswered);
    }
}
