using System.CommandLine;
using Ocf.Configuration;

namespace Ocf.Cli;

/// <summary>
/// Parses nodes on a command line: <c>alice=10.0.0.1</c>, or <c>alice addr=10.0.0.1</c> as for <c>pcs</c>.
/// </summary>
internal static class NodeWords
{
    private const string PcsAddress = "addr=";

    public static Argument<string[]> Argument() => new("NODE")
    {
        Description = "A host name, or NAME=ADDRESS[:PORT]; commas separate the addresses of several networks",
        Arity = ArgumentArity.OneOrMore,
    };

    public static NodeConfiguration[] Read(string[] words)
    {
        var nodes = new List<(string Name, List<string> Addresses)>();
        foreach (var word in words)
        {
            if (word.StartsWith('-')) throw new CommandFailure(ExitCode.Usage, $"there is no option '{word}'");
            var parts = word.Split('=', 2);
            if (!word.StartsWith(PcsAddress, StringComparison.Ordinal) || nodes.Count == 0) nodes.Add((parts[0], []));
            if (parts is [_, var addresses]) nodes[^1].Addresses.AddRange(addresses.Split(','));
        }

        return [.. nodes.Select(node =>
            NodeOf(node.Name, [.. node.Addresses.DefaultIfEmpty(node.Name).Select(Split)]))];
    }

    /// <summary>
    /// Splits an address into host and optional port. An IPv6 address needs brackets if a port follows.
    /// </summary>
    public static (string Host, int? Port) Split(string text)
    {
        var colon = text.LastIndexOf(':');
        if (colon <= 0 || (text.IndexOf(':') != colon && text[colon - 1] != ']')) return (text.Trim('[', ']'), null);
        return ushort.TryParse(text[(colon + 1)..], out var port) && port > 0
            ? (text[..colon].Trim('[', ']'), port)
            : throw new CommandFailure(ExitCode.Usage, $"'{text}' needs a port from 1 to 65535 after the colon");
    }

    private static NodeConfiguration NodeOf(string name, (string Host, int? Port)[] addresses) =>
        addresses.Select(each => each.Port).OfType<int>().Distinct().DefaultIfEmpty(NodeConfiguration.DefaultPort)
            .ToList() is [var port]
            ? new(
                name,
                Votes: 1,
                addresses[0].Host,
                port) { FurtherAddresses = [.. addresses[1..].Select(each => each.Host)] }
            : throw new CommandFailure(ExitCode.Usage, $"'{name}' needs the same port in all networks");
}
