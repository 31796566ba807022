using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One client of a <see cref="LockWorkload"/>. It acquires a lock in some mode, converts it a few times, and then
/// releases it or dies. A writer stores a new value before it lets others in, unless it dies. If a client dies with a
/// persistent lock, its successor adopts or purges the orphan, and the ledger counts the lock as held in between.
/// </summary>
/// <remarks>
/// <para>
/// A persistent lock outlives its client, and is then called an orphan. This object also plays the successor: after its
/// simulated death it connects again.
/// </para>
/// <para>
/// The ledger is the checker to which the client reports what it holds. Its <c>Kept</c> reports that the client still
/// holds the lock without a new grant, and its <c>Blame</c> reports a violation.
/// </para>
/// <para>
/// Requests are calls on one connection, numbered from 1. The calls for the ancestors (the lockspace and the parent
/// lock) come first, then the call for the lock. A test such as <c>random.Below(3) == 0</c> is true one time in three.
/// </para>
/// </remarks>
internal sealed class LockClient(LockWorkload workload, SimNode node, RandomSource random, LockPlan plan) : ILockClient
{
    private static readonly LockFlags[] AcquireFlags =
    [
        LockFlags.NotifyHolders, LockFlags.HeadOfQueue, LockFlags.NoOrder, LockFlags.OrProtectedRead,
        LockFlags.OrConcurrentWrite,
    ];

    private static readonly LockFlags[] ConvertFlags =
        [.. AcquireFlags, LockFlags.QueueConversion, LockFlags.DemoteOnDeadlock];

    private bool _willDie = random.Below(plan.IsPersistent ? 2 : 5) == 0;
    private long _conversionsLeft = random.Below(4);

    // The description that the client attaches to its locks, by which its successor purges them.
    private string _clientTag = "";

    // The last call that acquired something. Earlier calls acquired its lockspace and parent lock.
    private ClientCall _call;

    // No client is notified when an orphan is lost, so a second lock on the same node detects the loss instead.
    private OrphanLossDetector? _lossDetector;

    // The mode in which the lock, or its orphan, is held; null until the first grant.
    private LockMode? _mode;

    // The conversion that awaits its answer; null if there is none.
    private Conversion? _conversion;

    // True from the client's death until its successor has adopted the lock.
    private bool _isOrphan;
    private bool _isPurging;
    private bool _hasEnded;

    private LockLedger Ledger => workload.World.Locks;

    /// <summary>Whether the current call is for the lockspace or the parent lock, and not the lock itself.</summary>
    private bool IsAcquiringAncestor => (int)_call.Number <= plan.AncestorCount;

    /// <summary>
    /// Connects and requests the lock. It runs again for the successor of a client that left an orphan.
    /// </summary>
    public void Begin()
    {
        _call = node.Clients.Connect(this);
        if (plan.IsPersistent && _willDie)
        {
            _lossDetector = new OrphanLossDetector(this, node);
            _clientTag = $"{workload.NextValue()}";
        }
        // With leases, the main lock is requested only after the loss detector's lock is granted. An expiring lease
        // affects only granted locks, so a detector that still waits would not notice the loss.
        if (_lossDetector is not null && !_isOrphan && HolderExemptions.HasLeases(workload.World.Configuration))
            _lossDetector.OnGranted = Acquire;
        else
            Acquire();
    }

    /// <summary>Takes the client's next action, after it has worked with its lock for a while.</summary>
    public void OnWake()
    {
        if (_hasEnded) return;
        if (_isPurging) Purge();
        else if (_isOrphan) Begin();
        else ConvertOrFinish();
    }

