namespace Ocf.Generator.Tests;

/// <summary>The same numbers for the same seed on every machine and in every release (SplitMix64).</summary>
internal sealed class FuzzRandom(ulong seed)
{
    private ulong _state = seed;

    public ulong Next()
    {
        unchecked
        {
            var mixed = _state += 0x9e3779b97f4a7c15;
            mixed = (mixed ^ mixed >> 30) * 0xbf58476d1ce4e5b9;
            mixed = (mixed ^ mixed >> 27) * 0x94d049bb133111eb;
            return mixed ^ mixed >> 31;
        }
    }

    public int Below(int limit) => (int)(Next() % (ulong)limit);

    /// <summary>Of any length in bits, so that each length on the wire occurs.</summary>
    public ulong Number(ulong max = ulong.MaxValue)
    {
        var value = Next() >> Below(64);
        return max == ulong.MaxValue ? value : value % (max + 1);
    }
}
