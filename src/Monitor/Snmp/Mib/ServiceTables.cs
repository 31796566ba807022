using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>Builds the OCF-MIB tables of process groups, locks, transactions, components and counters.</summary>
/// <remarks>
/// A builder is created with the table's number in the MIB, its name, its rows and its description. Each further call
/// adds a column with a name, a function that reads the value from a row, and a description. The method gives the
/// column's type: <c>Truth</c> is SNMP's Boolean, and <c>Key</c> and <c>Index</c> are a text and a number that identify
/// the row.
/// </remarks>
internal static class ServiceTables
{
    public static MibTable[] Build(Snapshot snapshot) =>
    [
        BuildGroupTable(snapshot.Inventory), BuildMemberTable(snapshot.Inventory?.Groups ?? []),
        BuildLockspaceTable(snapshot.Inventory),
        BuildInDoubtTable(snapshot.Inventory), BuildComponentTable(snapshot.Inventory),
        BuildEventTable(snapshot.Inventory), BuildStatistics(snapshot),
    ];

    private static MibTable BuildGroupTable(Inventory? inventory) => MibTable
        .CreateBuilder(number: 14, "Group", inventory?.Groups, $"The first {Inventory.MaxRows} process groups by name.")
        .Key("Name", row => row.Name, "The name of the group.")
        .Number("Size", row => row.Size, "The number of its members.")
        .Truth("Quorate", row => row.IsQuorate,
            "Whether it has quorum; absent unless it has a quorum rule and a member on this node.")
        .Build();

    private static MibTable BuildMemberTable(IReadOnlyList<GroupSummary> groups) => MibTable
        .CreateBuilder(number: 15, "Member", from each in groups from member in each.Members select (each.Name, member),
            $"The first {Inventory.MaxMembers} members of process groups.")
        .Key("Group", row => row.Name, "The name of the group.")
        .Key("Node", row => row.member.Node, "The node of the member.")
        // The member's number has 64 bits, but an SNMP index has only 32, so it is split into two.
        .Index("NumberHigh", row => (long)(row.member.Number >> 32), "The upper half of its number on that node.")
        .Index("NumberLow", row => (long)(row.member.Number & uint.MaxValue), "The lower half of that number.")
        .Number("ProcessId", row => row.member.ProcessId, "Its process id; zero if unknown.")
        .Build();

    private static MibTable BuildLockspaceTable(Inventory? inventory) => MibTable
        .CreateBuilder(
            number: 16,
            "Lockspace",
            inventory?.Lockspaces,
            $"The first {Inventory.MaxRows} lockspaces in use on this node.")
        .Key("Name", row => row.Name, "The name of the lockspace; empty for the default one.")
        .Gauge("Clients", row => row.Clients, "The clients of this node that have opened it by name.")
        .Gauge("Granted", row => row.Granted, "The locks that clients of this node hold.")
        .Gauge("Waiting", row => row.Waiting, "Their requests and conversions that wait.")
        .Build();

    private static MibTable BuildInDoubtTable(Inventory? inventory) => MibTable
        .CreateBuilder(
            number: 17,
            "InDoubt",
            inventory?.InDoubt,
            $"The oldest {Inventory.MaxRows} transactions in doubt in the cluster.")
        .Key("Name", row => row.Name, "The id of the transaction.")
        .Truth("Prepared", row => row.IsPrepared,
            "Whether it waits for a superior coordinator. If not, it is committed, but not yet in every store.")
        .Gauge("AgeSeconds", row => row.AgeSeconds, "The time since it began.")
        .Build();

    private static MibTable BuildComponentTable(Inventory? inventory) => MibTable
        .CreateBuilder(
            number: 18, "Component", inventory?.Components, "The components and plug-ins that this node runs.")
        .Key("Role", row => row.Role, "The role, such as quorum.")
        .Text("Name", row => row.Name, "The implementation.")
        .Truth("Plugin", row => row.IsPlugin, "Whether it is a plug-in.")
        .Build();

    private static MibTable BuildEventTable(Inventory? inventory) => MibTable
        .CreateBuilder(number: 19, "Event", inventory?.Events, "The changes that this node has seen, by kind.")
        .Key("Kind", row => row.Kind.Name(), "The kind, such as node-left.")
        .Counter("Occurrences", row => row.Count, "How many there were since ocfDaemonStartTime.")
        .Build();

    private static MibTable BuildStatistics(Snapshot snapshot) => MibTable
        .CreateBuilder(
            number: 20, "Statistics", [snapshot.Counters], "Locks, transactions, the replicated state and the journal.")
        .Gauge("Locks", row => row?.Locks, "The locks that clients of this node hold or wait for.")
        .Counter("LockGrants", row => row?.LockGrants, "The locks granted to clients of this node.")
        .Counter("Deadlocks", row => row?.Deadlocks, "The deadlocks that this node has broken.")
        .Gauge("TransactionsOpen", row => row?.Transactions, "The open transactions of clients of this node.")
        .Counter("Commits", row => row?.Commits, "The transactions that clients of this node have committed.")
        .Gauge("TransactionsInDoubt", row => row?.InDoubt, "The transactions in doubt in the whole cluster.")
        .Gauge("StateBytes", row => row?.StateBytes, "The space used in the replicated state.")
        .Gauge("StateLimitBytes", row => row?.StateLimitBytes, "The limit of ocfStateBytes.")
        .Counter("Syncs", _ => snapshot.Inventory?.Sync.Count, "The syncs of the journal of this node.")
        .Counter("SyncMilliseconds", _ => (long?)snapshot.Inventory?.Sync.Sum.TotalMilliseconds,
            "The total duration of those syncs.")
        .Build();
}
