using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>Converts the records of store format 1 (release 9af51cc4) to those of protocol level 1.</summary>
/// <remarks>
/// A record of format 1 is its tag followed by its fields as varints, without field numbers. It refers to resource
/// groups and fence devices by their position in the cluster file. Positions are resolved against the current file, as
/// the old release would do, so a position that the file lacks refers to nothing.
/// </remarks>
internal sealed class StoreMigration(ClusterConfiguration configuration, NodeId self)
{
    private const ulong BootTag = 0x01;
    private const ulong PromiseTag = 0x30;
    private const ulong OffTag = 0x50;
    private const ulong HistoryTag = 0x51;
    private const ulong OperatorTag = 0x7f;
    private const int MaxTextLength = 4096;
    private const int MaxOverrides = 10_000;

    private readonly List<string> _report = [];

    /// <summary>What was converted, for the log; empty if nothing was.</summary>
    public IReadOnlyList<string> Report => _report;

    /// <summary>Returns the converted records, and describes the conversion in <see cref="Report"/>.</summary>
    /// <exception cref="StoreFault">A record is not one of format 1.</exception>
    public StoredRecords Convert(string directory, StoredRecords old)
    {
        var records = new StoredRecords();
        var writer = new WireWriter { Level = 1 };
        _report.Add($"migrated {directory} from store format 1; the old files are kept as *.format-1");
        foreach (var stored in old.Changes)
        {
            var reader = new WireReader(stored.Bytes);
            if (ReadRecord(ref reader) is not { } record || !reader.IsComplete)
                throw new StoreFault(
                    $"{directory}: a record of kind {stored.Key.Tag} is not valid in format 1, so nothing was "
                    + "migrated. Move the data directory away to join as a new node.");
            writer.Clear();
            Codec.Encode(record, writer);
            records.Apply(StoreChange.Write(record.Tag, record.Key, writer.Written.ToArray()));
        }

        return records;
    }

    /// <summary>Reads one record of format 1. Returns null if its tag is unknown.</summary>
    private Record? ReadRecord(ref WireReader reader) => reader.UInt() switch
    {
        BootTag => new BootRecord(reader.UInt(), self, [.. configuration.Nodes.Select(node => node.Name)]),
        PromiseTag => new PromiseRecord(reader.UInt(), reader.Packed<NodeId>(), ReadIncarnations(ref reader)),
        // UpTo(n) reads a number from 0 to n. For an enum, n is its highest value in format 1.
        OffTag => new OffRecord(new OffFact(reader.Packed<NodeId>(), reader.UInt(), (OffReason)reader.UpTo(1))),
        HistoryTag => new FenceHistoryRecord(reader.UInt(), ReadFenceEntry(ref reader)),
        OperatorTag => new OperatorRecord(OperatorState.Initial with
        {
            Epoch = reader.UInt(),
            Change = reader.UInt(),
            Standby = reader.Packed<NodeSet>(),
            Overrides = ReadOverrides(ref reader),
        }),
        _ => null,
    };

    private static ulong[] ReadIncarnations(ref WireReader reader)
    {
        var incarnations = new ulong[reader.UpTo(NodeSet.Capacity)];
        for (var i = 0; i < incarnations.Length; i++) incarnations[i] = reader.UInt();
        return incarnations;
    }

    private FenceEntry ReadFenceEntry(ref WireReader reader) => new(
        Target: reader.Packed<NodeId>(),
        Coordinator: reader.Packed<NodeId>(),
        Executor: reader.Packed<NodeId>(),
        Device: configuration.Fencing.ElementAtOrDefault(reader.Int32())?.Id ?? "",
        // A negative attempt number is stored as zero.
        Attempt: Math.Max(0, reader.Int32()),
        Outcome: (FenceOutcome)reader.UpTo(2),
        Took: new TimeSpan(reader.Int()),
        Text: reader.Text(MaxTextLength));

    /// <summary>Reads the operator's commands for resources, and drops those for unknown positions.</summary>
    private List<GroupOverride> ReadOverrides(ref WireReader reader)
    {
        List<GroupOverride> overrides = [];
        for (var remaining = reader.UpTo(MaxOverrides); remaining > 0; remaining--)
        {
            var position = (int)reader.UpTo(int.MaxValue - 1);
            // Whether the operator wants the resource to run: 0 means not set, 1 no, and 2 yes.
            bool? shouldRun = reader.UpTo(2) switch { 0 => null, 1 => false, _ => true };
            var movedTo = reader.Packed<NodeSet>();
            var id = configuration.Groups.ElementAtOrDefault(position)?.Id;
            var outcome = id is null ? "is dropped, because the file has fewer resources" : $"applies to {id}";
            _report.Add($"the operator's decision about resource {position + 1} of the cluster file " + outcome);
            if (id is not null)
                overrides.Add(new GroupOverride(id, shouldRun, movedTo.IsEmpty ? null : movedTo.Lowest));
        }

        return overrides;
    }
}
