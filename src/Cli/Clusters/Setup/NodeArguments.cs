using System.CommandLine;
using Ocf.Configuration;

namespace Ocf.Cli;

/// <summary>
/// Parses nodes on a command line: <c>alice=10.0.0.1</c>, or <c>alice addr=10.0.0.1</c> as for <c>pcs</c>.
/// </summary>
internal static class NodeArguments
{
    private const string PcsAddressPrefix = "addr=";

    public static Argument<string[]> Argument() => new("NODE")
    {
        Description = "A host name, or NAME=ADDRESS[:PORT]; commas separate the addresses of several networks",
        Arity = ArgumentArity.OneOrMore,
    };

    public static NodeConfiguration[] Parse(string[] words)
    {
        var nodes = new List<(string Name, List<string> Addresses)>();
        foreach (var word in words)
        {
            if (word.StartsWith('-')) throw new CommandFailure(ExitCode.Usage, $"there is no option '{word}'");
            var parts = word.Split('=', 2);
            // An "addr=" word belongs to the preceding node. Any other word begins a new node.
            var beginsNode = !word.StartsWith(PcsAddressPrefix, StringComparison.Ordinal) || nodes.Count == 0;
            if (beginsNode) nodes.Add((parts[0], []));
            if (parts is [_, var addresses]) nodes[^1].Addresses.AddRange(addresses.Split(','));
        }

        // A node without an address is reached by its name.
        return [.. nodes.Select(node =>
            CreateNode(node.Name, [.. node.Addresses.DefaultIfEmpty(node.Name).Select(SplitHostAndPort)]))];
    }

    /// <summary>
    /// Splits an address into host and optional port. An IPv6 address needs brackets if a port follows.
    /// </summary>
    public static (string Host, int? Port) SplitHostAndPort(string text)
    {
        var colon = text.LastIndexOf(':');
        // Several colons mean an IPv6 address, which has a port only if the last colon follows the closing bracket.
        var hasPort = colon > 0 && (text.IndexOf(':') == colon || text[colon - 1] == ']');
        if (!hasPort) return (text.Trim('[', ']'), null);
        return ushort.TryParse(text[(colon + 1)..], out var port) && port > 0
            ? (text[..colon].Trim('[', ']'), port)
            : throw new CommandFailure(ExitCode.Usage, $"'{text}' needs a port from 1 to 65535 after the colon");
    }

    private static NodeConfiguration CreateNode(string name, (string Host, int? Port)[] addresses)
    {
        var ports = addresses.Select(each => each.Port).OfType<int>().Distinct().ToList();
        if (ports.Count > 1) throw new CommandFailure(ExitCode.Usage, $"'{name}' needs the same port in all networks");
        var port = ports.Count == 1 ? ports[0] : NodeConfiguration.DefaultPort;
        return new(name, Votes: 1, addresses[0].Host, port)
        {
            FurtherAddresses = [.. addresses[1..].Select(each => each.Host)],
        };
    }
}
