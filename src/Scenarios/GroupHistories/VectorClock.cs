namespace Ocf.Scenarios;

/// <summary>A vector clock: one message sequence number per process, initially zero.</summary>
internal sealed class VectorClock
{
    private int[] _numbers = [];

    public int this[TrackedProcess process] => process.Index < _numbers.Length ? _numbers[process.Index] : 0;

    public VectorClock Copy() => new() { _numbers = [.. _numbers] };

    /// <summary>Raises the process's entry to the given number, unless it is higher already.</summary>
    public void Raise(TrackedProcess process, int number)
    {
        if (process.Index >= _numbers.Length) Array.Resize(ref _numbers, process.Index + 1);
        _numbers[process.Index] = Math.Max(_numbers[process.Index], number);
    }

    /// <summary>Merges another clock into this one, keeping the maximum of each entry.</summary>
    public void Raise(VectorClock other)
    {
        if (other._numbers.Length > _numbers.Length) Array.Resize(ref _numbers, other._numbers.Length);
        for (var i = 0; i < other._numbers.Length; i++) _numbers[i] = Math.Max(_numbers[i], other._numbers[i]);
    }
}
