using Ocf.Groups;

namespace Ocf.Client;

/// <summary>Which groups there are, and which members they have (paper 4.3.1).</summary>
internal static class GroupListing
{
    public static async Task<IReadOnlyDictionary<string, int>> NamesAsync(
        INodeLink link, CancellationToken cancellation)
    {
        var groups = new SortedDictionary<string, int>(StringComparer.Ordinal);
        for (var after = ""; ;)
        {
            using var connection = await link.ConnectAsync(cancellation).ConfigureAwait(false);
            await connection.AskAsync(new ListGroups(after), cancellation).ConfigureAwait(false);
            if (await connection.ReadAsync(cancellation).ConfigureAwait(false) is not { Answer: GroupsTold response })
                throw new NodeUnavailableException(connection.WhyUnanswered);
            foreach (var (name, members) in response.Groups) groups[name] = members;
            if (response.Groups.Count < GroupsTold.MaxGroups) return groups;
            after = response.Groups[^1].Group;
        }
    }

    public static async Task<IReadOnlyList<GroupMember>> MembersAsync(
        INodeLink link, string group, CancellationToken cancellation)
    {
        GroupNames.Validate(group);
        using var connection = await link.ConnectAsync(cancellation).ConfigureAwait(false);
        // A long list comes in parts, and the view marks its end.
        var listen = new JoinGroup(group, Text: "", IsMember: false, WantsViews: true);
        await connection.AskAsync(listen, cancellation).ConfigureAwait(false);
        var reader = new GroupReader(group, skipsOwn: false);
        IReadOnlyList<GroupMember> members = [];
        while (await connection.ReadAsync(cancellation).ConfigureAwait(false) is { } response)
            foreach (var groupEvent in reader.Read(response.Answer))
                if (groupEvent is GroupMembers part) members = part.Members;
                else return members;
        throw new NodeUnavailableException(connection.WhyUnanswered);
    }
}
