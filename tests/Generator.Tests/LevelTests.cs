using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Tests;

namespace Ocf.Generator.Tests;

/// <summary>
/// For each protocol level that this program speaks, <c>LevelN.verified.txt</c> keeps bytes of every message and
/// record, and what they say. While the level is spoken no line may change, whatever the declarations become.
/// </summary>
public sealed class LevelTests
{
    public static TheoryData<int> Levels =>
        [.. Enumerable.Range(ProtocolLevel.Oldest, ProtocolLevel.Newest - ProtocolLevel.Oldest + 1)];

    [Theory]
    [MemberData(nameof(Levels))]
    public async Task Bytes_of_a_level_say_what_they_always_said(int level)
    {
        var file = SourceFiles.Path($"tests/Generator.Tests/Level{level}.verified.txt");
        var lines = new SortedDictionary<int, string>();
        foreach (var line in File.Exists(file) ? File.ReadAllLines(file) : [])
        {
            var parts = line.Split(' ', 4);
            var now = LineOf(Read(Convert.FromHexString(parts[2])), parts[1], level);
            var remedy = level < ProtocolLevel.Newest
                ? $"Level {level} is released, so a new field needs [Since({ProtocolLevel.Newest})]."
                : $"Delete the line from {Path.GetFileName(file)}, and renew it with OCF_ACCEPT=1.";
            Assert.True(line == now, $"{parts[1]} has changed. {remedy}\nwas: {line}\nis:  {now}");
            lines.Add(int.Parse(parts[0]), line);
        }

        foreach (var type in Samples.Numbered.Where(type => Samples.SinceOf(type) <= level))
            if (!lines.ContainsKey(Samples.TagOf(type)))
                lines.Add(Samples.TagOf(type), LineOf(SampleOf(type), type.Name, level));
        await Verify(string.Join('\n', lines.Values)).UseFileName($"Level{level}");
    }

    private static string LineOf(Event? value, string name, int level)
    {
        Assert.True(value is not null, $"{name} can no longer be read, but level {level} is still spoken");
        var bytes = Write(value, level);
        return $"{Samples.TagOf(value.GetType())} {name} {Convert.ToHexString(bytes)} {Meaning.Of(value, level)}";
    }

    /// <summary>The fullest of some samples.</summary>
    private static Event? SampleOf(Type type) => Enumerable.Range(1, 20)
        .Select(seed => (Event)Samples.Of(type, new FuzzRandom((ulong)seed)))
        .MaxBy(sample => Write(sample, ProtocolLevel.Newest).Length);

    private static Event? Read(byte[] bytes) =>
        (Event?)Composition.Codec.DecodeMessage(bytes) ?? Composition.Codec.DecodeRecord(bytes);

    private static byte[] Write(Event value, int level)
    {
        var writer = new WireWriter { Level = level };
        if (value is Message message) Codec.Encode(message, writer);
        else Codec.Encode((Record)value, writer);
        return writer.Written.ToArray();
    }
}
