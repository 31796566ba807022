using System.Security.Cryptography;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Groups;

namespace Ocf.Mpi;

/// <summary>
/// Submits an MPI job for <c>ocf mpi run</c>. It chooses the nodes, creates a process group for the job's messages, and
/// publishes the job as an entry of the replicated state. The launcher (<c>ocf mpi serve</c>) on each chosen node then
/// starts the ranks, which are the job's processes. The group and the entry disappear when this process ends.
/// </summary>
/// <param name="ranks">The number of ranks; null for one on each node.</param>
/// <param name="nodes">The nodes to use; null for all that have a launcher.</param>
internal sealed class JobSubmission(RankCommand command, int? ranks, string[]? nodes)
{
    private const string Remedy = "run 'systemctl enable --now ocf-mpi' or 'ocf mpi serve --user NAME'";

    /// <summary>Runs the job, and returns its exit code. <paramref name="timeout"/> limits only the start.</summary>
    public async Task<int> RunAsync(Cluster cluster, TimeSpan timeout, CancellationToken stop)
    {
        using var startTimeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
        startTimeout.CancelAfter(timeout);
        var hosts = await FindHostsAsync(cluster, startTimeout.Token);
        var size = ranks ?? hosts.Length;
        // Nobody can guess the group's name, so this process is its first member and sets its rules.
        var id = RandomNumberGenerator.GetHexString(24, lowercase: true);
        await using var group = await JobChannel.JoinAsync(cluster, id, admissionToken: "", startTimeout.Token);
        var firstView = await group.ReadAsync(startTimeout.Token).OfType<GroupMembers>()
            .FirstAsync(each => each.Members.Count > 0, startTimeout.Token);
        var secret = RandomNumberGenerator.GetBytes(32);
        var ownMemberId = firstView.Members[0].Id;
        var job = new MpiJob(id, ownMemberId, secret, size, [.. hosts.Take(size)], command);
        var entry = new HoldEntry(MpiJob.JobKeyPrefix + id, job.ToJson(), IsExclusive: false);
        TextLimit.Check(entry.Value, StateLimits.Value, "the job with its arguments and variables");
        await using var hold = await Hold.AcquireAsync(cluster.HoldConnections, entry, startTimeout.Token);
        return await new JobRunner(group, job).RunAsync(cluster, startTimeout.Token, hold.Lost, stop);
    }

    private async Task<MpiHost[]> FindHostsAsync(Cluster cluster, CancellationToken stop)
    {
        // Each launcher holds an entry whose value is its protocol version. The entry's holder is the launcher's node.
        var launchersByNode =
            (await cluster.State.ListAsync(MpiJob.LauncherKeyPrefix, stop)).ToLookup(each => each.Holder);
        var membership = await cluster.GetMembershipAsync(stop);
        string[] members = [.. membership.Members.Select(each => each.Name).Order()];
        var requested = nodes?.Select(node => NodeName.AsIn(members, node));
        string[] chosen = [.. requested ?? members.Where(launchersByNode.Contains)];
        if (chosen is [])
            throw new CommandFailure(ExitCode.Unavailable, $"MPI is off; on each node that may run ranks, {Remedy}");
        if (chosen.Distinct().Count() < chosen.Length)
            throw new CommandFailure(ExitCode.Usage, "--hosts names a node twice; for more ranks raise -n");
        if (chosen.Except(members).FirstOrDefault() is { } unknownNode)
            throw new CommandFailure(
                ExitCode.NoSuchObject,
                $"--hosts: '{unknownNode}' is none of the members: {string.Join(", ", members)}");
        return [.. chosen.Select(node => launchersByNode[node].FirstOrDefault() switch
        {
            { Value: MpiJob.ProtocolVersion } launcher => new MpiHost(node, launcher.Created),
            null => throw new CommandFailure(ExitCode.Unavailable, $"MPI is off on {node}; {Remedy} there"),
            _ => throw new CommandFailure(
                ExitCode.Unavailable, $"the launcher on {node} is of another release; leave it out with --hosts"),
        })];
    }
}
