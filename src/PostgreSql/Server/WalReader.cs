using System.Buffers;
using System.Numerics;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Reads and validates WAL records as PostgreSQL's recovery does. <c>pg_waldump</c> is no substitute: it does not
/// follow timeline switches, and reports the same error at the end of the WAL as for a file that it cannot read.
/// </summary>
/// <param name="target">The history of the target timeline.</param>
/// <param name="provide">
/// Called with the number of each segment before it is opened, to put its file into the folder.
/// </param>
internal sealed class WalReader(
    string folder, ControlFile control, TimelineHistory target, Action<ulong>? provide = null) : IDisposable
{
    // Byte offsets in a page header: the flags, the page's own position, and the remaining length of a record that
    // continues from the previous page. Then the header's size, which is larger on the first page of a segment.
    private const int FlagsAt = 2, AddressAt = 8, RestAt = 16;
    private const int PageHeader = 24, FirstPageHeader = 40;

    // The page flags XLP_FIRST_IS_CONTRECORD and XLP_FIRST_IS_OVERWRITE_CONTRECORD.
    private const int Continues = 1, Overwrites = 8;

    // Byte offsets in a record header, which starts with the record's length: the transaction id, the position of the
    // previous record, the kind of record, the resource manager, and the CRC-32C.
    private const int TransactionAt = 4, PreviousAt = 8, KindAt = 16, ManagerAt = 17, ChecksumAt = 20;
    private const int RecordHeader = 24, SwitchKind = 0x40, Alignment = 8;

    /// <summary>
    /// The most bytes of a record body that are kept. A longer commit record lists millions of subtransactions or
    /// files.
    /// </summary>
    private const int MaxBody = 64 << 20;

    private readonly byte[] _page = new byte[control.PageSize], _header = new byte[RecordHeader];
    private readonly ulong _segmentSize = control.SegmentSize;
    private (ulong Segment, int Timeline, SafeFileHandle Handle)? _file;

    /// <summary>The position of the page that is in <see cref="_page"/>; zero if there is none.</summary>
    private ulong _pageAt;

    /// <summary>How far the last attempt to read a record got, which gives the length of a torn record.</summary>
    private ulong _reach;

    /// <summary>The body of the last record; null unless <see cref="RecordsFrom"/> has been used.</summary>
    private ArrayBufferWriter<byte>? _body;

    private ulong PageSize => (ulong)_page.Length;

    /// <summary>Reads records until one is invalid, and returns where the valid WAL ends.</summary>
    /// <param name="start">The last checkpoint, or the end of a record.</param>
    public WalEnd ReadFrom(WalPosition start)
    {
        var end = start;
        var last = (ulong?)null;
        var checkpoint = control.Checkpoint;
        while (ReadRecord(end.Lsn) is { } record)
        {
            // Each record must point back to the one before it. The checkpoint's own back link is not checked.
            var isLinked = last is null
                ? start == checkpoint || EndsAt(record.Previous, start.Lsn)
                : record.Previous == last;
            if (!isLinked) break;
            end = new WalPosition(TimelineAt(record.Start), record.End);
            last = record.Start;
        }
        return new WalEnd(end, Math.Max(_reach, end.Lsn) - end.Lsn, target.End.Timeline);
    }

    /// <summary>Returns the records from that position on, as long as each is valid.</summary>
    public IEnumerable<WalRecord> RecordsFrom(ulong start)
    {
        _body ??= new ArrayBufferWriter<byte>();
        ulong? last = null;
        while (ReadRecord(start) is { } record)
        {
            if (last is not null && record.Previous != last) yield break;
            yield return new WalRecord(
                record.Start, new(TimelineAt(record.Start), record.End), BitConverter.ToUInt32(_header, TransactionAt),
                _header[ManagerAt], _header[KindAt], _body.WrittenMemory);
            last = record.Start;
            start = record.End;
        }
    }

    /// <summary>
    /// Syncs and closes the current segment. A process that was killed may not have flushed what was read, and the
    /// cluster relies on the reported position being durable.
    /// </summary>
    public void Dispose()
    {
        using var handle = _file?.Handle;
        _file = null;
        if (handle is not null && provide is null) DurableFile.Sync(ChildProcess.NumberOf(handle), folder);
    }

    /// <summary>
    /// Whether the record at the given start ends exactly at that position, which verifies the next record's back link.
    /// A WAL receiver writes partial pages, so the last new record may be followed by a stale one with a valid
    /// checksum, from a recycled segment or from this segment before a rewind. Only its back link reveals that.
    /// </summary>
    private bool EndsAt(ulong record, ulong end) => record < end && ReadRecord(record)?.End == end;

    /// <summary>
    /// Reads the record at a position, which may span pages, and verifies its checksum. Returns its start, its back
    /// link, and where the next record may begin; null if there is no valid record.
    /// </summary>
    private (ulong Start, ulong Previous, ulong End)? ReadRecord(ulong at)
    {
        _reach = at;
        _body?.ResetWrittenCount();
        if (!TryLoadPage(at) || _file?.Timeline < TimelineAt(at)) return null;
        if (at == _pageAt && HasFlag(Continues)) return null;
        at = Math.Max(at, FirstByte);
        var start = at;
        var length = BitConverter.ToUInt32(_page, (int)(at - _pageAt));
        var checksum = uint.MaxValue;
        if (length < RecordHeader) return null;
        for (var done = 0L; done < length;)
        {
            if (at == _pageAt + PageSize)
            {
                _reach = at;
                if (!TryLoadPage(at)) return null;
                // After a crash the server abandoned its unfinished record, and wrote a new one on this page.
                if (HasFlag(Overwrites)) return ReadRecord(at);
                if (!HasFlag(Continues) || BitConverter.ToUInt32(_page, RestAt) != length - done) return null;
                at = FirstByte;
            }

            // Read to the end of the page, but not past the end of the record's header, or of the record.
            var remaining = (done < RecordHeader ? RecordHeader : length) - done;
            var part = _page.AsSpan((int)(at - _pageAt));
            part = part[..(int)Math.Min(part.Length, remaining)];
            if (done < RecordHeader) part.CopyTo(_header.AsSpan((int)done));
            else checksum = ReadBodyPart(checksum, part);
            done += part.Length;
            at += (ulong)part.Length;
        }

        // The checksum covers the body first, and then the header up to the checksum field.
        var actualChecksum = ~Checksum(checksum, _header.AsSpan(0, ChecksumAt));
        if (actualChecksum != BitConverter.ToUInt32(_header, ChecksumAt)) return null;
        // After a segment switch record, the next record begins in the next segment.
        var isSegmentSwitch = _header[ManagerAt] == WalRecord.XLogManager && (_header[KindAt] & 0xf0) == SwitchKind;
        var unit = isSegmentSwitch ? _segmentSize : Alignment;
        var alignedEnd = (at + unit - 1) / unit * unit;
        return (start, BitConverter.ToUInt64(_header, PreviousAt), alignedEnd);
    }

    /// <summary>Stores a part of the body if <see cref="WalRecord"/> can decode it, and updates the checksum.</summary>
    private uint ReadBodyPart(uint checksum, ReadOnlySpan<byte> part)
    {
        var isNeeded =
            _header[ManagerAt] is WalRecord.XLogManager or WalRecord.TransactionManager or WalRecord.TablespaceManager;
        if (isNeeded && _body is { WrittenCount: < MaxBody }) _body.Write(part);
        return Checksum(checksum, part);
    }

    /// <summary>The position of the first byte after the header of the current page.</summary>
    private ulong FirstByte => _pageAt + (ulong)(_pageAt % _segmentSize == 0 ? FirstPageHeader : PageHeader);

    private bool HasFlag(int flag) => (BitConverter.ToUInt16(_page, FlagsAt) & flag) != 0;

    private int TimelineAt(ulong lsn)
    {
        var index = target.Ends.Count - 1;
        while (index > 0 && lsn < target.Ends[index - 1].Lsn) index--;
        return target.Ends[index].Timeline;
    }

    /// <summary>
    /// Loads the page that contains the position, and returns false if it is invalid. A stale page of a recycled
    /// segment is recognised by its old address.
    /// </summary>
    private bool TryLoadPage(ulong lsn)
    {
        var at = lsn - lsn % PageSize;
        if (at == _pageAt) return at != 0;
        var isValid = Open(at / _segmentSize) is { } file
            && RandomAccess.Read(file, _page, (long)(at % _segmentSize)) == _page.Length
            && BitConverter.ToUInt64(_page, AddressAt) == at;
        _pageAt = isValid ? at : 0;
        return isValid;
    }

    /// <summary>
    /// Opens the segment on the newest timeline that has it. The first segment of a timeline repeats the end of its
    /// parent, and the server prefers it too.
    /// </summary>
    private SafeFileHandle? Open(ulong segment)
    {
        if (_file?.Segment == segment) return _file.Value.Handle;
        Dispose();
        provide?.Invoke(segment);
        var at = segment * _segmentSize;
        var oldest = TimelineAt(at);
        var newest = TimelineAt(at + _segmentSize - 1);
        foreach (var (timeline, _) in target.Ends.Reverse())
        {
            var path = Path.Combine(folder, $"{timeline:X8}{WalFolder.SegmentOf(at, _segmentSize)}");
            if (timeline < oldest || timeline > newest || !File.Exists(path)) continue;
            _file = (segment, timeline, File.OpenHandle(path, share: FileShare.ReadWrite));
            break;
        }

        return _file?.Handle;
    }

    private static uint Checksum(uint sum, ReadOnlySpan<byte> bytes)
    {
        var words = MemoryMarshal.Cast<byte, ulong>(bytes);
        foreach (var word in words) sum = BitOperations.Crc32C(sum, word);
        foreach (var rest in bytes[(words.Length * sizeof(ulong))..]) sum = BitOperations.Crc32C(sum, rest);
        return sum;
    }
}
