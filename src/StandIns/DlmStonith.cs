using System.Globalization;
using Ocf.Client;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>
/// The stand-in for <c>dlm_stonith</c>, the helper that <c>dlm_controld</c> runs to fence a node. It succeeds once the
/// kernel may safely recover that node's locks. If it fails, <c>dlm_controld</c> runs it again.
/// </summary>
internal sealed class DlmStonith(Cluster cluster, TextWriter error, Func<string, string?> getVariable)
{
    public async Task<int> RunAsync(IReadOnlyList<string> arguments, TextReader input)
    {
        if (arguments is [DlmLaunch.CheckArgument]) return await CheckSettingsAsync();
        // dlm_controld passes no arguments, and writes the lost node's id to standard input. An environment variable
        // holds what is known about the nodes, such as their incarnations.
        var peer =
            arguments.Count == 0 ? DlmPeer.Find(getVariable(DlmPeer.EnvironmentVariable), ReadNodeId(input)) : null;
        if (peer is null)
            throw new CommandFailure(
                ExitCode.Usage, "only dlm_controld runs this, for a node that it has lost; use 'ocf fence NODE'");

        var request = new AskDlmRecovery(peer.NodeNumber, peer.Incarnation);
        var response = await RequestRecoveryAsync(request);
        // Member is the lost node's current incarnation if it is a member of the cluster, and otherwise zero.
        var initialIncarnation = response.Member;
        while (!response.MayRecover)
        {
            await Task.Delay(AskDlmRecovery.Interval);
            if (response.Refusal != "") throw new CommandFailure(ExitCode.Unsatisfied, response.Refusal);

            // The node has joined with another incarnation, so it may have rebooted. Fail, so that dlm_controld waits
            // post_join_delay for it and then runs this helper again.
            var hasRejoined = response.Member != 0 && response.Member != initialIncarnation;
            if (hasRejoined)
                throw new CommandFailure(ExitCode.Unsatisfied, $"node {peer.Id} has joined before it was fenced");

            // After a split, each side wants the other fenced, and the node with the lower id wins. If that is the
            // peer, ask for no fencing (zero). Otherwise ask for its incarnation to be fenced.
            var incarnationToFence = peer.Wins ? 0 : initialIncarnation;
            response = await RequestRecoveryAsync(request with { Fence = incarnationToFence });
        }

        return ExitCode.Success;
    }

    /// <summary>Reads the id from the line <c>node=ID</c>. Returns zero if there is no such line.</summary>
    private static int ReadNodeId(TextReader input)
    {
        while (input.ReadLine() is { } line)
            if (line.Split('=') is ["node", var text] && int.TryParse(text, CultureInfo.InvariantCulture, out var id))
                return id;
        return 0;
    }

    /// <summary>
    /// Checks the DLM's settings, and returns an OCF exit code. A problem is reported as "not installed", because "not
    /// configured" would also stop the DLM on the healthy nodes.
    /// </summary>
    private async Task<int> CheckSettingsAsync()
    {
        var file = File.Exists(DlmSettings.Path) ? await File.ReadAllLinesAsync(DlmSettings.Path) : [];
        // A request that names no node only asks whether the DLM may run in this cluster.
        var problem = DlmSettings.FindProblem(getVariable("OCF_RESKEY_args") ?? "", file)
            ?? (await RequestRecoveryAsync(new AskDlmRecovery())).Refusal;
        if (problem == "") return AgentVerdict.Success;
        await error.WriteLineAsync(AgentRun.ReasonPrefix + problem);
        return AgentVerdict.NotInstalled;
    }

    private async Task<DlmRecoveryTold> RequestRecoveryAsync(AskDlmRecovery request) =>
        (await cluster.CallAsync<DlmRecoveryTold>(request, CancellationToken.None)).Parts[0];
}
