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
/// <remarks>
/// The write-ahead log (WAL) is a stream of bytes, and an LSN is an offset in it. The stream is stored in segment
/// files, which consist of pages. Each page begins with a header, and a record may continue over several pages. Each
/// record has a back link: the LSN of the record before it. The server reuses (recycles) old segment files, so stale
/// records may follow the end of the valid WAL.
/// </remarks>
/// <param name="targetHistory">The history of the target timeline.</param>
/// <param name="provideSegment">
/// Called with the number of each segment before it is opened, to put its file into the folder.
/// </param>
internal sealed class WalReader(
    string folder, ControlFile control, TimelineHistory targetHistory,
    Action<ulong>? provideSegment = null) : IDisposable
{
    // Byte offsets in a page header: the flags, the page's own position, and the remaining length of a record that
    // continues from the previous page. Then the header's size, which is larger on the first page of a segment.
    private const int FlagsOffset = 2, PageAddressOffset = 8, RemainingLengthOffset = 16;
    private const int PageHeaderSize = 24, FirstPageHeaderSize = 40;

    // The page flags XLP_FIRST_IS_CONTRECORD and XLP_FIRST_IS_OVERWRITE_CONTRECORD.
    private const int ContinuationFlag = 1, OverwriteFlag = 8;

    // Byte offsets in a record header, which starts with the record's length: the transaction id, the position of the
    // previous record, the kind of record, the resource manager, and the CRC-32C.
    private const int TransactionOffset = 4, PreviousOffset = 8, KindOffset = 16, ManagerOffset = 17,
        ChecksumOffset = 20;
    private const int RecordHeaderSize = 24;

    // The kind of the record XLOG_SWITCH, which ends a segment early.
    private const int SwitchKind = 0x40;

    // Each record begins at a multiple of this many bytes.
    private const int Alignment = 8;

    /// <summary>
    /// The most bytes of a record body that are kept. A longer commit record lists millions of subtransactions or
    /// files.
    /// </summary>
    private const int MaxBodyBytes = 64 << 20;

    private readonly byte[] _page = new byte[control.PageSize], _header = new byte[RecordHeaderSize];
    private readonly ulong _segmentSize = control.SegmentSize;

    /// <summary>The open segment file, with its number and the timeline in its name; null if none is open.</summary>
    private (ulong Segment, int Timeline, SafeFileHandle Handle)? _file;

    /// <summary>The position of the page that is in <see cref="_page"/>; zero if there is none.</summary>
    private ulong _pageLsn;

    /// <summary>How far the last attempt to read a record got, which gives the length of a torn record.</summary>
    private ulong _reachedLsn;

    /// <summary>The body of the last record; null unless <see cref="ReadRecords"/> has been used.</summary>
    private ArrayBufferWriter<byte>? _body;

    private ulong PageSize => (ulong)_page.Length;

    /// <summary>Reads records until one is invalid, and returns where the valid WAL ends.</summary>
    /// <param name="start">The last checkpoint, or the end of a record.</param>
    public WalEnd FindEnd(WalPosition start)
    {
        var end = start;
        var previousStart = (ulong?)null;
        var checkpoint = control.Checkpoint;
        while (ReadRecord(end.Lsn) is { } record)
        {
            // Each record must point back to the one before it. For the first record, that predecessor has not been
            // read, so it is read now to see that it ends at the start. A checkpoint is trusted without this check.
            var isLinked = previousStart is null
                ? start == checkpoint || DoesRecordEndAt(record.Previous, start.Lsn)
                : record.Previous == previousStart;
            if (!isLinked) break;
            end = new WalPosition(TimelineAt(record.Start), record.End);
            previousStart = record.Start;
        }

        // Whatever was read beyond the last valid record is a torn record, that is, one that was only partly written.
        var tornBytes = Math.Max(_reachedLsn, end.Lsn) - end.Lsn;
        return new WalEnd(end, tornBytes, targetHistory.End.Timeline);
    }

    /// <summary>Returns the records from that position on, as long as each is valid.</summary>
    public IEnumerable<WalRecord> ReadRecords(ulong start)
    {
        _body ??= new ArrayBufferWriter<byte>();
        ulong? previousStart = null;
        while (ReadRecord(start) is { } record)
        {
            if (previousStart is not null && record.Previous != previousStart) yield break;
            yield return new WalRecord(
                record.Start, new(TimelineAt(record.Start), record.End),
                BitConverter.ToUInt32(_header, TransactionOffset),
                _header[ManagerOffset], _header[KindOffset], _body.WrittenMemory);
            previousStart = record.Start;
            start = record.End;
        }
    }

    public void Dispose() => CloseSegment();

    /// <summary>
    /// Syncs and closes the current segment. The sync is needed because a killed server may not have flushed the WAL
    /// that was read here, and the cluster relies on the reported position being durable. Segments that a callback
    /// provides are not synced.
    /// </summary>
    private void CloseSegment()
    {
        using var handle = _file?.Handle;
        _file = null;
        if (handle is not null && provideSegment is null)
            DurableFile.Sync(ChildProcess.GetDescriptorNumber(handle), folder);
    }

    /// <summary>
    /// Whether the record at the given start ends exactly at that position, which verifies the next record's back link.
    /// A WAL receiver writes partial pages, so the last new record may be followed by a stale one with a valid
    /// checksum, from a recycled segment or from this segment before a rewind. Only its back link reveals that.
    /// </summary>
    private bool DoesRecordEndAt(ulong recordStart, ulong end) =>
        recordStart < end && ReadRecord(recordStart)?.End == end;

    /// <summary>
    /// Reads the record at a position, which may span pages, and verifies its checksum. Returns its start, its back
    /// link, and where the next record may begin; null if there is no valid record.
    /// </summary>
    private (ulong Start, ulong Previous, ulong End)? ReadRecord(ulong lsn)
    {
        _reachedLsn = lsn;
        _body?.ResetWrittenCount();
        if (!TryLoadPage(lsn)) return null;
        // Past a fork, the file of an earlier timeline has WAL that is not a part of the target history.
        var isPastFork = _file?.Timeline < TimelineAt(lsn);
        if (isPastFork) return null;
        // No record can begin at the start of a page that continues a record of the previous page.
        if (lsn == _pageLsn && HasFlag(ContinuationFlag)) return null;
        // If the position is at the start of a page, skip the page's header.
        lsn = Math.Max(lsn, PageDataStart);
        var start = lsn;
        // A record begins with its length, which includes its header.
        var length = BitConverter.ToUInt32(_page, (int)(lsn - _pageLsn));
        var checksum = uint.MaxValue;
        if (length < RecordHeaderSize) return null;
        for (var bytesRead = 0L; bytesRead < length;)
        {
            var isAtPageEnd = lsn == _pageLsn + PageSize;
            if (isAtPageEnd)
            {
                _reachedLsn = lsn;
                if (!TryLoadPage(lsn)) return null;
                // After a crash the server abandoned its unfinished record, and wrote a new one on this page.
                if (HasFlag(OverwriteFlag)) return ReadRecord(lsn);
                var continuesThisRecord = HasFlag(ContinuationFlag)
                    && BitConverter.ToUInt32(_page, RemainingLengthOffset) == length - bytesRead;
                if (!continuesThisRecord) return null;
                lsn = PageDataStart;
            }

            // Read to the end of the page, but not past the end of the record's header, or of the record.
            var isInHeader = bytesRead < RecordHeaderSize;
            var remaining = (isInHeader ? RecordHeaderSize : length) - bytesRead;
            var part = _page.AsSpan((int)(lsn - _pageLsn));
            part = part[..(int)Math.Min(part.Length, remaining)];
            if (isInHeader) part.CopyTo(_header.AsSpan((int)bytesRead));
            else checksum = ReadBodyPart(checksum, part);
            bytesRead += part.Length;
            lsn += (ulong)part.Length;
        }

        // The checksum covers the body first, and then the header up to the checksum field.
        var actualChecksum = ~UpdateChecksum(checksum, _header.AsSpan(0, ChecksumOffset));
        if (actualChecksum != BitConverter.ToUInt32(_header, ChecksumOffset)) return null;
        // After a segment switch record, the next record begins in the next segment.
        // The lower four bits of the kind are flags.
        var isSegmentSwitch =
            _header[ManagerOffset] == WalRecord.XLogManager && (_header[KindOffset] & 0xf0) == SwitchKind;
        var alignment = isSegmentSwitch ? _segmentSize : Alignment;
        var alignedEnd = (lsn + alignment - 1) / alignment * alignment;
        return (start, BitConverter.ToUInt64(_header, PreviousOffset), alignedEnd);
    }

    /// <summary>Stores a part of the body if <see cref="WalRecord"/> can decode it, and updates the checksum.</summary>
    private uint ReadBodyPart(uint checksum, ReadOnlySpan<byte> part)
    {
        var isNeeded =
            _header[ManagerOffset] is WalRecord.XLogManager or WalRecord.TransactionManager
                or WalRecord.TablespaceManager;
        if (isNeeded && _body is { WrittenCount: < MaxBodyBytes }) _body.Write(part);
        return UpdateChecksum(checksum, part);
    }

    /// <summary>The position of the first byte after the header of the current page.</summary>
    private ulong PageDataStart =>
        _pageLsn + (ulong)(_pageLsn % _segmentSize == 0 ? FirstPageHeaderSize : PageHeaderSize);

    private bool HasFlag(int flag) => (BitConverter.ToUInt16(_page, FlagsOffset) & flag) != 0;

    /// <summary>Returns the timeline on which the target history has written that position.</summary>
    private int TimelineAt(ulong lsn)
    {
        var index = targetHistory.Ends.Count - 1;
        while (index > 0 && lsn < targetHistory.Ends[index - 1].Lsn) index--;
        return targetHistory.Ends[index].Timeline;
    }

    /// <summary>
    /// Loads the page that contains the position, and returns false if it is invalid. A stale page of a recycled
    /// segment is recognised by its old address.
    /// </summary>
    private bool TryLoadPage(ulong lsn)
    {
        var pageLsn = lsn - lsn % PageSize;
        // The page is loaded already, unless the position is zero, which stands for "no page".
        if (pageLsn == _pageLsn) return pageLsn != 0;
        var isValid = OpenSegment(pageLsn / _segmentSize) is { } file
            && RandomAccess.Read(file, _page, (long)(pageLsn % _segmentSize)) == _page.Length
            && BitConverter.ToUInt64(_page, PageAddressOffset) == pageLsn;
        _pageLsn = isValid ? pageLsn : 0;
        return isValid;
    }

    /// <summary>
    /// Opens the segment on the newest timeline that has it. The first segment of a timeline repeats the end of its
    /// parent, and the server prefers it too.
    /// </summary>
    private SafeFileHandle? OpenSegment(ulong segment)
    {
        if (_file?.Segment == segment) return _file.Value.Handle;
        CloseSegment();
        provideSegment?.Invoke(segment);
        var segmentStart = segment * _segmentSize;
        var oldest = TimelineAt(segmentStart);
        var newest = TimelineAt(segmentStart + _segmentSize - 1);
        foreach (var (timeline, _) in targetHistory.Ends.Reverse())
        {
            var path = Path.Combine(folder, $"{timeline:X8}{WalFolder.GetSegmentSuffix(segmentStart, _segmentSize)}");
            if (timeline < oldest || timeline > newest || !File.Exists(path)) continue;
            _file = (segment, timeline, File.OpenHandle(path, share: FileShare.ReadWrite));
            break;
        }

        return _file?.Handle;
    }

    private static uint UpdateChecksum(uint sum, ReadOnlySpan<byte> bytes)
    {
        var words = MemoryMarshal.Cast<byte, ulong>(bytes);
        foreach (var word in words) sum = BitOperations.Crc32C(sum, word);
        foreach (var trailingByte in bytes[(words.Length * sizeof(ulong))..])
            sum = BitOperations.Crc32C(sum, trailingByte);
        return sum;
    }
}
