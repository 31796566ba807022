using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes the keys that identify an arbiter: <c>host</c>, <c>port</c> and <c>fingerprint</c>.
/// </summary>
internal static class ArbiterText
{
    /// <summary>The number of hex digits in a fingerprint.</summary>
    private const int FingerprintLength = 64;

    /// <summary>
    /// Reads the keys. <paramref name="isReal"/> is false for a simulated arbiter, which needs no fingerprint.
    /// </summary>
    public static ArbiterAddress Read(ValueReader values, MappingReader mapping, bool isReal)
    {
        var host = values.Scalar(mapping.Require("host"), "'host'");
        if (host is not null && Uri.CheckHostName(host.Value) == UriHostNameType.Unknown)
            values.Diagnostics.Error(host.Place, Codes.BadName, $"'{host.Value}' is no host name or IP address");
        var port = values.Number(mapping.Get("port"), "'port'", ArbiterAddress.DefaultPort, min: 1, ushort.MaxValue);
        var fingerprint = values.Scalar(mapping.Get("fingerprint"), "'fingerprint'");
        var isFingerprintValid = fingerprint?.Value is { } digits
            ? digits.Length == FingerprintLength && digits.All(char.IsAsciiHexDigit)
            : !isReal;
        if (!isFingerprintValid)
            values.Diagnostics.Error(
                fingerprint?.Place ?? mapping.Mapping.Place, fingerprint is null ? Codes.MissingKey : Codes.WrongType,
                "an arbiter needs a 'fingerprint' of 64 hex digits; 'ocf arbiter status' on the arbiter prints it");
        return new ArbiterAddress(host?.Value ?? "", port, fingerprint?.Value.ToLowerInvariant() ?? "");
    }

    public static MappingBuilder Write(ArbiterAddress arbiter) => new MappingBuilder()
        .Add("host", arbiter.Host)
        .AddUnless(arbiter.Port == ArbiterAddress.DefaultPort, "port", $"{arbiter.Port}")
        .Add("fingerprint", arbiter.Fingerprint == "" ? null : MappingBuilder.CreateQuotedScalar(arbiter.Fingerprint));
}
