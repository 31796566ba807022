using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Ocf.Real;

/// <summary>
/// The secret that makes a machine a member of this cluster (paper 4.2.2). Keys for packets are derived from it and
/// from the cluster's name, so one key file used for two clusters by mistake does not join them.
/// </summary>
public sealed record ClusterKey
{
    public const int MinBytes = 32;
    public const int MaxBytes = 4096;

    private readonly byte[] _rootSecret;

    private ClusterKey(byte[] root, string cluster)
    {
        Name = cluster;
        Id = SHA256.HashData(Encoding.UTF8.GetBytes("ocf cluster " + cluster))[..FrameHeader.ClusterIdLength];
        _rootSecret = root;
    }

    public string Name { get; }

    /// <summary>The previous key, which is still accepted from peers that do not have this one yet.</summary>
    public ClusterKey? Former { get; init; }

    /// <summary>The accepted keys: this one, and then the previous one if there is any.</summary>
    internal ClusterKey[] AcceptedKeys => Former is { } previous ? [this, previous] : [this];

    /// <summary>
    /// The unencrypted id of the cluster in packets, which distinguishes those of another cluster from forged ones.
    /// </summary>
    internal byte[] Id { get; }

    /// <summary>Identifies the key without revealing it.</summary>
    internal ulong Digest => BinaryPrimitives.ReadUInt64BigEndian(Derive("trial", context: [], sizeof(ulong)));

    public static ClusterKey FromSecret(ReadOnlySpan<byte> secret, string cluster)
    {
        if (secret.Length is < MinBytes or > MaxBytes)
            throw new ConfigurationFault($"a cluster key has {MinBytes} to {MaxBytes} bytes, not {secret.Length}");
        var salt = Encoding.UTF8.GetBytes("ocf 1 " + cluster);
        return new ClusterKey(HKDF.Extract(HashAlgorithmName.SHA256, secret.ToArray(), salt), cluster);
    }

    /// <summary>Restores a key from the result of <see cref="Export"/>; null if the length is wrong.</summary>
    internal static ClusterKey? Import(ReadOnlySpan<byte> exported, string cluster) =>
        exported.Length == SHA256.HashSizeInBytes ? new ClusterKey(exported.ToArray(), cluster) : null;

    /// <summary>The secret from which the keys of packets are derived. It does not reveal the key file.</summary>
    internal byte[] Export() => [.. _rootSecret];

    /// <summary>Reads a key file, and refuses one that other users of this machine can read.</summary>
    public static ClusterKey Load(string path, string cluster)
    {
        if (Directory.Exists(path)) throw new ConfigurationFault($"{path}: this is a directory, not a key file");
        if (!File.Exists(path))
            throw new ConfigurationFault(
                $"{path}: there is no key file; copy the cluster file and its key from a node of the cluster, or for "
                + $"a new cluster make one with: ocf node keygen {path}");
        if (OperatingSystem.IsWindows()) throw new PlatformNotSupportedException();
        var mode = File.GetUnixFileMode(path);
        const UnixFileMode groupAndOtherAccess =
            UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.GroupExecute
                | UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.OtherExecute;
        if ((mode & groupAndOtherAccess) != 0)
            throw new ConfigurationFault($"{path}: other users can reach the cluster key; run: chmod 600 {path}");
        if (new FileInfo(path).Length > MaxBytes)
            throw new ConfigurationFault($"{path}: a cluster key has at most {MaxBytes} bytes");
        try
        {
            return FromSecret(File.ReadAllBytes(path), cluster);
        }
        catch (ConfigurationFault fault)
        {
            throw new ConfigurationFault($"{path}: {fault.Message}");
        }
    }

    /// <summary>Makes a new key file that only its owner can read. Never replaces one.</summary>
    public static void Create(string path) => DurableFile.Create(path, RandomNumberGenerator.GetBytes(MinBytes));

    /// <summary>Returns the index of a key in <see cref="AcceptedKeys"/>, or -1 if it is not there.</summary>
    internal int IndexOf(ClusterKey other) =>
        Array.FindIndex(
            AcceptedKeys, each => CryptographicOperations.FixedTimeEquals(each._rootSecret, other._rootSecret));

    /// <summary>
    /// Derives a key for one purpose and context. For example, each direction between two nodes gets its own key.
    /// </summary>
    internal byte[] Derive(string purpose, ReadOnlySpan<byte> context, int length)
    {
        var info = new byte[Encoding.UTF8.GetByteCount(purpose) + context.Length];
        var purposeLength = Encoding.UTF8.GetBytes(purpose, info);
        context.CopyTo(info.AsSpan(purposeLength));
        return HKDF.Expand(HashAlgorithmName.SHA256, _rootSecret, length, info);
    }
}
