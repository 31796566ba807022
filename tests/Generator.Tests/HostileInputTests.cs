using System.Globalization;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Tests;

namespace Ocf.Generator.Tests;

/// <summary>
/// Whatever bytes come, decoding gives a message or nothing, throws nothing, and allocates no more than the bytes
/// justify. <c>OCF_INPUTS</c> says how many inputs to try, if not the usual number.
/// </summary>
public sealed class HostileInputTests
{
    private static readonly int UsualInputs = Sweep.IsRelease ? 10_000_000 : 100_000;
    private const int SamplesOfEach = 20;

    /// <summary>An element of a list has two bytes at least, and becomes an object with its fields.</summary>
    private const int MemoryOfOneByte = 40;

    /// <summary>What the largest message takes if all its fields are absent.</summary>
    private const int MemoryOfNothing = 1000;

    [Fact]
    public void Mutated_bytes_give_a_message_or_nothing_for_little_memory()
    {
        var count = int.Parse(
            Environment.GetEnvironmentVariable("OCF_INPUTS") ?? $"{UsualInputs}", CultureInfo.InvariantCulture);
        var dice = new FuzzRandom(1);
        var samples = (
            from type in Samples.Numbered
            from _ in Enumerable.Range(0, SamplesOfEach)
            select Write((Event)Samples.Of(type, dice))).ToList();
        var understood = 0;
        for (var i = 0; i < count; i++)
        {
            var bytes = samples[dice.Below(samples.Count)];
            for (var changes = dice.Below(4); changes >= 0; changes--)
                bytes = Mutation.Of(bytes, samples[dice.Below(samples.Count)], dice);
            if (Read(bytes) is not { } read) continue;
            understood++;
            // What was understood is a value like any other.
            var again = Write(read);
            Assert.True(Equals(read, Read(again)), $"{read.GetType()} of {Convert.ToHexString(bytes)}");
        }

        Assert.InRange(understood, count / 20, count * 19 / 20);
    }

    private static (Event? Read, long Memory) Measure(byte[] bytes)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        var read = (Event?)Composition.Codec.DecodeMessage(bytes) ?? Composition.Codec.DecodeRecord(bytes);
        return (read, GC.GetAllocatedBytesForCurrentThread() - before);
    }

    private static Event? Read(byte[] bytes)
    {
        try
        {
            // The runtime allocates now and then on its own account, but not each time.
            var (read, memory) = new[] { Measure(bytes), Measure(bytes), Measure(bytes) }.MinBy(each => each.Memory);
            if (memory <= MemoryOfNothing + MemoryOfOneByte * bytes.Length) return read;
        }
        catch (Exception fault) when (fault is not Xunit.Sdk.XunitException)
        {
            throw new InvalidOperationException($"cannot take {Convert.ToHexString(bytes)}", fault);
        }

        Assert.Fail($"too much memory for {bytes.Length} bytes: {Convert.ToHexString(bytes)}");
        return null;
    }

    private static byte[] Write(Event value)
    {
        var writer = new WireWriter();
        if (value is Message message) Codec.Encode(message, writer);
        else Codec.Encode((Record)value, writer);
        return writer.Written.ToArray();
    }
}
