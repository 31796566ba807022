using System.Text;
using CsCheck;
using Ocf.Kernel;

namespace Ocf.Tests.Kernel;

public sealed class WireTests
{
    [Fact]
    public void Numbers_and_texts_come_back_as_they_went() =>
        Gen.Select(Gen.ULong, Gen.Long, Gen.String).Sample((unsigned, signed, text) =>
        {
            var writer = new WireWriter();
            writer.UInt(unsigned);
            writer.UInt(WireWriter.ZigZag(signed));
            writer.Text(text);
            var reader = new WireReader(writer.Written);
            return reader.UInt() == unsigned && reader.Int() == signed
                && reader.Text(60_000) == Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)) && reader.IsComplete;
        });

    [Fact]
    public void Reading_past_the_end_fails_once_and_for_all()
    {
        var reader = new WireReader([5]);
        Assert.Equal(0UL, reader.Fixed64());
        Assert.True(reader.Failed);
        Assert.Equal(0UL, reader.UInt());
        Assert.False(reader.IsComplete);
    }

    [Theory]
    [InlineData(127)]
    [InlineData(128)]
    [InlineData(16_383)]
    [InlineData(16_384)]
    public void A_part_of_any_length_has_its_length_before_it(int length)
    {
        var writer = new WireWriter();
        var part = writer.Begin(10);
        for (var i = 0; i < length; i++) writer.UInt((ulong)i % 100);
        writer.End(part);
        var reader = new WireReader(writer.Written);
        Assert.Equal(10u, reader.Key());
        var rest = reader.Enter();
        for (var i = 0; i < length; i++) Assert.Equal((ulong)i % 100, reader.UInt());
        Assert.True(reader.IsAtEnd);
        reader.Leave(rest);
        Assert.True(reader.IsComplete);
    }

    [Fact]
    public void The_bytes_of_a_part_do_not_depend_on_the_parts_that_were_written_before()
    {
        var used = new WireWriter(capacity: 1);
        int[] lengths = [0, 1, 124, 125, 127, 128, 16_380, 16_384];
        foreach (var length in lengths.SelectMany(first => lengths.SelectMany(second => new[] { first, second })))
            Assert.Equal(Write(new WireWriter(), length), Write(used, length));

        static byte[] Write(WireWriter writer, int length)
        {
            writer.Clear();
            var outer = writer.Begin(10);
            var inner = writer.Begin(10);
            for (var i = 0; i < length; i++) writer.UInt((ulong)i % 100);
            writer.End(inner);
            writer.EndAlways(outer);
            return writer.Written.ToArray();
        }
    }

    [Fact]
    public void A_text_is_cut_between_characters()
    {
        var writer = new WireWriter();
        writer.Text("ab\u00e9\U0001f600", 7);
        Assert.Equal("ab\u00e9", new WireReader(writer.Written).Text(7));
    }

    [Theory]
    [InlineData(new byte[] { 2, 0xc3, 0x28 })]
    [InlineData(new byte[] { 3, 65, 65 })]
    [InlineData(new byte[] { 5, 65, 65, 65, 65, 65 })]
    public void A_text_that_is_not_utf8_or_whole_or_short_enough_is_refused(byte[] bytes)
    {
        var reader = new WireReader(bytes);
        Assert.Equal("", reader.Text(4));
        Assert.True(reader.Failed);
    }

    [Fact]
    public void A_list_longer_than_its_bound_is_refused_before_it_is_allocated()
    {
        var reader = new WireReader([3, 1, 2, 3]);
        ulong[]? list = null;
        Assert.False(reader.MakeRoom(ref list, 10, 2, numbers: true));
        Assert.Null(list);
        Assert.True(reader.Failed);
    }

    [Fact]
    public void A_number_of_more_than_64_bits_is_refused()
    {
        var reader = new WireReader([0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x02]);
        reader.UInt();
        Assert.True(reader.Failed);
    }
}
