using Ocf.Real;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>For <c>ocf doctor</c>: the calls of an installed agent that will fail under Ocf.</summary>
internal static class StandInSurvey
{
    private const string LinkRemedy = "on each node, uninstall Pacemaker's tools and run 'ocf agent link {0}'";

    public static IEnumerable<(string Kind, string Problem, string Remedy)> Of(string agent)
    {
        if (AgentName.TryParse(agent) is not { IsService: false } name) yield break;
        // This agent's only unsupported call is for versions of dlm_controld that do not report a merge themselves.
        if (agent == KernelDlm.Agent) yield break;
        var path = name.PathUnder(AgentHost.StandardRoot);
        if (ProgramFile.WhyNotRunnable(path) is not null) yield break;
        var calls = AgentSource.CallsIn(path);
        foreach (var call in calls.Select(each => each.Unsupported()).OfType<string>().Distinct())
            yield return (
                "unsupported-call", $"{agent} calls '{call}', which Ocf does not support",
                "try the agent without data that matter; 'ocf status' shows whether it reaches that call");
        foreach (var program in calls.Select(each => each.Program).Distinct())
            if (Path.IsPathRooted(program) && !StandInProgram.IsLinkedAt(program))
                yield return (
                    "unlinked-tool", $"{agent} calls {program} by its path, which does not lead to Ocf",
                    string.Format(LinkRemedy, Path.GetDirectoryName(program)));
        if (name is { Provider: "linbit", Type: "drbd" } && !StandInProgram.IsLinkedAt("/usr/sbin/cibadmin"))
            yield return (
                "unlinked-tool", "DRBD's fence-peer handler calls /usr/sbin/cibadmin, which does not lead to Ocf",
                string.Format(LinkRemedy, "/usr/sbin"));
    }
}
