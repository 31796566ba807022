using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>What S1 and S2 do not demand for an agent whose demotion only records the role.</summary>
internal static class Switchovers
{
    public static Exemption WithoutStop { get; } = new(
        "switchover-without-stop",
        "An agent with `primary-until-stopped` is demoted, and no stop of that instance is ordered, or due "
        + "by a standby. It reports the unpromoted role, so another instance is promoted beside it.");

    /// <summary>Whether only such former primaries make the promoted instances too many.</summary>
    public static bool Exempt(ITruth truth, Resource resource, NodeSet promoted) =>
        (promoted - truth.Promotion(resource.Index).SwitchedOver).Count <= resource.MaxPromoted
        && truth.Exemptions.Grant(WithoutStop);
}
