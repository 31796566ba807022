using Ocf.Kernel;

namespace Ocf.Generator.Tests;

/// <summary>Programs that were generated from the <c>ocf.proto</c> of a release keep working.</summary>
public sealed class ReleasedProtocolTests
{
    /// <summary>The newest protocol level of a release. Its nodes know nothing that is declared after it.</summary>
    private const int FrozenLevel = ProtocolLevel.Newest - 1;

    private static readonly HashSet<string> Released =
    [
        .. Directory.GetFiles(SourceFiles.Path("tests/Real.Tests/Releases"), "ocf.proto", SearchOption.AllDirectories)
            .SelectMany(file => Statements(File.ReadAllText(file))),
    ];

    [Fact]
    public void No_message_field_value_or_call_is_gone_or_changed()
    {
        Assert.Contains("message Heartbeat", Released);
        Assert.Empty(Released.Except(Statements(ProtoFile.Text())));
    }

    [Fact]
    public void What_no_release_has_belongs_to_the_open_level() => Assert.Empty(
        from type in Declarations.All.Select(each => each.Type)
        from part in PartsOfFrozenLevels(type)
        where !Released.Contains(part)
        select $"{part} needs [Since({ProtocolLevel.Newest})]");

    /// <summary>A type without a number has the level of the field that holds it.</summary>
    private static IEnumerable<string> PartsOfFrozenLevels(Declaration type)
    {
        var message = $"message {type.Name}";
        if (type.Since > FrozenLevel || (type.Tag is null && !Released.Contains(message))) return [];
        return type.Fields.Where(field => field.Since <= FrozenLevel)
            .Select(field => $"{message}: {ProtoFile.LineOf(field)}").Prepend(message);
    }

    /// <summary>Each line behind the name of its message, enumeration or service.</summary>
    private static IEnumerable<string> Statements(string proto)
    {
        var scope = "";
        foreach (var line in proto.Split('\n'))
        {
            var text = line.Trim();
            if (line.EndsWith(" {") && line == text) yield return scope = text[..^" {".Length];
            else if (text.EndsWith(';') && !text.StartsWith("reserved ") && !text.StartsWith("//"))
                yield return line == text ? text : $"{scope}: {text}";
        }
    }
}
