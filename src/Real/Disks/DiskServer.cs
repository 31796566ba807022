using System.IO.Hashing;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Real;

internal enum DiskRequest : byte
{
    Open,
    Read,
    Write,
}

/// <summary>The process <c>ocf-disk</c>: it reads and writes one shared disk for <see cref="DiskProcess"/>.</summary>
/// <remarks>
/// A request is its kind (1 byte), the offset (8), the length (4), and the data of a write. An answer is an error text,
/// which is empty on success. On success a number (8 bytes) follows: the disk's length for an open, the count of bytes
/// for a read, and zero for a write. The answer to a read ends with the data.
/// </remarks>
internal static class DiskServer
{
    public const string Argument = "--serve-shared-disk";

    /// <summary>
    /// The disk is closed after this idle time, so that one that was removed from the configuration does not stay busy.
    /// </summary>
    private const int IdleMilliseconds = 120_000;

    /// <summary>Serves the node's requests, which arrive on descriptor 0, until the node closes it.</summary>
    /// <param name="lockFile">
    /// The file in which the disk is locked. Empty for no lock, if other processes of the node may write to it too.
    /// </param>
    public static int Run(string path, string lockFile, bool locksMemory)
    {
        using var handle = new SafeFileHandle(0, ownsHandle: false);
        using var nodeStream = new FileStream(handle, FileAccess.ReadWrite, bufferSize: 0);
        using var reader = new BinaryReader(nodeStream);
        using var disk = new DirectFile(path);
        using var answer = new MemoryStream();
        using var writer = new BinaryWriter(answer);
        Libc.NameThread("ocf-disk");
        if (locksMemory) _ = MemoryLock.Lock();
        var needsLock = lockFile != "";
        // The entry's descriptor is left at 0, on which the requests arrive.
        var requestPoll = new Libc.PollEntry { RequestedEvents = Libc.Readable };
        try
        {
            while (true)
            {
                // Disposing only closes the disk. The next Open request opens it again.
                var isIdle = Libc.Poll([requestPoll], count: 1, IdleMilliseconds) == 0;
                if (isIdle) disk.Dispose();
                var request = (DiskRequest)reader.ReadByte();
                var offset = reader.ReadInt64();
                var length = reader.ReadInt32();
                using var blocks = new AlignedBlocks(length / DirectFile.BlockLength);
                if (request == DiskRequest.Write) nodeStream.ReadExactly(blocks.Bytes);
                answer.SetLength(0);
                try
                {
                    if (needsLock) LockDisk(lockFile, path);
                    needsLock = false;
                    Execute(disk, request, offset, blocks.Bytes, writer);
                }
                catch (Exception fault) when (fault is not OutOfMemoryException)
                {
                    writer.Write(fault.Message);
                }

                answer.WriteTo(nodeStream);
            }
        }
        catch (IOException)
        {
            return 0; // The node's process has closed the socket.
        }
    }

    /// <summary>Executes a request, and writes the answer for its success.</summary>
    private static void Execute(
        DirectFile disk, DiskRequest request, long offset, Span<byte> blocks, BinaryWriter answer)
    {
        var result = 0L;
        if (request == DiskRequest.Open) result = disk.Open();
        else if (request == DiskRequest.Read) result = disk.Read(blocks, offset);
        else disk.Write(blocks, offset);
        answer.Write("");
        answer.Write(result);
        if (request == DiskRequest.Read) answer.Write(blocks[..(int)result]);
    }

    /// <summary>
    /// Locks the disk against other incarnations of this node, whose hung write could otherwise overwrite newer data.
    /// A hash of the disk's path selects one byte of the lock file, which stays locked until the process ends.
    /// </summary>
    private static void LockDisk(string lockFile, string path)
    {
        if (!File.Exists(lockFile)) File.Create(lockFile).Dispose();
        var descriptor = Libc.Open(lockFile, Libc.ReadAndWrite);
        if (descriptor < 0) throw new IOException($"{lockFile} cannot be opened; remove it");
        // Retry briefly, because the previous process needs a moment to see that its node has ended.
        const int maxAttempts = 20, retryDelayMilliseconds = 25;
        var lockedByteOffset = Crc32.HashToUInt32(Encoding.UTF8.GetBytes(path));
        for (var tries = 0; tries < maxAttempts; tries++)
        {
            if (Libc.TryLockByte(descriptor, lockedByteOffset)) return;
            Thread.Sleep(retryDelayMilliseconds);
        }

        _ = Libc.Close(descriptor);
        throw new IOException($"{path} has yet to end a request of this node's last incarnation");
    }
}
