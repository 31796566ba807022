using System.CommandLine;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>An option that limits a time, in whole seconds.</summary>
internal static class SecondsOption
{
    private const int UsualSeconds = 60;

    public static Option<int> Create(string name, string description) =>
        NumberOption.Create(name, "SECONDS", description, UsualSeconds, most: (int)OrderGiven.MaxPatience.TotalSeconds);
}
