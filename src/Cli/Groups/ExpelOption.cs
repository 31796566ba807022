using System.CommandLine;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Cli;

/// <summary>
/// <c>--on-expel</c>: a script that a group member runs when it is expelled. RSCT calls it the deactivate script.
/// </summary>
internal static class ExpelOption
{
    public static Option<string> Create() => new("--on-expel")
    {
        Description = "A shell command that is run if another member expels this one",
        HelpName = "COMMAND",
    };

    /// <summary>Waits for the end of a membership, and runs the script if that end is an expulsion.</summary>
    public static async Task WatchAsync(Task membership, string? script, CancellationToken stop)
    {
        try
        {
            await membership;
        }
        catch (RequestRefusedException refused) when (refused.Reason == RefusalReason.Expelled && script is not null)
        {
            // The script holds no lock or election, so it has no fencing token and nothing that could be lost.
            await ExclusiveCommandRunner.RunAsync(["/bin/sh", "-c", script], token: 0, held: null, stop);
            throw;
        }
    }
}