    /// <summary>
    /// Converts the lock while conversions are left, and then dies or releases it. Before a release, a writer converts
    /// to the null mode, which stores its value.
    /// </summary>
    private void ConvertOrFinish()
    {
        var converts = _conversionsLeft > 0;
        _conversionsLeft--;
        if (converts) Convert(plan.DrawMode(random));
        else if (_willDie && plan.IsPersistent) LeaveOrphan();
        else if (_willDie) End(isClean: false);
        else if (LockRights.ForMode(_mode ?? LockMode.Null).IsSoleWriter) Convert(LockMode.Null);
        else End(isClean: true);
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        // Ignore a notification that others want the lock, and the acknowledgement of a cancellation or a release.
        if (_hasEnded || answer is LockTold { Outcome: LockOutcome.Wanted or LockOutcome.Done }) return;
        workload.World.Truth.ChangedAspects |= Aspect.Operators;
        switch (answer)
        {
            case LockTold { Outcome: LockOutcome.Granted } when IsAcquiringAncestor:
                _call = _call with { Number = _call.Number + 1 };
                Acquire();
                break;
            case LockTold { Outcome: LockOutcome.Granted } response:
                OnGranted(response);
                break;
            case LockTold { Outcome: LockOutcome.Unavailable } when _isPurging:
                // Try the purge again later.
                workload.WakeAfterThinkTime(this, random);
                break;
            case LockTold { Outcome: LockOutcome.NotFound or LockOutcome.Busy or LockOutcome.Mismatch } when _isOrphan:
                Ledger.Blame($"the orphan of '{plan.Path}' is gone, though no client has purged it");
                break;
            case LockTold { Outcome: LockOutcome.Invalid } response:
                Ledger.Blame($"a sound request for '{plan.Path}' is refused: {response.Why}");
                break;
            case LockTold { Outcome: not LockOutcome.Lost } response when _conversion is not null:
                // The conversion has failed, and the client keeps the lock in the mode that the answer names.
                _conversion = null;
                _mode = response.Mode;
                Ledger.Kept(plan.Path, this, node.Id, response.Mode, plan.Range);
                workload.WakeAfterThinkTime(this, random);
                break;
            default:
                // The lock is lost, the request has failed, or the purge is over.
                End(isClean: false);
                break;
        }
    }

    public void OnEnded() => End(isClean: false);

    private void Acquire()
    {
        if (IsAcquiringAncestor)
        {
            SendToNode(plan.CreateAncestorRequest(_call, _clientTag));
        }
        else if (_isOrphan && ShouldPurgeOrphan())
        {
            Purge();
        }
        else
        {
            var flags = _isOrphan
                ? LockFlags.Adopt
                : DrawFlag(AcquireFlags) | (_lossDetector is null ? 0 : LockFlags.Persistent);
            var mode = _mode ?? plan.DrawMode(random);
            var timeout = random.Below(4) == 0 ? TimeSpan.Zero : DrawTimeout();
            if (random.Below(3) == 0) flags |= LockFlags.NotifyOfEach;
            var parentCall = _call.Number - 1; // Zero if the lock has no ancestor.
            // A lock is named either by text or by a binary name, never by both.
            SendToNode(
                new TakeLock(plan.Name, mode, timeout, _clientTag, Owner: "", (uint)flags, parentCall, plan.Range)
                {
                    Call = _call, Name = plan.BinaryName == default ? plan.Name : "", BinaryName = plan.BinaryName,
                });
        }
    }

    /// <summary>
    /// Decides whether the successor purges the orphan instead of adopting it. A writer's orphan is purged one time in
    /// three. A reader's orphan is always purged: an adoption might get the orphan of another reader, whose own
    /// successor would then find none.
    /// </summary>
    private bool ShouldPurgeOrphan() =>
        !LockRights.ForMode(_mode ?? LockMode.Null).IsSoleWriter || random.Below(3) == 0;

    private void OnGranted(LockTold response)
    {
        if (_conversion is { Value: { } value }) Ledger.Wrote(plan.Path, value);
        // An adopted orphan is no new grant, because the ledger has counted the lock as held all along.
        if (_isOrphan) Ledger.Kept(plan.Path, this, node.Id, response.Mode, plan.Range);
        else Ledger.Granted(plan.Path, this, node.Id, response, plan.Range);
        _conversion = null;
        _mode = response.Mode;
        _isOrphan = false;
        var holdsLong = random.Below(10) == 0 || (plan.IsLongHeld && _mode == LockMode.Null);
        workload.WakeAfterThinkTime(this, random, multiplier: holdsLong ? 10 : 1);
    }

