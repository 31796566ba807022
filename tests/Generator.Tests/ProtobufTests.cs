using Google.Protobuf;
using Google.Protobuf.Reflection;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Protobuf;
using Ocf.Tests;

namespace Ocf.Generator.Tests;

/// <summary>
/// Google's code, made from <c>ocf.proto</c> by its compiler, and ours understand each other's bytes.
/// </summary>
public sealed class ProtobufTests
{
    private const int SamplesOfEach = 200;

    public static TheoryData<string> Names => [.. Samples.Numbered.Select(type => type.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    [Slow]
    public void Google_reads_what_we_write_and_we_what_Google_writes(string name)
    {
        var (type, descriptor) = Find(name);
        for (var seed = 0UL; seed < SamplesOfEach; seed++)
        {
            var ours = Samples.Of(type, new FuzzRandom(seed));
            var theirs = descriptor.Parser.ParseFrom(FieldsOf(ours));
            Assert.Equal(Meaning.Of(ours), Meaning.Of(theirs));
            Assert.Equal(ours, Read(type, theirs.ToByteArray()));
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Fields_that_a_later_release_adds_are_passed_over(string name)
    {
        var (type, _) = Find(name);
        var ours = Samples.Of(type, new FuzzRandom(1));
        // Numbers that no type of ours has: a varint, eight bytes, a text, four bytes.
        byte[] added =
            [0x80, 0x7d, 5, 0x89, 0x7d, 1, 2, 3, 4, 5, 6, 7, 8, 0x92, 0x7d, 2, 65, 66, 0x9d, 0x7d, 1, 2, 3, 4];
        Assert.Equal(ours, Read(type, [.. added, .. FieldsOf(ours), .. added]));
    }

    private static (Type Type, MessageDescriptor Descriptor) Find(string name) => (
        Samples.Numbered.Single(type => type.Name == name),
        OcfReflection.Descriptor.FindTypeByName<MessageDescriptor>(name));

    private static byte[] FieldsOf(object value)
    {
        var writer = new WireWriter();
        if (value is Message message) message.Encode(writer);
        else ((Record)value).Encode(writer);
        return writer.Written.ToArray();
    }

    private static object? Read(Type type, byte[] fields)
    {
        var writer = new WireWriter();
        writer.UInt((ulong)Samples.TagOf(type));
        byte[] bytes = [.. writer.Written, .. fields];
        return type.IsAssignableTo(typeof(Message))
            ? Composition.Codec.DecodeMessage(bytes)
            : Composition.Codec.DecodeRecord(bytes);
    }
}
