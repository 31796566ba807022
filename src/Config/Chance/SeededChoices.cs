using System.Numerics;

namespace Ocf.Scenarios;

/// <summary>
/// Pseudo-random choices from a seed. Each stream is a xoshiro256** generator, initialised by SplitMix64 from the seed
/// and the stream's name. Both are implemented here, because no library guarantees the same numbers across versions.
/// </summary>
public sealed class SeededChoices(ulong seed) : IChoices
{
    private Generator[] _streams = new Generator[64];
    private int _streamCount;

    public int Open(string domain, string owner)
    {
        if (_streamCount == _streams.Length) Array.Resize(ref _streams, _streamCount * 2);
        var state = seed ^ StableHash.Of(owner, StableHash.Of("/", StableHash.Of(domain)));
        _streams[_streamCount] = new Generator(
            NextSplitMix64(ref state), NextSplitMix64(ref state), NextSplitMix64(ref state), NextSplitMix64(ref state));
        return _streamCount++;
    }

    public long Choose(int stream, long count)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        if (count == 1) return 0;
        // The high 64 bits of the 128-bit product scale the random number to the range from 0 to count - 1.
        return (long)Math.BigMul(_streams[stream].Next(), (ulong)count, out _);
    }

    private static ulong NextSplitMix64(ref ulong state)
    {
        unchecked
        {
            state += 0x9e3779b97f4a7c15;
            var mixed = (state ^ (state >> 30)) * 0xbf58476d1ce4e5b9;
            mixed = (mixed ^ (mixed >> 27)) * 0x94d049bb133111eb;
            return mixed ^ (mixed >> 31);
        }
    }

    /// <summary>The xoshiro256** generator. The four parameters are its mutable state.</summary>
    private struct Generator(ulong a, ulong b, ulong c, ulong d)
    {
        public ulong Next()
        {
            unchecked
            {
                var result = BitOperations.RotateLeft(b * 5, 7) * 9;
                var shifted = b << 17;
                c ^= a;
                d ^= b;
                b ^= c;
                a ^= d;
                c ^= shifted;
                d = BitOperations.RotateLeft(d, 45);
                return result;
            }
        }
    }
}
