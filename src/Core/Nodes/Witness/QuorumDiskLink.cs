using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// A witness on up to three shared disks (paper 4.2.4). The node that claims the vote checks its own claim as an
/// arbiter would, and then updates the ledger of grants using the two phases of Disk Paxos. In each phase it writes its
/// own sector and then reads all others, on a majority of the devices, so at least one of two competing nodes sees the
/// other.
/// </summary>
/// <remarks>
/// A claim is a view's request for the vote, and the ledger lists the votes granted so far. A node's register is its
/// Disk Paxos state in its sector. A device is "reached" while its reads and writes succeed.
/// <para>
/// Each device has a tag (a short id), and an identity packs the tags of a set of devices into one number. A claim
/// names the identity that the cluster has enrolled, and only a majority of those devices can grant it.
/// </para>
/// After each read, <see cref="AdvanceClaim"/> takes the next of these steps:
/// <list type="number">
/// <item>Check the claim against the latest ledger, and against the claims of other nodes.</item>
/// <item>Phase one: write a ballot that is higher than all others (<c>Promised</c>).</item>
/// <item>Phase two: once a majority of the devices has that ballot, write the ledger with the new grant.</item>
/// <item>Once a majority of the devices has that ledger, the vote is granted.</item>
/// </list>
/// A higher ballot of another node ends the attempt, and this node starts over after a delay.
/// </remarks>
internal sealed class QuorumDiskLink(NodeId self, ulong incarnation, IReadOnlyList<string> paths, Func<long> nextCallId)
    : IWitnessLink
{
    private static readonly FindingKind Unusable = new(
        "quorum-disk-unusable", "cannot use the quorum disk {disk}: {why}",
        "fix the disk, or the path of that node to it");

    private static readonly FindingKind NamedTwice = new(
        "quorum-disk-named-twice", "finds the same quorum disk under two paths; {remedy}", "name each disk once");

    // The configured devices, and then the former ones whose vote the view needs.
    private readonly List<QuorumDiskDevice> _devices =
        [.. paths.Select(path => new QuorumDiskDevice(self, path, nextCallId))];

    // Chooses among competing claims, from the reports in the other nodes' sectors.
    private readonly VoteContest _contest = new();

    // By node index: the highest beat (write counter) read so far, and until when new beats do not count as a sign of
    // life (see OnDaemonEnded).
    private readonly (ulong Beat, Instant IgnoredUntil)[] _beatsByNode = new (ulong, Instant)[NodeSet.Capacity];

    // This node's write counter. The incarnation in its high bits puts it above the beats of earlier incarnations, even
    // on a disk that has lost them.
    private ulong _beat = incarnation << 24;
    private VotePoll? _lastPoll;

    // The ballot in progress (null if there is none), and the earliest time at which this node may start another.
    private Attempt? _ballotAttempt;
    private Instant _nextBallotAt;

    public string Name => "the quorum disk";

    /// <summary>
    /// The combined tags of the configured devices that are reached. It is zero in three cases: fewer than a majority
    /// are reached, two paths lead to the same device, or some device has neither answered nor failed yet.
    /// </summary>
    public ulong Identity =>
        IsReached && !HasDuplicatePaths && ConfiguredDevices.All(device => device.IsReached || device.Fault != "")
            ? DiskTags.Pack(ConfiguredDevices.Where(device => device.IsReached).Select(device => device.Tag))
            : 0;

    /// <summary>Whether a majority of the configured devices is reached.</summary>
    public bool IsReached => 2 * ConfiguredDevices.Count(device => device.IsReached) > paths.Count;

    public bool IsDegraded => IsReached && (HasDuplicatePaths || !ConfiguredDevices.All(device => device.IsReached));

    public IEnumerable<Finding> Findings => _devices.Where(device => device.Fault != "")
        .Select(device => Unusable.About(device.Path, device.Fault)).Concat(HasDuplicatePaths ? [NamedTwice.Of()] : []);

    private IEnumerable<QuorumDiskDevice> ConfiguredDevices => _devices.Take(paths.Count);

    private bool HasDuplicatePaths =>
        ConfiguredDevices.Any(device => device.Tag != 0 && ConfiguredDevices.Count(each => each.Tag == device.Tag) > 1);

    public bool CanVoteAs(ulong identity) => AreMajority(ConfiguredDevices.Where(each => each.IsReached), identity);

    /// <summary>
    /// Also uses the given former devices. They may overlap with the configured ones, and each is added only once
    /// because a sector must have one writer.
    /// </summary>
    public void IncludePreviousDevices(IReadOnlyList<string> previous)
    {
        _devices.RemoveAll(device => !paths.Contains(device.Path) && !previous.Contains(device.Path));
        foreach (var path in previous.Where(path => !_devices.Exists(device => device.Path == path)))
            _devices.Add(new QuorumDiskDevice(self, path, nextCallId));
    }

    public void Poll(Instant now, VotePoll poll, Effects effects)
    {
        if (poll.Report.View != _lastPoll?.Report.View || poll.Report.Claim != _lastPoll.Report.Claim)
        {
            // The view or the claim has changed, so start over. Members of one view would outbid each other, so each
            // waits one lease for every live member with a lower index.
            var precedingMembers = poll.Report.Members & _contest.GetLiveNodes(now) & NodeSet.FirstNodes(self.Index);
            _ballotAttempt = null;
            _nextBallotAt = now + TimeSpan.FromMilliseconds((long)precedingMembers.Count * poll.Terms.LeaseMs);
        }

        _lastPoll = poll;
        foreach (var device in _devices) device.NeedsCall = true;
        StartNeededCalls(now, poll, effects);
    }

    public VoteVerdict? OnReply(Instant now, Reply reply, Effects effects)
    {
        if (reply is not QuorumDiskReply diskReply || _lastPoll is not { } poll) return null;
        VoteVerdict? verdict = null;
        foreach (var device in _devices)
        {
            var isForDevice = device.OnReply(now, diskReply, poll);
            if (!isForDevice || !device.IsReached) continue;
            // Of two paths to the same disk, only one may count toward a majority.
            device.IsDuplicatePath =
                _devices.Exists(other => other != device && !other.IsDuplicatePath && other.Tag == device.Tag);

            // A node that does not know its cluster's identity yet, and claims nothing, only reads.
            if (poll.Report.IsAnonymous) continue;
            RecordReports(now, device, poll);
            verdict = AdvanceClaim(now, poll);
        }

        StartNeededCalls(now, poll, effects);
        return verdict;
    }

    /// <summary>
    /// Records that a node's daemon has ended, and ignores its beats until the given time. Its last beat may be read
    /// only later, and does not show that it is alive.
    /// </summary>
    public void OnDaemonEnded(NodeId node, Instant until)
    {
        _contest.OnDisconnected(node);
        _beatsByNode[node.Index].IgnoredUntil = until;
    }

    /// <summary>Whether these devices are a majority of the set of devices that the identity names.</summary>
    private static bool AreMajority(IEnumerable<QuorumDiskDevice> devices, ulong identity) =>
        DiskTags.AreMajority(devices.Select(device => device.Tag), identity);

    private static IEnumerable<VoteRegister> GetRegisters(QuorumDiskDevice[] devices) =>
        devices.SelectMany(device => device.Sectors).OfType<QuorumSector>().Select(sector => sector.Register);

    private void StartNeededCalls(Instant now, VotePoll poll, Effects effects)
    {
        _beat++;
        foreach (var device in _devices) device.StartCallIfNeeded(now, _beat, poll, effects);
    }

    /// <summary>
    /// Passes the reports in newly written sectors, and this node's own, to the contest. Their leases are extended by
    /// two round trips of the device.
    /// </summary>
    private void RecordReports(Instant now, QuorumDiskDevice device, VotePoll poll)
    {
        var slackMs = (int)(2 * device.RoundTrip.Ticks / TimeSpan.TicksPerMillisecond);
        var terms = poll.Terms with { LeaseMs = poll.Terms.LeaseMs + slackMs };
        foreach (var (index, sector) in device.Sectors.Index())
        {
            if (sector is null || sector.Beat <= _beatsByNode[index].Beat) continue;
            _beatsByNode[index].Beat = sector.Beat;
            var report = sector.Report;

            // This node's own sector may be from an earlier incarnation, so continue counting above its beat.
            if (index == self.Index) _beat = Math.Max(_beat, sector.Beat);
            else if (now >= _beatsByNode[index].IgnoredUntil)
                _contest.OnReport(now, new NodeId((byte)index), report, terms);
        }

        _contest.OnReport(now, self, poll.Report, terms);
    }

    /// <summary>Returns the ledger that was accepted in the highest ballot for this set of devices.</summary>
    private GrantLedger FindLatestLedger(QuorumDiskDevice[] devices, ulong identity) =>
        GetRegisters(devices).Where(register => register.Identity == identity)
            .MaxBy(register => register.Accepted)?.Ledger
            ?? GrantLedger.Empty;

    /// <summary>
    /// Takes the next step of the claim after a read. Returns the verdict, or null while there is none yet.
    /// </summary>
    private VoteVerdict? AdvanceClaim(Instant now, VotePoll poll)
    {
        var report = poll.Report;
        var identity = report.Claim?.Identity ?? Identity;

        // Without a claim, the verdict only reports the state of the ledger.
        if (report.Claim is not { } claim)
            return FindLatestLedger([.. _devices], identity).CheckClaim(report, identity);

        var devices =
            _devices.Where(each => !each.IsDuplicatePath && DiskTags.Unpack(identity).Contains(each.Tag)).ToArray();
        if (!AreMajority(devices, identity))
        {
            // Too few of the enrolled devices were found. That is final only if every device has answered.
            var haveAllAnswered = _devices.TrueForAll(each => each.IsReached);
            return haveAllAnswered ? new VoteVerdict(report.View, Identity, VoteOutcome.NotEnrolled) : null;
        }

        var highestBallot = GetRegisters(devices).Select(each => each.Promised).DefaultIfEmpty().Max();
        var isOutbid = _ballotAttempt is not null && highestBallot > _ballotAttempt.Ballot;
        if (isOutbid)
        {
            // Back off for 3 to 10 round trips: long enough for both phases of the higher ballot, and by a different
            // time on each outbid node.
            var roundTrip = devices.Max(device => device.RoundTrip.Ticks);
            _ballotAttempt = null;
            _nextBallotAt = now + new TimeSpan(roundTrip * (3 + self.Index % 8));
        }

        // Phase two: the vote is granted once a majority of the devices has stored the proposal.
        if (_ballotAttempt is { Proposal: not null } proposed)
        {
            proposed.QueueWrites(devices, identity);
            return AreMajority(devices.Where(device => device.StoredRegister == device.RegisterToWrite), identity)
                ? new VoteVerdict(report.View, identity, VoteOutcome.Granted, Newest: report.View)
                : null;
        }

        // Known is the newest view in which a member of the claiming view has caught up with the replicated log.
        if (WasNewerGrantOverwritten(devices, claim.Known, report.View))
            return new VoteVerdict(report.View, identity, VoteOutcome.Behind);

        // Before phase two, judge the claim as an arbiter would. Granted here only means that a ballot may go on.
        var ledger = FindLatestLedger(devices, identity);
        var verdict = _contest.JudgeClaim(now, self, ledger, identity, poll.Terms);
        if (verdict.Outcome != VoteOutcome.Granted)
        {
            _ballotAttempt = null;
            return verdict;
        }

        // Wait during a back-off, and while another process may still be writing this node's sector.
        if (now < _nextBallotAt || !AreMajority(devices.Where(device => !device.IsOwnershipUncertain), identity))
            return verdict with { Outcome = VoteOutcome.Deferred };

        AdvancePhaseOne(devices, identity, highestBallot, ledger, report);
        return null;
    }

    /// <summary>
    /// Whether the disks have forgotten the details of a grant that is newer than <paramref name="caughtUpView"/>, so
    /// that the claim cannot be judged. That happens when a register's ledger is replaced by the ledger of another set
    /// of devices: only the view of the old ledger's newest grant remains, as the register's <c>Floor</c>. A grant to
    /// the claiming view itself does not count.
    /// </summary>
    private static bool WasNewerGrantOverwritten(QuorumDiskDevice[] devices, ViewId caughtUpView, ViewId claimView) =>
        GetRegisters(devices)
            .Any(register => register.Floor.Packed > caughtUpView.Packed && register.Floor != claimView);

    /// <summary>
    /// Starts a ballot if none is in progress. Once a majority of the devices has stored it, begins phase two by
    /// proposing the ledger with a grant for this node's view.
    /// </summary>
    private void AdvancePhaseOne(
        QuorumDiskDevice[] devices, ulong identity, ulong highestBallot, GrantLedger ledger, PartitionReport report)
    {
        if (_ballotAttempt is null)
        {
            var highestOwnBallot = devices.Max(each => each.RegisterToWrite.Promised);
            _ballotAttempt = new Attempt(NextBallotAbove(Math.Max(highestBallot, highestOwnBallot)));
        }

        var ballot = _ballotAttempt.Ballot;
        var isPromised = AreMajority(devices.Where(device => device.StoredRegister.Promised == ballot), identity);
        if (isPromised) _ballotAttempt = _ballotAttempt with { Proposal = ledger.WithGrant(report) };
        _ballotAttempt.QueueWrites(devices, identity);
    }

    /// <summary>
    /// Returns a higher ballot. Its low part is this node's index, so no two nodes use the same ballot.
    /// </summary>
    private ulong NextBallotAbove(ulong ballot) => (ballot / NodeSet.Capacity + 1) * NodeSet.Capacity + self.Index;

    /// <summary>One Disk Paxos ballot of this node.</summary>
    /// <param name="Proposal">Null in the first phase.</param>
    private sealed record Attempt(ulong Ballot, GrantLedger? Proposal = null)
    {
        /// <summary>Makes each device write this ballot, and its proposal if any, unless it does so already.</summary>
        public void QueueWrites(QuorumDiskDevice[] devices, ulong identity)
        {
            foreach (var device in devices)
            {
                var next = device.RegisterToWrite with { Promised = Ballot };
                if (Proposal is not null) next = next.Accept(identity, Proposal);
                if (next != device.RegisterToWrite)
                {
                    device.RegisterToWrite = next;
                    device.NeedsCall = true;
                }
            }
        }
    }
}
