using Ocf.Real;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>Finds the calls in an installed resource agent that will fail under Ocf, for <c>ocf doctor</c>.</summary>
/// <remarks>
/// Agents call Pacemaker's command-line tools, which Ocf replaces with stand-ins. A call fails if the stand-in does not
/// support it, or if the agent calls the tool by an absolute path at which the stand-in is not linked.
/// </remarks>
internal static class AgentCompatibilityCheck
{
    private const string LinkRemedy = "on each node, uninstall Pacemaker's tools and run 'ocf agent link {0}'";

    public static IEnumerable<(string Kind, string Problem, string Remedy)> FindProblems(string agent)
    {
        if (AgentName.TryParse(agent) is not { IsService: false } name) yield break;
        // Skip the agent of the kernel's lock manager (DLM). It has one unsupported call, but makes it only with a
        // version of dlm_controld that does not itself report when partitions merge.
        if (agent == KernelDlm.Agent) yield break;
        var path = name.GetPathUnder(AgentHost.StandardRoot);
        if (ProgramFile.WhyNotRunnable(path) is not null) yield break;
        var calls = AgentSourceScanner.FindCalls(path);
        var unsupportedCalls = calls.Select(each => each.FindUnsupportedPart()).OfType<string>().Distinct();
        foreach (var call in unsupportedCalls)
            yield return (
                "unsupported-call", $"{agent} calls '{call}', which Ocf does not support",
                "try the agent without data that matter; 'ocf status' shows whether it reaches that call");
        foreach (var program in calls.Select(each => each.Program).Distinct())
            if (Path.IsPathRooted(program) && !StandInProgram.IsLinkedAt(program))
                yield return (
                    "unlinked-tool", $"{agent} calls {program} by its path, which does not lead to Ocf",
                    string.Format(LinkRemedy, Path.GetDirectoryName(program)));
        // DRBD's handler is a separate script, which the scan of the agent does not see.
        if (name is { Provider: "linbit", Type: "drbd" } && !StandInProgram.IsLinkedAt("/usr/sbin/cibadmin"))
            yield return (
                "unlinked-tool", "DRBD's fence-peer handler calls /usr/sbin/cibadmin, which does not lead to Ocf",
                string.Format(LinkRemedy, "/usr/sbin"));
    }
}
