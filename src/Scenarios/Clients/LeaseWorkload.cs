using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of candidates in leased elections, which follow the same <see cref="LeaseTerms"/> as the .NET library.
/// MODEL: all clocks are accurate. A leader renews its lease a few times, and then resigns or hangs. It acts as leader
/// from its first renewal until its lease expires, it learns that it has lost the lead, or its daemon ends.
/// </summary>
/// <remarks>
/// An election uses two entries of the replicated state: the lead entry, which the leader holds, and the renewal entry,
/// which it writes to renew its lease. <see cref="LeaseTerms"/> has the client-side rules, and builds the changes.
/// </remarks>
internal sealed class LeaseWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    protected override void StartClient(NodeId node, RandomSource random)
    {
        var terms = new LeaseTerms(
            $"{Id}/{random.Below(KeyCount)}", TimeSpan.FromMilliseconds(random.OneOf(400, 1000, 2000)));
        new Candidate(this, node, random, terms).Begin();
    }

    /// <summary>One candidate in an election. It is driven by callbacks, which do nothing once it has ended.</summary>
    private sealed class Candidate(LeaseWorkload workload, NodeId node, RandomSource random, LeaseTerms terms) : IClient
    {
        /// <summary>The id of the long-running request with which this candidate stands for election.</summary>
        private const ulong CandidacyCall = 1;

        private readonly IClientEnvironment _environment = workload.Stage;
        private long _remainingRenewals = random.Between(1, 12);
        private IClientConnection? _connection;

        // The fencing token, and the end of the lease. Each is zero while this candidate has none.
        private ulong _token;
        private long _leaseEnd;
        private bool _hasEnded;

        public void Begin()
        {
            _connection = _environment.Connect(node, this);
            _connection.Send(CandidacyCall, terms.Candidacy(""));
            Schedule(terms.BetweenLooks.Ticks, PollLeader);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            // The last answer ends the candidacy. An answer with the state Held says that this candidate is elected.
            if (isLast) OnEnded();
            if (answer is not HoldTold { State: HoldState.Held } held) return;
            _token = held.Token;
            Renew();
        }

        public void OnEnded()
        {
            if (_hasEnded) return;
            _hasEnded = true;
            StopLeading();
            _connection?.EndCall(CandidacyCall);
            _connection?.Close();
            workload.StartReplacementClient(random);
        }

        /// <summary>
        /// Periodically reads the leader's entries until this candidate is elected, and removes a leader whose lease
        /// has expired.
        /// </summary>
        private void PollLeader()
        {
            var isElected = _token > 0;
            if (isElected) return;
            ReadEntry(terms.LeadKey, leadEntry => ReadEntry(terms.RenewalKey, renewalEntry =>
            {
                // Look is given the revisions of both entries. If neither has changed for a whole lease, it returns the
                // change that removes the leader. This candidate may have been elected during the reads.
                var removal = terms.Look(
                    leadEntry.Value ?? "", leadEntry.Changed, renewalEntry.Changed, new TimeSpan(_environment.Now));
                if (removal is not null && _token == 0)
                    ApplyChange(removal, _ => Schedule(terms.BetweenLooks.Ticks, PollLeader));
                else Schedule(terms.BetweenLooks.Ticks, PollLeader);
            }));
        }

        /// <summary>Renews the lease or, once the renewals are used up, resigns or hangs.</summary>
        private void Renew()
        {
            var hasRenewalsLeft = _remainingRenewals > 0;
            _remainingRenewals--;
            if (hasRenewalsLeft)
            {
                // The lease counts from the request, so a renewal that is confirmed after its end is a failure.
                var leaseEnd = _environment.Now + terms.Validity.Ticks;
                ApplyChange(terms.Renewal(_token), isDone =>
                {
                    var isRenewedInTime = isDone && _environment.Now < leaseEnd;
                    OnRenewalFinished(isRenewedInTime ? leaseEnd : 0);
                });
            }
            else if (random.CoinFlip())
            {
                StopLeading();
                ApplyChange(terms.Resignation(_token), _ => OnEnded());
            }
            else
            {
                // The leader hangs until long after its lease has expired.
                Schedule(4 * terms.Validity.Ticks, OnEnded);
            }
        }

        /// <summary>
        /// Handles the result of a renewal. A success begins or extends the time as leader. After a failure, a leader
        /// tries again, and a candidate that is not leading ends.
        /// </summary>
        /// <param name="leaseEnd">The new end of the lease; zero if the lease was not renewed in time.</param>
        private void OnRenewalFinished(long leaseEnd)
        {
            var isRenewed = leaseEnd != 0;
            var isLeading = _leaseEnd != 0;
            if (!isRenewed && !isLeading)
            {
                OnEnded();
                return;
            }

            Schedule(terms.BetweenRenewals.Ticks, Renew);
            if (!isRenewed) return;
            // The first renewal makes this candidate the leader, which is recorded for the invariant checkers.
            if (!isLeading) _environment.HoldersOf(terms.LeadKey).Add(new EntryHolder(node, _token));
            _leaseEnd = leaseEnd;
            // Stop leading when the lease expires, unless a later renewal has extended it.
            Schedule(leaseEnd - _environment.Now, () =>
            {
                if (_leaseEnd == leaseEnd) StopLeading();
            });
        }

        private void StopLeading()
        {
            if (_leaseEnd > 0) _environment.HoldersOf(terms.LeadKey).Remove(new EntryHolder(node, _token));
            _leaseEnd = 0;
            _remainingRenewals = 0;
        }

        private void ReadEntry(string key, Action<EntryTold> callback) => Send(
            new ReadState(key, IsPrefix: false, IsNewest: true, IsWatch: false, After: 0),
            answer => callback(answer is StateTold { Entries: [var entry] } ? entry : default));

        private void ApplyChange(LeaseChange change, Action<bool> callback) => Send(
            new ChangeState(change.Conditions, change.Writes, Once: "", Timeout),
            answer => callback(answer is StateChanged { Result.Outcome: StateOutcome.Done }));

        /// <summary>Sends a request on its own connection. The candidate ends if no answer will come.</summary>
        private void Send(ClientRequest request, Action<ClientAnswer?> callback)
        {
            new SingleRequest(OnResult).Send(_environment, node, request);

            void OnResult(ClientAnswer? answer)
            {
                if (_hasEnded) return;
                if (answer is null) OnEnded();
                else callback(answer);
            }
        }

        private void Schedule(long delay, Action callback) =>
            _environment.ScheduleWake(delay, new CallbackTimer(() => RunUnlessEnded(callback)));

        private void RunUnlessEnded(Action action)
        {
            if (!_hasEnded) action();
        }
    }

    private sealed class CallbackTimer(Action callback) : ITimerTarget
    {
        public void OnWake() => callback();
    }

    /// <summary>One request on a connection of its own.</summary>
    /// <param name="callback">Gets null if no answer will come.</param>
    private sealed class SingleRequest(Action<ClientAnswer?> callback) : IClient
    {
        private IClientConnection? _connection;

        public void Send(IClientEnvironment stage, NodeId node, ClientRequest request)
        {
            _connection = stage.Connect(node, this);
            _connection.Send(call: 1, request);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            _connection?.Close();
            callback(answer);
        }

        public void OnEnded() => callback(null);
    }
}
