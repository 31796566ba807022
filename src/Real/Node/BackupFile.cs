using System.Security.Cryptography;
using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Real;

/// <summary>
/// A backup on disk. The file has a line that names the format, then the cluster file and each
/// <see cref="BackupPart"/>, each prefixed with its length, and finally the SHA-256 of all of that.
/// </summary>
internal sealed record BackupFile(byte[] ClusterFile, IReadOnlyList<BackupPart> Parts)
{
    /// <summary>Twice what a store can hold.</summary>
    private const int MaxLength = 2 * StoredRecords.MaxLength;

    public DateTimeOffset Date => DateTimeOffset.FromUnixTimeSeconds(Parts[0].Head.Date);

    private static ReadOnlySpan<byte> Format => "ocf backup 1\n"u8;

    /// <summary>
    /// The format of a backup with audit records. Older releases must refuse it, because skipping those records would
    /// restore a store that cannot start.
    /// </summary>
    private static ReadOnlySpan<byte> AuditedFormat => "ocf backup 2\n"u8;

    /// <exception cref="InvalidDataException">The file is not a backup, or is damaged.</exception>
    public static BackupFile Read(string path)
    {
        ReadOnlySpan<byte> file = new FileInfo(path).Length is > 0 and <= MaxLength ? File.ReadAllBytes(path) : [];
        if (!HasFormat(file))
        {
            // The first line without its version digit and line end is the same in all releases.
            var isNewerFormat = file.StartsWith(Format[..^2]);
            throw new InvalidDataException(isNewerFormat
                ? $"{path}: a backup of a newer release; restore it with that release"
                : $"{path}: this is no file of 'ocf cluster backup'");
        }

        var damagedError = new InvalidDataException($"{path}: damaged or cut short; use another copy");
        var checksumAt = file.Length - SHA256.HashSizeInBytes;
        if (checksumAt < Format.Length || !file[checksumAt..].SequenceEqual(SHA256.HashData(file[..checksumAt])))
            throw damagedError;

        // Each frame is a length header followed by that many bytes.
        const int headerLength = ClientFrames.HeaderLength;
        var clusterFile = default(byte[]);
        var parts = new List<BackupPart>();
        var rest = file[Format.Length..checksumAt];
        while (rest.Length >= headerLength)
        {
            var length = ClientFrames.LengthOf(rest, rest.Length - headerLength) ?? throw damagedError;
            var frame = rest.Slice(headerLength, length);
            // The first frame is the cluster file, and all others are parts.
            if (clusterFile is null) clusterFile = frame.ToArray();
            else if (ClientFrames.TryDecode<BackupPart>(frame, Composition.Codec, out var part)) parts.Add(part);
            else throw damagedError;
            rest = rest[(headerLength + frame.Length)..];
        }

        return clusterFile is not null && parts.Count > 0 ? new BackupFile(clusterFile, parts) : throw damagedError;
    }

    /// <summary>
    /// Writes the backup. An existing file is replaced only if it is a backup too. A new file is accessible only to its
    /// owner, because a cluster file contains passwords.
    /// </summary>
    public void Write(string path)
    {
        if (Path.Exists(path) && !IsBackup(path)) throw new IOException("it exists, and is no backup");
        if (!Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(path))))
            throw new IOException("its folder does not exist");
        using var file = new MemoryStream();
        var lengthHeader = new byte[ClientFrames.HeaderLength];
        System.Buffers.Binary.BinaryPrimitives.WriteInt32BigEndian(lengthHeader, ClusterFile.Length);
        var format = BackupRestorer.HasAuditRecords(Parts) ? AuditedFormat : Format;
        file.Write([.. format, .. lengthHeader, .. ClusterFile]);
        foreach (var part in Parts) file.Write(ClientFrames.Encode(part));
        file.Write(SHA256.HashData(file.GetBuffer().AsSpan(0, (int)file.Length)));
        DurableFile.Replace(path, file.GetBuffer().AsSpan(0, (int)file.Length));
    }

    /// <summary>
    /// Restores the cluster file and the store. A different cluster file that exists is kept with the suffix
    /// <c>.before-restore</c>. The store is written last and in one batch, so an interrupted restore can be repeated.
    /// </summary>
    /// <returns>False if the directory has a store, and nothing was changed.</returns>
    public bool TryRestore(
        BackupRestorer restorer, ClusterConfiguration cluster, NodeId self, string configPath, string dataDirectory)
    {
        using var data = new DataDirectory(dataDirectory);
        using var store = new RecordFiles(data.Location);
        if (store.Records.Length > 0) return false;

        DurableFile.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(configPath)) ?? "/");
        // If there is no cluster file, create it from the backup, so that the comparison below finds nothing to keep.
        if (!File.Exists(configPath)) DurableFile.Create(configPath, ClusterFile);
        var previous = File.ReadAllBytes(configPath);
        if (!previous.SequenceEqual(ClusterFile)) DurableFile.Replace(configPath + ".before-restore", previous);
        // Install the backup's cluster file as a revision by the author "restore": first the file, then its record.
        var text = new ConfigurationChange(Date, "restore", ClusterFile).ToString();
        var restored = new NextConfiguration(ClusterFile, new AgreedText(restorer.Revision, text));
        var files = new ConfigurationFiles(configPath, data.Location);
        files.Export(restored);
        files.Commit(restored.Agreed);

        // Write the records of the store.
        var writer = new WireWriter();
        store.Append([.. restorer.CreateRecords(self, cluster).Select(record =>
        {
            writer.Clear();
            Codec.Encode(record, writer);
            return StoreChange.Write(record.Tag, record.Key, writer.Written.ToArray());
        })]);
        return true;
    }

    private static bool IsBackup(string path)
    {
        // A device or a pipe has no length, and must not be opened.
        if (new FileInfo(path) is not { Exists: true, Length: > 0 }) return false;
        using var file = File.OpenRead(path);
        var start = new byte[Format.Length];
        return HasFormat(start.AsSpan(0, file.Read(start)));
    }

    private static bool HasFormat(ReadOnlySpan<byte> file) => file.StartsWith(Format) || file.StartsWith(AuditedFormat);
}