    private void Convert(LockMode mode)
    {
        // A down conversion asks for no right that the client lacks. A writer that converts down lets others in, so it
        // stores a new value first. A writer that converts up lets no one in, and stores none.
        var oldRights = LockRights.ForMode(_mode ?? LockMode.Null);
        var newRights = LockRights.ForMode(mode);
        var isDownConversion = (oldRights & newRights) == newRights;
        var flags = isDownConversion || oldRights.IsSoleWriter ? LockFlags.None : DrawFlag(ConvertFlags);
        var storesValue = oldRights.IsSoleWriter && isDownConversion && plan.Range is null;
        _conversion = new Conversion(storesValue ? workload.NextValue() : null);
        // Some flags let the lock end up in a fallback mode instead of the requested mode. So report both to the
        // ledger. Until the answer comes, it counts only the rights that the old mode shares with both.
        var fallbackMode = flags switch
        {
            LockFlags.DemoteOnDeadlock => LockMode.Null,
            LockFlags.OrProtectedRead => LockMode.ProtectedRead,
            LockFlags.OrConcurrentWrite => LockMode.ConcurrentWrite,
            _ => mode,
        };
        Ledger.Converts(plan.Path, this, fallbackMode, null);
        Ledger.Converts(plan.Path, this, mode, _conversion.Value);
        var value = _conversion.Value is { } number ? LockLedger.ValueOf(number) : (Payload?)null;
        SendToNode(new ConvertLock(_call.Number, mode, DrawTimeout(), value, (uint)flags) { Call = CallAfter(1) });
        if (!isDownConversion && random.Below(10) == 0)
            SendToNode(new CancelLock(_call.Number) { Call = CallAfter(2) });
    }

    private void LeaveOrphan()
    {
        _isOrphan = true;
        _willDie = false;
        Disconnect(hasDied: true);
        workload.WakeAfterThinkTime(this, random, multiplier: 3);
    }

    private void Purge()
    {
        _isPurging = true;
        Ledger.Ended(plan.Path, this, isClean: false);
        var parentCall = _call.Number - 1; // Zero if the lock has no ancestor.
        SendToNode(new PurgeLocks(parentCall, plan.Name, Node: "", _clientTag) { Call = _call });
    }

    private void End(bool isClean)
    {
        if (_hasEnded) return;
        _hasEnded = true;
        Ledger.Ended(plan.Path, this, isClean);
        workload.World.Truth.ChangedAspects |= Aspect.Operators;
        // Release explicitly, as Ocf.Client does, so that the node asks the lock master for a receipt.
        if (isClean) SendToNode(new ReleaseLock(_call.Number, ReleaseScope.All) { Call = CallAfter(1) });
        Disconnect(hasDied: !isClean);
        _lossDetector?.End();
        workload.StartReplacementClient(random);
    }

    /// <summary>Ends all calls, the parents first, as on a real connection.</summary>
    private void Disconnect(bool hasDied)
    {
        for (var number = 1UL; number <= _call.Number; number++)
            SendToNode(new CallEnded(_call with { Number = number }, hasDied));
        node.Clients.Disconnect(_call);
    }

    private LockFlags DrawFlag(LockFlags[] flags) =>
        random.Below(3) == 0 ? flags[random.Below(flags.Length)] : LockFlags.None;

    private TimeSpan DrawTimeout() =>
        random.Below(2) == 0 ? LockPlan.Forever : TimeSpan.FromMilliseconds(random.Between(1, 3000));

    /// <summary>Returns a call on the same connection whose number follows that of the lock's call.</summary>
    private ClientCall CallAfter(ulong offset) => _call with { Number = _call.Number + offset };

    /// <summary>Sends an event to the node if it runs. A daemon that has ended no longer knows the client.</summary>
    private void SendToNode(Event request)
    {
        if (node.IsRunning) node.Schedule(delay: 0, NodeInput.Command, number: 0, request);
    }

    /// <summary>A conversion of the lock to another mode that awaits its answer.</summary>
    /// <param name="Value">The new value that the client stores with the lock; null for none.</param>
    private sealed record Conversion(long? Value);

    /// <summary>
    /// A second client on the same node, which holds a null lock that conflicts with nothing. It loses that lock only
    /// when the node gives up all locks, including orphans, and it then ends the main client.
    /// </summary>
    private sealed class OrphanLossDetector : IClient
    {
        private readonly LockClient _client;
        private readonly SimNode _node;
        private readonly ClientCall _call;

        public OrphanLossDetector(LockClient client, SimNode node)
        {
            _call = node.Clients.Connect(this);
            _client = client;
            _node = node;
            client.SendToNode(
                new TakeLock("sentinel", LockMode.Null, LockPlan.Forever, Text: "", Owner: "") { Call = _call });
        }

        public Action? OnGranted { get; set; }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            if (isLast) OnEnded();
            else if (answer is LockTold { Outcome: LockOutcome.Granted }) OnGranted?.Invoke();
        }

        public void OnEnded() => _client.OnEnded();

        public void End()
        {
            _client.SendToNode(new CallEnded(_call));
            _node.Clients.Disconnect(_call);
        }
    }
}
