namespace Ocf.Generator.Tests;

/// <summary>One change to bytes, of the kinds that broken programs and attackers make.</summary>
internal static class Mutation
{
    private static readonly byte[] Extremes = [0, 1, 0x7f, 0x80, 0xff];

    public static byte[] Of(byte[] bytes, byte[] other, FuzzRandom dice)
    {
        var at = dice.Below(bytes.Length + 1);
        var end = at + dice.Below(bytes.Length - at + 1);
        var (before, part, after) = (bytes[..at], bytes[at..end], bytes[end..]);
        return dice.Below(7) switch
        {
            0 => [.. before, .. after],
            1 => before,
            2 => [.. before, .. part, .. part, .. after],
            3 => [.. before, .. other[dice.Below(other.Length)..], .. after],
            4 => [.. before, .. Enumerable.Range(0, dice.Below(12)).Select(_ => (byte)dice.Below(256)), .. bytes[at..]],
            5 => Change(bytes, at, _ => Extremes[dice.Below(Extremes.Length)]),
            _ => Change(bytes, at, value => (byte)(value ^ 1 << dice.Below(8))),
        };
    }

    private static byte[] Change(byte[] bytes, int at, Func<byte, byte> change)
    {
        byte[] changed = [.. bytes];
        if (at < changed.Length) changed[at] = change(changed[at]);
        return changed;
    }
}
