using System.Globalization;
using System.Text;
using Ocf.Configuration;

namespace Ocf.Nodes;

/// <summary>
/// Converts the address of an arbiter or a set of quorum disks to and from the text that an <see cref="Electorate"/>
/// stores.
/// </summary>
internal static class WitnessAddress
{
    public const int MaxBytes = 1000;

    private const string ArbiterTag = "arbiter";
    private const string DisksTag = "disks";

    /// <summary>
    /// Returns the address as lines of text, of which the first names the kind of witness. Returns an empty string if
    /// there is no witness, or if the text would be too long.
    /// </summary>
    public static string Format(WitnessOptions? witness)
    {
        string[] lines = witness switch
        {
            QuorumDeviceOptions { Arbiter: var (host, port, key) } =>
                [ArbiterTag, host, port.ToString(CultureInfo.InvariantCulture), key],
            QuorumDiskOptions disk => [DisksTag, .. disk.Devices],
            _ => [],
        };
        var text = string.Join('\n', lines);
        return Encoding.UTF8.GetByteCount(text) <= MaxBytes ? text : "";
    }

    /// <summary>Parses the text that <see cref="Format"/> returns. Returns null if it names no witness.</summary>
    public static WitnessOptions? Parse(string address) => address.Split('\n') switch
    {
        [ArbiterTag, var host, var port, var key]
            when ushort.TryParse(port, CultureInfo.InvariantCulture, out var number)
            => new QuorumDeviceOptions(new ArbiterAddress(host, number, key)),
        [DisksTag, .. { Length: > 0 and <= QuorumDiskOptions.MaxDevices } paths] => new QuorumDiskOptions(paths),
        _ => null,
    };
}
