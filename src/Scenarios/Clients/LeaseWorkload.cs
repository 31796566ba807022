using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of candidates in leased elections, which follow the same <see cref="LeaseTerms"/> as the .NET library.
/// MODEL: all clocks are accurate. A leader renews its lease a few times, and then resigns or hangs. It acts as leader
/// from its first renewal until its lease expires, it learns that it has lost the lead, or its daemon ends.
/// </summary>
internal sealed class LeaseWorkload(IClientStage stage, Workload workload) : ClientWorkload(stage, workload)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    protected override void BeginOn(NodeId node, RandomSource random)
    {
        var terms = new LeaseTerms(
            $"{Id}/{random.Below(Keys)}", TimeSpan.FromMilliseconds(random.OneOf(400, 1000, 2000)));
        new Candidate(this, node, random, terms).Begin();
    }

    /// <summary>One candidate in an election. It is driven by callbacks, which do nothing once it has ended.</summary>
    private sealed class Candidate(LeaseWorkload workload, NodeId node, RandomSource random, LeaseTerms terms) : IClient
    {
        private const ulong CandidacyCall = 1;

        private readonly IClientStage _stage = workload.Stage;
        private long _renewals = random.Between(1, 12);
        private IClientLink? _link;

        // The fencing token, and the end of the lease. Each is zero while this candidate has none.
        private ulong _token;
        private long _leadsUntil;
        private bool _isOver;

        public void Begin()
        {
            _link = _stage.Connect(node, this);
            _link.Ask(CandidacyCall, terms.Candidacy(""));
            After(terms.BetweenLooks.Ticks, Check);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            if (isLast) Ended();
            if (answer is not HoldTold { State: HoldState.Held } held) return;
            _token = held.Token;
            Renew();
        }

        public void Ended()
        {
            if (_isOver) return;
            _isOver = true;
            StopLeading();
            _link?.End(CandidacyCall);
            _link?.Close();
            workload.BeginAnother(random);
        }

        /// <summary>
        /// Periodically reads the leader's entries until this candidate is elected, and removes a leader whose lease
        /// has expired.
        /// </summary>
        private void Check()
        {
            if (_token > 0) return;
            Read(terms.LeadKey, lead => Read(terms.RenewalKey, renewal =>
            {
                var removal = terms.Look(lead.Value ?? "", lead.Changed, renewal.Changed, new TimeSpan(_stage.Now));
                if (removal is not null && _token == 0) Change(removal, _ => After(terms.BetweenLooks.Ticks, Check));
                else After(terms.BetweenLooks.Ticks, Check);
            }));
        }

        /// <summary>Renews the lease or, once the renewals are used up, resigns or hangs.</summary>
        private void Renew()
        {
            var hasRenewalsLeft = _renewals > 0;
            _renewals--;
            if (hasRenewalsLeft)
            {
                var until = _stage.Now + terms.Validity.Ticks;
                Change(terms.Renewal(_token), isDone => OnRenewed(isDone && _stage.Now < until ? until : 0));
            }
            else if (random.CoinFlip())
            {
                StopLeading();
                Change(terms.Resignation(_token), _ => Ended());
            }
            else
            {
                // The leader hangs until long after its lease has expired.
                After(4 * terms.Validity.Ticks, Ended);
            }
        }

        /// <summary>Begins or extends the time as leader. A candidate that is not leading ends on a failure.</summary>
        /// <param name="until">The new end of the lease; zero if the lease was not renewed in time.</param>
        private void OnRenewed(long until)
        {
            if (until == 0 && _leadsUntil == 0)
            {
                Ended();
                return;
            }

            After(terms.BetweenRenewals.Ticks, Renew);
            if (until == 0) return;
            if (_leadsUntil == 0) _stage.HoldersOf(terms.LeadKey).Add(new EntryHolder(node, _token));
            _leadsUntil = until;
            // Stop leading when the lease expires, unless a later renewal has extended it.
            After(until - _stage.Now, () =>
            {
                if (_leadsUntil == until) StopLeading();
            });
        }

        private void StopLeading()
        {
            if (_leadsUntil > 0) _stage.HoldersOf(terms.LeadKey).Remove(new EntryHolder(node, _token));
            _leadsUntil = 0;
            _renewals = 0;
        }

        private void Read(string key, Action<EntryTold> then) => Ask(
            new ReadState(key, IsPrefix: false, IsNewest: true, IsWatch: false, After: 0),
            answer => then(answer is StateTold { Entries: [var entry] } ? entry : default));

        private void Change(LeaseChange change, Action<bool> then) => Ask(
            new ChangeState(change.Conditions, change.Writes, Once: "", Timeout),
            answer => then(answer is StateChanged { Result.Outcome: StateOutcome.Done }));

        /// <summary>Sends a request on its own connection. The candidate ends if no answer will come.</summary>
        private void Ask(ClientRequest request, Action<ClientAnswer?> then)
        {
            new Question(OnResult).Ask(_stage, node, request);

            void OnResult(ClientAnswer? answer)
            {
                if (_isOver) return;
                if (answer is null) Ended();
                else then(answer);
            }
        }

        private void After(long delay, Action then) => _stage.Wake(delay, new Later(() => Do(then)));

        private void Do(Action action)
        {
            if (!_isOver) action();
        }
    }

    private sealed class Later(Action then) : IWorker
    {
        public void OnWake() => then();
    }

    /// <summary>One request on a connection of its own.</summary>
    /// <param name="then">Gets null if no answer will come.</param>
    private sealed class Question(Action<ClientAnswer?> then) : IClient
    {
        private IClientLink? _link;

        public void Ask(IClientStage stage, NodeId node, ClientRequest request)
        {
            _link = stage.Connect(node, this);
            _link.Ask(call: 1, request);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            _link?.Close();
            then(answer);
        }

        public void Ended() => then(null);
    }
}
