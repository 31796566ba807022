using System.CommandLine;

namespace Ocf.Monitor;

/// <summary>The faces of the monitor: each adds its routes and its background work.</summary>
internal static class Faces
{
    public static void Add(ParseResult parsed, Routes routes, List<Func<CancellationToken, Task>> work, TextWriter log)
    {
    }
}
