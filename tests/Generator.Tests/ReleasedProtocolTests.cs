using Ocf.Kernel;

namespace Ocf.Generator.Tests;

/// <summary>Programs that were generated from the <c>.proto</c> files of a release keep working.</summary>
public sealed class ReleasedProtocolTests
{
    /// <summary>The newest protocol level of a release. Its nodes know nothing that is declared after it.</summary>
    private const int FrozenLevel = ProtocolLevel.Newest - 1;

    private static readonly HashSet<string> Released = Recorded("ocf.proto");

    [Fact]
    public void No_message_field_value_or_call_is_gone_or_changed()
    {
        Assert.Contains("message Heartbeat", Released);
        Assert.Empty(Released.Except(Statements(ProtoFile.Text())));
    }

    [Fact]
    public void Nothing_of_the_api_for_applications_is_gone_or_changed()
    {
        var released = Recorded("ocf_v1.proto");
        Assert.Contains("message PingResponse: bool has_quorum = 2;", released);
        Assert.Empty(released.Except(Statements(File.ReadAllText(SourceFiles.Path("docs/ocf_v1.proto")))));
    }

    [Fact]
    public void What_no_release_has_belongs_to_the_open_level() => Assert.Empty(
        from type in Declarations.All.Select(each => each.Type)
        from part in PartsOfFrozenLevels(type)
        where !Released.Contains(part)
        select $"{part} needs [Since({ProtocolLevel.Newest})]");

    private static HashSet<string> Recorded(string name) =>
    [
        .. Directory.GetFiles(SourceFiles.Path("tests/Real.Tests/Releases"), name, SearchOption.AllDirectories)
            .SelectMany(file => Statements(File.ReadAllText(file))),
    ];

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
        foreach (var line in proto.Split('\n').Select(each => each.Split("//")[0].TrimEnd()))
        {
            var text = line.Trim();
            if (line.EndsWith(" {") && line == text) yield return scope = text[..^" {".Length];
            else if (text.EndsWith(';') && !text.StartsWith("reserved "))
                yield return line == text ? text : $"{scope}: {text}";
        }
    }
}
