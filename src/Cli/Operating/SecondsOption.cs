using System.CommandLine;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Creates a command-line option for a timeout in whole seconds.</summary>
internal static class SecondsOption
{
    private const int DefaultSeconds = 60;

    public static Option<int> Create(string name, string description) =>
        NumberOption.Create(
            name, "SECONDS", description, DefaultSeconds, max: (int)OrderGiven.MaxPatience.TotalSeconds);
}
