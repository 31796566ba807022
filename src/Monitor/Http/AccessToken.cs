using System.Security.Cryptography;
using System.Text;

namespace Ocf.Monitor;

/// <summary>The shared secret of all HTTP clients. A browser sends it as the password of any user.</summary>
internal sealed class AccessToken
{
    private const int MinLength = 16, MaxLength = 1024;

    private readonly byte[] _hash;

    public AccessToken(string text, string file)
    {
        if (text.Length is < MinLength or > MaxLength || text.AsSpan().ContainsAnyExceptInRange('!', '~'))
            throw new MonitorFailure($"{file} must hold one token of {MinLength} to {MaxLength} ASCII characters "
                + "without spaces; make one with 'openssl rand -hex 32'");
        _hash = SHA256.HashData(Encoding.UTF8.GetBytes(text));
    }

    /// <summary>Whether the value of an Authorization header has the token, in the Bearer or Basic scheme.</summary>
    public bool Accepts(string authorization)
    {
        if (authorization.Split(' ', 2, StringSplitOptions.TrimEntries) is not [var scheme, var credentials])
            return false;
        return scheme.ToLowerInvariant() switch
        {
            "bearer" => Matches(Encoding.UTF8.GetBytes(credentials)),
            "basic" => Matches(PasswordOf(credentials)),
            _ => false,
        };
    }

    /// <summary>Returns the password of a Base64 <c>USER:PASSWORD</c>, or no bytes if that is malformed.</summary>
    private static byte[] PasswordOf(string credentials)
    {
        var bytes = new byte[credentials.Length];
        if (!Convert.TryFromBase64String(credentials, bytes, out var length)) return [];
        var colon = Array.IndexOf(bytes, (byte)':', 0, length);
        return colon >= 0 ? bytes[(colon + 1)..length] : [];
    }

    /// <summary>
    /// Compares hashes, which have a fixed length, so that timing does not reveal the token's length.
    /// </summary>
    private bool Matches(byte[] candidate) =>
        CryptographicOperations.FixedTimeEquals(SHA256.HashData(candidate), _hash);
}
