using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Provides the help text that explains a failed claim or invariant in a list of findings.</summary>
internal static class ClaimHelp
{
    public static string HelpFor(ClaimReport claim, Testbed testbed) => claim.Kind switch
    {
        "always" => "The claim must hold after every event of every run.",
        "never" => "What the claim says must hold after no event of any run.",
        "eventually" => "The claim must come true in time in every run.",
        "recovers" => "The claim must be true by its deadline and stay true, in every run.",
        "sometimes" => "The claim must come true in one run at least: else the scenario tests less than it says.",
        _ => testbed.AllPromises.FirstOrDefault(invariant => invariant.Id == claim.Id)?.Help
            ?? "An invariant that holds in every run of every scenario.",
    };
}
