using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Ocf.Kernel;

namespace Ocf.Grpc;

/// <summary>
/// A snapshot of the client certificates in the <c>--clients</c> folder. Each certificate is pinned, so no certificate
/// authority can grant a right, and deleting a file revokes it. A file or folder with a problem grants nothing.
/// </summary>
/// <remarks>
/// The folder has a subfolder for each access right (<c>read</c>, <c>use</c> and <c>administer</c>), with one file
/// <c>NAME.crt</c> for each client. Pinned means that a client is recognised by the fingerprint of its certificate.
/// </remarks>
internal sealed partial class ClientCertificates
{
    private const int MaxFiles = 4096, MaxFileBytes = 65536;

    /// <summary>The value is null if several files have the certificate, which then grants nothing.</summary>
    private readonly Dictionary<string, RemoteClient?> _byFingerprint = [];

    public ClientCertificates(string folder)
    {
        Folder = folder;
        ReadOrRecordProblem(folder, () =>
        {
            foreach (var path in ListVisibleEntries(folder)) ReadOrRecordProblem(path, () => AddAccessFolder(path));
        });
    }

    public string Folder { get; }

    /// <summary>A message for each file or folder that could not be used.</summary>
    public List<string> Problems { get; } = [];

    /// <summary>Returns an error message if the certificate is outside its validity period, or else null.</summary>
    public static string? GetValidityError(X509Certificate2 certificate)
    {
        var from = certificate.NotBefore.ToUniversalTime();
        var until = certificate.NotAfter.ToUniversalTime();
        if (DateTime.UtcNow > until) return $"the certificate expired at {until:u}";
        if (DateTime.UtcNow < from) return $"the certificate is not valid before {from:u}";
        return null;
    }

    /// <summary>
    /// Returns the client that a certificate belongs to, or null with the reason in <paramref name="refusal"/>.
    /// </summary>
    public RemoteClient? Identify(X509Certificate2? certificate, out string refusal)
    {
        refusal = "it has no certificate";
        if (certificate is null) return null;
        var fingerprint = ComputeFingerprint(certificate.RawDataMemory.Span);
        refusal = $"{Folder} grants nothing to the certificate with the SHA-256 {fingerprint}";
        if (_byFingerprint.GetValueOrDefault(fingerprint) is not { } client) return null;
        if (GetValidityError(certificate) is { } validityError)
        {
            refusal = $"{client.Name}: {validityError}";
            return null;
        }

        refusal = "";
        return client;
    }

    private static string ComputeFingerprint(ReadOnlySpan<byte> encoded) =>
        Convert.ToHexString(SHA256.HashData(encoded));

    /// <summary>Lists a folder without its hidden files, which come from editors and from copies in progress.</summary>
    private static IEnumerable<string> ListVisibleEntries(string folder) =>
        Directory.GetFileSystemEntries(folder) is { Length: <= MaxFiles } paths
            ? paths.Where(path => !Path.GetFileName(path).StartsWith('.')).Order(StringComparer.Ordinal)
            : throw new IOException($"it has more than {MaxFiles} files");

    /// <summary>Adds the certificates of one subfolder, whose name is the access right that they grant.</summary>
    private void AddAccessFolder(string folder)
    {
        var folderName = Path.GetFileName(folder);
        var matchingRights =
            Array.FindAll(Enum.GetValues<ClientAccess>(), each => RemoteClient.NameOf(each) == folderName);
        if (matchingRights is not [var access])
            throw new IOException("certificates belong in the folders read, use and administer");
        foreach (var path in ListVisibleEntries(folder))
            ReadOrRecordProblem(path, () => AddCertificateFile(path, access));
    }

    private void AddCertificateFile(string file, ClientAccess access)
    {
        if (!FileNamePattern().IsMatch(Path.GetFileName(file)))
            throw new IOException("name it NAME.crt, with at most 20 letters, digits, '.', '_' or '-' in NAME");
        var target = File.ResolveLinkTarget(Path.GetFullPath(file), returnFinalTarget: true)?.FullName ?? file;
        // Check the length before opening the file. A named pipe has the length zero, and opening one would block this
        // scan, and with it all later ones, so that no certificate could be revoked any more.
        var text = new FileInfo(target).Length is > 0 and <= MaxFileBytes ? File.ReadAllText(target) : "";
        var hasOneCertificate = PemEncoding.TryFind(text, out var pem)
            && text[pem.Label] == "CERTIFICATE"
            && !PemEncoding.TryFind(text.AsSpan(pem.Location.End), out _);
        if (!hasOneCertificate)
            throw new IOException("it must hold one PEM certificate, without its chain or key");
        var fingerprint = ComputeFingerprint(Convert.FromBase64String(text[pem.Base64Data]));
        var client = new RemoteClient(Path.GetFileNameWithoutExtension(file), access);
        if (_byFingerprint.TryAdd(fingerprint, client)) return;

        var other = _byFingerprint[fingerprint]?.ToString() ?? "another client";
        _byFingerprint[fingerprint] = null;
        throw new IOException($"{other} has the same certificate; delete one of them");
    }

    /// <summary>
    /// Runs <paramref name="read"/> unless the path is world-writable, and adds any failure to <see cref="Problems"/>.
    /// </summary>
    private void ReadOrRecordProblem(string path, Action read)
    {
        try
        {
            if (!OperatingSystem.IsWindows() && File.GetUnixFileMode(path).HasFlag(UnixFileMode.OtherWrite))
                throw new IOException($"every user can change it; run 'chmod o-w {path}'");
            read();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            Problems.Add($"{path}: {fault.Message}");
        }
    }

    /// <summary>
    /// Matches a valid file name. The name has at most 20 characters, because the audit trail has no room for more.
    /// </summary>
    [GeneratedRegex(@"^[A-Za-z0-9._-]{1,20}\.crt\z")]
    private static partial Regex FileNamePattern();
}
