using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Formats a claim as one line, including its deadline.</summary>
internal static class ClaimText
{
    public static string Format(Claim claim)
    {
        if (!claim.HasDeadline) return claim.That.Text;
        if (claim.Kind == ClaimKind.Recovers)
            return $"{claim.That.Text} within {HumanFormat.ExactDuration(claim.Within)}, and from then on";
        var hold = claim.Hold > TimeSpan.Zero ? $", for {HumanFormat.ExactDuration(claim.Hold)}" : "";
        return $"{claim.That.Text} within {HumanFormat.ExactDuration(claim.Within)}{hold}";
    }
}
