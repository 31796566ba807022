using System.Globalization;
using Ocf.Configuration;

namespace Ocf.Real;

/// <summary>
/// The cluster file of a node, and beside the node's records the change that was agreed on last. As long as both say
/// the same, the node passes the change on to nodes that were away.
/// </summary>
internal sealed class ConfigurationFiles(string clusterFile, string dataDirectory)
{
    private readonly string _agreed = Path.Combine(dataDirectory, "agreed-configuration");
    private readonly string _outdated = Path.Combine(dataDirectory, "outdated-configuration");

    /// <summary>What this node knows of changes, given the content of its cluster file.</summary>
    public AgreedText Read(ReadOnlySpan<byte> content)
    {
        if (!File.Exists(_agreed)) return AgreedText.None;
        var (number, text) = ReadAgreed();
        return new AgreedText(
            number, ConfigurationChange.Parse(text) is { } change && content.SequenceEqual(change.File) ? text : "");
    }

    /// <summary>The change that should have replaced this content of the cluster file; null if there is none.</summary>
    public NextConfiguration? ReadInsteadOf(ReadOnlySpan<byte> content)
    {
        // The first change may have failed between its two files.
        if (!File.Exists(_agreed)) return null;
        if (!File.Exists(_outdated) || !content.SequenceEqual(File.ReadAllBytes(_outdated))) return null;
        var (number, text) = ReadAgreed();
        return ConfigurationChange.Parse(text) is { } change
            ? new NextConfiguration(change.File, new AgreedText(number, text))
            : null;
    }

    /// <summary>
    /// Makes a change the configuration of this node. The cluster file comes first: if the machine crashes in between,
    /// the node runs the new configuration and learns its number again, and not the other way round.
    /// </summary>
    /// <returns>
    /// Why the cluster file could not be written; null if it was. A container often has it as a mount that nobody can
    /// replace. The node then remembers which content is outdated.
    /// </returns>
    public string? Write(ulong number, string text, byte[] content)
    {
        var why = default(string);
        var target = Path.GetFullPath(
            File.ResolveLinkTarget(clusterFile, returnFinalTarget: true)?.FullName ?? clusterFile);
        // If only the sync of the directory fails, the file shows the new content and a crash brings this one back.
        var former = File.Exists(target) ? File.ReadAllBytes(target) : [];
        try
        {
            DurableFile.Replace(target, content);
            DurableFile.Delete(_outdated);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            DurableFile.Replace(_outdated, former);
            why = fault.Message;
        }

        DurableFile.Replace(
            _agreed, System.Text.Encoding.UTF8.GetBytes($"{number.ToString(CultureInfo.InvariantCulture)} {text}"));
        return why;
    }

    private (ulong Number, string Text) ReadAgreed() =>
        File.ReadAllText(_agreed).Split(' ', 2) is [var digits, var text]
        && ulong.TryParse(digits, CultureInfo.InvariantCulture, out var number)
        && ConfigurationChange.Parse(text) is not null
            ? (number, text)
            : throw new StoreFault(
                $"{_agreed}: damaged; remove it, and this node asks the others for the configuration");
}
