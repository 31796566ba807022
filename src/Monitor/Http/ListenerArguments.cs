using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Ocf.Monitor;

/// <summary>Reads <c>--listen</c>, <c>--tls-cert</c> and <c>--tls-key</c>, also for the gRPC gateway.</summary>
/// <param name="createException">Creates the calling program's exception for an invalid command line.</param>
internal sealed class ListenerArguments(Func<string, Exception> createException)
{
    private const int MaxFileLength = 65536;
    private const UnixFileMode OtherUsersAccess = UnixFileMode.OtherRead | UnixFileMode.OtherWrite;

    /// <summary>
    /// Waits until this machine has the listen address, which at boot may be assigned after the service starts.
    /// </summary>
    /// <returns>False if the program was asked to stop meanwhile.</returns>
    public static async Task<bool> WaitForAddressAsync(IPEndPoint endpoint, TextWriter log, CancellationToken stop)
    {
        if (!IsAddressUnavailable(endpoint.Address)) return true;
        await log.WriteLineAsync(
            $"waiting for an address: no interface of this machine has the address {endpoint.Address} of --listen");
        while (IsAddressUnavailable(endpoint.Address) && !stop.IsCancellationRequested)
            await Task.Delay(500, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return !stop.IsCancellationRequested;
    }

    /// <summary>
    /// Parses an IP address with a mandatory port. .NET's parser alone would accept <c>9664</c> as an address, and
    /// treat a missing port as port 0.
    /// </summary>
    public IPEndPoint ParseAddress(string text, int examplePort)
    {
        if (IPEndPoint.TryParse(text, out var address))
        {
            var isIPv6WithPort = text.Contains("]:");
            if (isIPv6WithPort || text == $"{address.Address.MapToIPv4()}:{address.Port}") return address;
        }

        throw createException(
            $"--listen needs an IP address and a port, such as 127.0.0.1:{examplePort} or [::1]:{examplePort}, "
            + $"not '{text}'");
    }

    /// <summary>
    /// Loads a PEM certificate with its chain and key. Without a key file, the key must be in the certificate's file.
    /// Returns null if no certificate is given.
    /// </summary>
    public SslStreamCertificateContext? LoadCertificate(string? file, string? keyFile)
    {
        if (file is null) return keyFile is null ? null : throw createException("--tls-key needs --tls-cert");
        try
        {
            var text = ReadFile(file, isSecret: false);
            var chain = new X509Certificate2Collection();
            chain.ImportFromPem(text);
            if (keyFile is null && !text.Contains("PRIVATE KEY"))
                throw createException($"{file} holds no private key; name the key's file with --tls-key");
            var leaf = X509Certificate2.CreateFromPem(text, ReadFile(keyFile ?? file, isSecret: true));
            return SslStreamCertificateContext.Create(leaf, chain, offline: true);
        }
        catch (Exception fault) when (fault is CryptographicException or ArgumentException or NotSupportedException)
        {
            throw createException(
                $"{file} must hold a PEM certificate, and {keyFile ?? file} its unencrypted PEM key: {fault.Message}");
        }
    }

    /// <summary>Reads a small text file. A secret file is rejected if every user may read or write it.</summary>
    public string ReadFile(string file, bool isSecret)
    {
        try
        {
            using var stream = File.OpenRead(file);
            if (isSecret && !OperatingSystem.IsWindows()
                && (File.GetUnixFileMode(stream.SafeFileHandle) & OtherUsersAccess) > 0)
                throw createException($"every user has access to {file}; run 'chmod o= {file}'");
            var text = new char[MaxFileLength + 1];
            var length = new StreamReader(stream).ReadBlock(text);
            return length <= MaxFileLength ? new string(text, 0, length)
                : throw createException($"{file} is longer than {MaxFileLength} bytes; is it the right file?");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw createException($"cannot read {file} as user {Environment.UserName}: {fault.Message}");
        }
    }

    /// <summary>Whether no interface has the address, which is tested by binding a socket to it.</summary>
    private static bool IsAddressUnavailable(IPAddress address)
    {
        try
        {
            using var trial = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            trial.Bind(new IPEndPoint(address, 0));
            return false;
        }
        catch (SocketException fault)
        {
            return fault.SocketErrorCode == SocketError.AddressNotAvailable;
        }
    }
}
