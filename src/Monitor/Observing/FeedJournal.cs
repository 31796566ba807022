using System.Buffers.Binary;
using System.Numerics;
using Ocf.Hosting;
using Ocf.Monitoring;
using Ocf.Plugins;

namespace Ocf.Monitor;

/// <summary>
/// Persists the change feed in the state directory, so that a sequence number keeps its meaning after a restart or a
/// power cut. Each record holds a CRC-32C of its other bytes, the sequence number, and the change encoded as a frame.
/// </summary>
internal sealed class FeedJournal : IDisposable
{
    private const int FrameOffset = sizeof(uint) + sizeof(long);
    private const int HeaderLength = FrameOffset + ClientFrames.HeaderLength;

    /// <summary>
    /// The longest that an append waits for the disk, because alerts must still go out while the disk hangs.
    /// </summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(500);

    /// <summary>How long to wait for the last write when the monitor exits.</summary>
    private static readonly TimeSpan MaxFinalWait = TimeSpan.FromSeconds(20);

    private readonly Queue<FeedEntry> _entries = new();
    private readonly string _path;
    private readonly TextWriter _log;
    private readonly FileStream _lockFile;

    // The background task that writes, or null while there is nothing to write.
    private Task? _writer;
    private long _unwrittenCount;

    // The number of records in the file. Null until the first write and after a failed write: the file's end may then
    // be torn, so the file must be rewritten.
    private long? _recordsInFile;

    // Whether the last write failed. It keeps a lasting failure from being logged again.
    private bool _isFailing;

    /// <exception cref="MonitorFailure">The directory cannot be used.</exception>
    public FeedJournal(string directory, TextWriter log)
    {
        _path = Path.Combine(directory, "events");
        _log = log;
        try
        {
            Directory.CreateDirectory(directory);
            _lockFile = Open(_path + ".lock", FileMode.OpenOrCreate);
            IsDamaged = File.Exists(_path) && !TryLoad(File.ReadAllBytes(_path));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new MonitorFailure(
                $"--state-dir {directory}: {fault.Message} Give each monitor a directory of its own that it may write");
        }
    }

    /// <summary>The retained entries, oldest first, with consecutive sequence numbers.</summary>
    public IEnumerable<FeedEntry> Entries => _entries;

    /// <summary>Only the beginning of the file could be read.</summary>
    public bool IsDamaged { get; }

    /// <summary>
    /// Appends entries and waits until they are durable. Returns earlier if the disk is slow or fails.
    /// </summary>
    public async Task AppendAsync(IReadOnlyList<FeedEntry> entries)
    {
        Task writer;
        lock (_entries)
        {
            foreach (var entry in entries) Retain(entry);
            _unwrittenCount += entries.Count;
            // A writer that is still busy will also write these entries. Do not wait for it: the disk is slow.
            if (_writer is not null) return;
            writer = Task.Run(WriteAll);
            _writer = writer;
        }

        await writer.WaitAsync(MaxWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Dispose()
    {
        _writer?.Wait(MaxFinalWait);
        _lockFile.Dispose();
    }

    /// <summary>
    /// Opens a file for writing. A new file is accessible only to its owner, because attribute values may be secret.
    /// </summary>
    private static FileStream Open(string path, FileMode mode)
    {
        if (OperatingSystem.IsWindows()) throw new PlatformNotSupportedException();
        return new FileStream(path, new FileStreamOptions
        {
            Mode = mode, Access = FileAccess.Write, Share = FileShare.None,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
    }

    /// <summary>Computes the CRC-32C of a record, without the checksum field at its start.</summary>
    private static uint ComputeChecksum(ReadOnlySpan<byte> record)
    {
        var sum = uint.MaxValue;
        foreach (var each in record[sizeof(uint)..]) sum = BitOperations.Crc32C(sum, each);
        return ~sum;
    }

    private static void Write(string path, FileMode mode, FeedEntry[] entries)
    {
        using var file = Open(path, mode);
        foreach (var (sequence, change) in entries)
        {
            byte[] record = [.. new byte[FrameOffset], .. ClientFrames.Encode(change)];
            BinaryPrimitives.WriteInt64BigEndian(record.AsSpan(sizeof(uint)), sequence);
            BinaryPrimitives.WriteUInt32BigEndian(record, ComputeChecksum(record));
            file.Write(record);
        }

        file.Flush();
        FileSync.SyncFile(file.SafeFileHandle);
    }

    /// <summary>Loads records up to the first damaged one. Returns whether the whole file was valid.</summary>
    private bool TryLoad(ReadOnlySpan<byte> rest)
    {
        long? previousSequence = null;
        while (rest.Length >= HeaderLength)
        {
            if (ClientFrames.LengthOf(rest[FrameOffset..], rest.Length - HeaderLength) is not { } length) return false;
            var record = rest[..(HeaderLength + length)];
            var sequence = BinaryPrimitives.ReadInt64BigEndian(record[sizeof(uint)..]);
            if (BinaryPrimitives.ReadUInt32BigEndian(record) != ComputeChecksum(record)) return false;
            if (previousSequence is not null && sequence != previousSequence + 1) return false;
            if (!ClientFrames.TryDecode<Change>(record[HeaderLength..], Composition.Codec, out var change))
                return false;
            Retain(new FeedEntry(sequence, change));
            previousSequence = sequence;
            rest = rest[record.Length..];
        }

        return rest.IsEmpty;
    }

    /// <summary>
    /// The temporary file for a rewrite. Ocf's temporary files are named <c>.NAME.ocf-PID-N</c>. This folder has only
    /// one writer, so both numbers are fixed at zero, and no leftovers pile up.
    /// </summary>
    private string TemporaryPath =>
        Path.Combine(Path.GetDirectoryName(_path) ?? "", $".{Path.GetFileName(_path)}.ocf-0-0");

    private void Retain(FeedEntry entry)
    {
        if (_entries.Count == ChangeFeed.Capacity) _entries.Dequeue();
        _entries.Enqueue(entry);
    }

    private void WriteAll()
    {
        while (DequeueUnwritten() is var (entries, shouldAppend))
        {
            try
            {
                if (shouldAppend)
                {
                    Write(_path, FileMode.Append, entries);
                    _recordsInFile += entries.Length;
                }
                else
                {
                    Write(TemporaryPath, FileMode.Create, entries);
                    File.Move(TemporaryPath, _path, overwrite: true);
                    FileSync.SyncParentDirectory(_path);
                    _recordsInFile = entries.Length;
                }

                _isFailing = false;
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                if (!_isFailing) _log.WriteLine($"{_path}: {fault.Message}; a restart would repeat events");
                _recordsInFile = null;
                _isFailing = true;
            }
        }
    }

    /// <summary>
    /// Returns the next entries to write, and whether to append them or to rewrite the file with them.
    /// </summary>
    /// <returns>Null if nothing is left, so that the writer should end.</returns>
    private (FeedEntry[] Entries, bool Appends)? DequeueUnwritten()
    {
        lock (_entries)
        {
            var count = _unwrittenCount;
            _unwrittenCount = 0;
            if (count == 0)
            {
                _writer = null;
                return null;
            }

            // Append if possible, and otherwise rewrite the file with all retained entries. The second condition is
            // also false while _recordsInFile is null, which means that the file's end may be torn.
            var areAllUnwrittenRetained = count <= _entries.Count;
            var hasRoomInFile = _recordsInFile + count <= 2 * ChangeFeed.Capacity;
            var shouldAppend = areAllUnwrittenRetained && hasRoomInFile;
            var skippedCount = shouldAppend ? _entries.Count - (int)count : 0;
            return (_entries.Skip(skippedCount).ToArray(), shouldAppend);
        }
    }
}
