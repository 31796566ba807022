using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>
/// Keepers without a manager or fencing: any of them may be promoted at any time, and nothing stops a former primary.
/// Each reads the state late, its writes land late and in any order, and its members are made up. An operator
/// orders and cancels restores at any time.
/// </summary>
internal sealed class UnfencedCopies
{
    /// <summary>A position that is not final may include a part of a record.</summary>
    private const ulong TornBytes = 100;

    private readonly Random _random;
    private readonly Func<CopyInput, CopyStep> _rules;
    private readonly DatabaseSettings _settings;
    private readonly Machine[] _machines;
    private readonly List<DatabaseState> _history = [DatabaseState.CreateEmpty(0)];
    private readonly List<Func<DatabaseState, DatabaseState>> _writes = [];
    private SimWal? _acknowledged;
    private SimWal? _newest;
    private ulong _lastId;
    private int _restoredTimeline;
    private string? _offence;

    public UnfencedCopies(int seed, Func<CopyInput, CopyStep> rules)
    {
        (_random, _rules) = (new Random(seed), rules);
        _settings = new DatabaseSettings(OneIn(3) ? ReplicationMode.Strict : ReplicationMode.Sync, 0, []);
        _machines = NodeSet.FirstNodes(_random.Next(2, 5)).Select(node => new Machine(node) { IsOld = OneIn(6) });
    }

    /// <summary>The promotions that had acknowledged writes to keep.</summary>
    public int Successions { get; private set; }

    public int Resumptions { get; private set; }

    public int Restores { get; private set; }

    private NodeSet Nodes => NodeSet.FirstNodes(_machines.Length);

    /// <summary>Null if nothing went wrong.</summary>
    public string? Run()
    {
        for (var i = 0; i < 4000 && _offence is null; i++)
        {
            var machine = _machines[_random.Next(_machines.Length)];
            if (OneIn(25)) Disturb(machine);
            if (OneIn(_history[^1].Record.Procedure is { HoldsElections: true } ? 100 : 1500)) OrderRestore(machine);
            if (OneIn(2)) Serve(machine);
            else if (!machine.IsStalled) Keep(machine);
            if (_writes.Count == 0 || OneIn(2)) continue;
            var next = _random.Next(_writes.Count);
            _history.Add(_writes[next](_history[^1]));
            _writes.RemoveAt(next);
            if (_history[^1].Record.Primary != _history[^2].Record.Primary) NoteRestore(_history[^1].Record.Primary);
        }

        return _offence;
    }

    /// <summary>A keeper of 0.3.0 knows no procedures, so the manager begins none beside it.</summary>
    private void OrderRestore(Machine worker)
    {
        if (_history[^1] is not { Record.Primary: not null } state || _machines.Any(each => each.IsOld)) return;
        var next = state.Record.Procedure is { HoldsElections: true }
            ? state.Record.WithStage(DatabaseStage.Failed)
            : state.Record with
            {
                Procedure = new(NextId(), new(DatabaseTask.Restore), DatabaseStage.Stopping, worker.Node, Nodes),
            };
        _history.Add(new(next, state.Revision + 1, state.Reports));
    }

    /// <summary>
    /// Only the commit that names restored data gives writes up, also those that old primaries still take.
    /// </summary>
    private void NoteRestore(CopyName? primary)
    {
        if (_machines.FirstOrDefault(each => each.Node == primary?.Node) is not { Made: var (made, wal) }
            || made.Id != primary?.Id) return;
        if (wal.Timeline.Number <= _newest?.Timeline.Number) _offence = "a timeline is used twice";
        (_acknowledged, _newest, _restoredTimeline) = (wal, wal, wal.Timeline.Number);
        Restores++;
    }

    private void Disturb(Machine machine)
    {
        (machine.IsStalled, machine.IsSlow, machine.IsLate) = (OneIn(6), OneIn(4), OneIn(2));
        (machine.IsClosed, machine.IgnoresReload) = (OneIn(6), OneIn(8));
        machine.IsIncomplete &= OneIn(2);
        machine.Members = Nodes.Where(_ => !OneIn(5));
        if (OneIn(8))
        {
            (machine.Attempt, machine.Step, machine.Seen) = (0, null, _history.Count - 1);
            machine.IsAtRest |= machine.Local.Server == ServerState.Primary && !machine.IsOld && OneIn(2);
            machine.Stop();
            if (machine.Made is not null) return;
            if (OneIn(10) && _newest is not null) Replace(machine, null, CopyData.None);
            else if (!machine.IsOld && OneIn(4)) Damage(machine);
        }
        else if (machine.Local.Server != ServerState.Primary && machine.Step is null)
        {
            if (OneIn(_machines.Any(each => each.Attempt != 0) ? 8 : 1)) machine.Attempt = NextId();
            else if (OneIn(3)) machine.Attempt = 0;
        }
    }

    /// <summary>Only a rollback to before the last report can be noticed, whichever report lands last.</summary>
    private void Damage(Machine machine)
    {
        machine.IsIncomplete = OneIn(2);
        if (OneIn(2) || _writes.Count > 0 || _history[^1].ReportOf(machine.Node) is not { } last
            || last.Name != machine.Name
            || (long)last.Copy.Position.Lsn / SimWal.BytesPerWrite is not (> 1 and var end)) return;
        (machine.Wal, machine.IsRolledBack) = (machine.Wal?.UpTo(_random.NextInt64(1, end)), true);
    }

    private void Keep(Machine machine)
    {
        (var step, machine.Step) = (machine.Step, null);
        if (step is not null)
        {
            Take(machine, step);
            return;
        }

        if (!OneIn(4)) machine.Seen = _history.Count - 1;
        var (state, age) = (_history[machine.Seen], TimeSpan.FromSeconds(machine.IsLate ? 10 : 0));
        var input = new CopyInput(
            _settings, machine.Node, Nodes, machine.Members, state, Observe(machine), DetailsOf(machine),
            machine.Attempt, age);
        var sinceReport = OneIn(10) ? CopyReport.ProgressInterval : TimeSpan.Zero;
        if (ReportOf(machine, input) is { } report && report.NeedsPublishing(state.ReportOf(machine.Node), sinceReport))
            _writes.Add(now => now.With(report));
        step = _rules(input);
        if (step is CopyStep.Commit { Record: var next })
            _writes.Add(now => now.Revision == state.Revision ? new(next, now.Revision + 1, now.Reports) : now);
        else if (step is not CopyStep.Wait) machine.Step = step;
    }

    private static CopyReport? ReportOf(Machine machine, CopyInput input)
    {
        var report = CopyRules.BuildReport(input);
        if (!machine.IsOld || report is not { Copy: var copy }) return report;
        var isFinal = copy is { IsFinal: true, IsReplaying: false, Server: ServerState.Standby };
        var position = copy.Server == ServerState.Starting ? default : copy.Position;
        return report with
        {
            Copy = copy with { IsFinal = isFinal, Position = position, IsReplaying = false, Forks = null },
        };
    }

    private CopyDetails DetailsOf(Machine machine) => new()
    {
        History = machine.Wal?.History, TornBytes = TornBytes, IsAttached = machine.IsAttached,
        CheckedUpstream = machine.Checked,
        IdleDuration = TimeSpan.FromMinutes(machine.Source is null && OneIn(5) ? 1 : 0),
        StallDuration = TimeSpan.FromMinutes(machine.IsSlow && OneIn(20) ? 1 : 0), Replacement = machine.Made?.Data,
    };

    private LocalCopy Observe(Machine machine)
    {
        if (machine.Made is not null) return LocalCopy.Empty with { Data = CopyData.Partial };
        if (machine is not { Wal: { } wal, Local: var local }) return machine.Local;
        if (machine.IsIncomplete) return LocalCopy.Empty with { Data = CopyData.Partial, IsIncomplete = true };
        var isStandby = local.Server == ServerState.Standby;
        var isFinal = local.Server != ServerState.Primary && !machine.HasReceiver;
        if (isStandby && !isFinal && machine.IsLate) wal = wal.UpTo(wal.End - 5);
        return local with
        {
            System = wal.Timeline.System, Forks = wal.History.LastForks, IsFinal = isFinal,
            CanResume = machine.IsAtRest,
            Position = wal.Position with { Lsn = wal.Position.Lsn + (isFinal ? 0 : TornBytes) },
            Server = isStandby && !machine.IsOpen ? ServerState.Starting : local.Server,
            IsReplaying = isStandby && !machine.HasReplayed,
            Streams =
            [
                .. from each in _machines
                   where each.Source == machine
                   select new WalStream(each.Name, each.Wal?.Position.Lsn ?? 0),
            ],
        };
    }

    private Machine? UpstreamOf(Machine machine) =>
        machine.Local.Upstream is { } node && _machines[node.Index] is { IsOpen: true } source ? source : null;

    private void Take(Machine machine, CopyStep step)
    {
        switch (step)
        {
            case CopyStep.Create:
                Replace(machine, new SimWal(new SimTimeline(NextId(), 1, null), 1), CopyData.Whole);
                break;
            case CopyStep.Start:
                (machine.Local, machine.IsAtRest) = (machine.Local with { Server = ServerState.Standby }, false);
                break;
            case CopyStep.Follow follow:
                machine.Detach();
                machine.Local = machine.Local with { Upstream = follow.Node, Obstacle = FollowObstacle.None };
                break;
            case CopyStep.Detach:
                machine.Detach();
                break;
            case CopyStep.Check:
                machine.Checked = UpstreamOf(machine)?.Wal is { } theirs ? new(theirs.History, true) : null;
                break;
            case CopyStep.Attach:
                machine.IsAttached = machine.HasReceiver = true;
                break;
            case CopyStep.Reject reject:
                machine.Local = machine.Local with { Obstacle = reject.Obstacle };
                break;
            case CopyStep.Kill:
                machine.Stop();
                break;
            case CopyStep.Renew:
                if (!machine.IsRolledBack) _offence = "a sound copy counts as rolled back";
                Replace(machine, machine.Wal, CopyData.Whole);
                break;
            case CopyStep.Rewind or CopyStep.Copy:
                Replace(machine, null, CopyData.Partial);
                var source = (step as CopyStep.Rewind)?.Node ?? (step as CopyStep.Copy)?.Node;
                machine.Local = machine.Local with { Job = CopyJob.Copy, Upstream = source };
                break;
            case CopyStep.Apply apply:
                machine.Local = machine.Local with { Rule = apply.Rule, Barrier = null };
                break;
            case CopyStep.Promote promote:
                Promote(machine, promote);
                break;
            case CopyStep.Resume resume:
                Resume(machine, resume.Rule);
                break;
            case CopyStep.Replace:
                Restore(machine);
                break;
            case CopyStep.Adopt or CopyStep.PutBack:
                (var made, machine.Made) = (Assert.NotNull(machine.Made), null);
                if (step is CopyStep.PutBack) break;
                Replace(machine, made.Wal, CopyData.Whole);
                machine.Local = machine.Local with { Id = made.Data.Id };
                break;
            default:
                machine.Attempt = 0;
                if (step is not CopyStep.Decline) machine.Stop();
                break;
        }
    }

    /// <summary>A winner may be overtaken before it is promoted. It then must acknowledge nothing.</summary>
    private void Promote(Machine machine, CopyStep.Promote step)
    {
        var before = Assert.NotNull(machine.Wal);
        foreach (var each in _machines.Where(each => each.Source == machine)) each.Source = null;
        machine.Wal = new SimWal(new SimTimeline(before.Timeline.System, step.Timeline, before), before.End + 1);
        machine.Local = machine.Local with { Server = ServerState.Primary, Rule = machine.Rule = step.Rule };
        if (machine.IgnoresReload) machine.Rule = SyncRule.Never;
        if (step.Timeline == _newest?.Timeline.Number) _offence = "a timeline is used twice";
        if (step.Timeline < _newest?.Timeline.Number) return;
        _newest = machine.Wal;
        if (_acknowledged is not null) Successions++;
        if (before.CommonPrefixLength(_acknowledged) < _acknowledged?.End) _offence = "a promotion loses a write";
    }

    private void Resume(Machine machine, SyncRule rule)
    {
        var wal = Assert.NotNull(machine.Wal);
        machine.Local = machine.Local with { Server = ServerState.Primary, Rule = machine.Rule = rule };
        (machine.IsAtRest, Resumptions) = (false, Resumptions + 1);
        if (_machines.Any(each => each.Wal?.Timeline == wal.Timeline && each.Wal?.End > wal.End))
            _offence = "a timeline forks without a new number";
    }

    private void Restore(Machine machine)
    {
        if (_acknowledged?.UpTo(_acknowledged.Value.End / 2 + 1) is not { } target) return;
        machine.Stop();
        var record = _history[machine.Seen].Record;
        var timeline = new SimTimeline(record.System, record.Timeline + 1, target);
        machine.Made = (new(record.Procedure?.Id ?? 0, NextId(), record.System, timeline.Number),
            new(timeline, target.End + 1));
    }

    private void Serve(Machine machine)
    {
        if (machine is { Local: { Server: ServerState.Primary, Rule: { } rule }, Wal: { } wal })
        {
            machine.Wal = wal with { End = wal.End + 1 };
            if (machine.Rule.IsAlone) Acknowledge(machine.Wal.Value);
            if (machine.Local.Barrier is null && !machine.IgnoresReload && OneIn(4))
                (machine.Rule, machine.Local) = (rule, machine.Local with { Barrier = machine.Wal?.Position.Lsn });
        }

        machine.HasReplayed |= machine.Local.Server != ServerState.Down && !machine.IsSlow;
        var mayConnect = machine.IsAttached && (machine.Source is not null || !machine.IgnoresReload);
        (machine.Source, machine.HasReceiver) = (null, machine.IsAttached || (machine.HasReceiver && machine.IsSlow));
        if (UpstreamOf(machine) is not { Wal: { } sent } source) return;
        if (machine.Wal is not { } own) Replace(machine, sent, CopyData.Whole);
        else if (mayConnect) Receive(machine, own, source, sent);
    }

    /// <summary>A diverged standby gets nothing, and reports the end of its own WAL as flushed.</summary>
    private void Receive(Machine standby, SimWal own, Machine source, SimWal sent)
    {
        if (own.CommonPrefixLength(sent) == own.End)
            (standby.Source, standby.Wal) = (source, own = standby.IsSlow ? own : sent);
        if (source.Local.Server == ServerState.Primary && source.Rule.Awaited.Contains(standby.Name)
            && sent.UpTo(own.End) is var flushed && flushed.Timeline == sent.Timeline) Acknowledge(flushed);
    }

    private void Acknowledge(SimWal wal)
    {
        if (wal.Timeline.Number < _restoredTimeline) return;
        if (wal.Timeline != _newest?.Timeline && wal.CommonPrefixLength(_newest) < wal.End)
            _offence = "a former primary acknowledges a write";
        if (!(wal.End <= _acknowledged?.End)) _acknowledged = wal;
    }

    private void Replace(Machine machine, SimWal? wal, CopyData data)
    {
        machine.Stop();
        (machine.Wal, machine.Local) = (wal, LocalCopy.Empty with { Data = data, Id = NextId() });
        (machine.IsRolledBack, machine.IsIncomplete, machine.IsAtRest) = (false, false, false);
    }

    private ulong NextId() => ++_lastId << 32;

    private bool OneIn(int count) => _random.Next(count) == 0;

    private sealed class Machine(NodeId node)
    {
        public NodeId Node => node;

        public CopyName Name => new(node, Local.Id);

        public LocalCopy Local { get; set; } = LocalCopy.Empty;

        public SimWal? Wal { get; set; }

        /// <summary>The one that is in force.</summary>
        public SyncRule Rule { get; set; } = SyncRule.Never;

        public Machine? Source { get; set; }

        public NodeSet Members { get; set; }

        /// <summary>Decided, and not yet taken.</summary>
        public CopyStep? Step { get; set; }

        public ulong Attempt { get; set; }

        /// <summary>The place of its keeper in the history of the state.</summary>
        public int Seen { get; set; }

        public bool HasReplayed { get; set; }

        /// <summary>Its keeper stands still, and its server does not.</summary>
        public bool IsStalled { get; set; }

        /// <summary>Its server replays and flushes nothing.</summary>
        public bool IsSlow { get; set; }

        /// <summary>Its keeper has waited long enough for what it can do without.</summary>
        public bool IsLate { get; set; }

        /// <summary>Its keeper reports as that of release 0.3.0, which learns all by a session.</summary>
        public bool IsOld { get; init; }

        /// <summary>As a standby it admits no session.</summary>
        public bool IsClosed { get; set; }

        public bool IsOpen => Local.Server == ServerState.Primary || (Local.Server == ServerState.Standby && !IsClosed);

        public bool IgnoresReload { get; set; }

        public bool IsIncomplete { get; set; }

        public bool IsRolledBack { get; set; }

        /// <summary>It was stopped cleanly as a primary, and has unlogged rows.</summary>
        public bool IsAtRest { get; set; }

        /// <summary>Restored data, beside which its own is set aside.</summary>
        public (Replacement Data, SimWal Wal)? Made { get; set; }

        public bool IsAttached { get; set; }

        /// <summary>It ends some time after the attachment.</summary>
        public bool HasReceiver { get; set; }

        public UpstreamWal? Checked { get; set; }

        public void Detach()
        {
            (Source, IsAttached, Checked) = (null, false, null);
            Local = Local with { Upstream = null, Job = CopyJob.None };
        }

        public void Stop()
        {
            Detach();
            (HasReceiver, HasReplayed) = (false, false);
            Local = LocalCopy.Empty with { Data = Local.Data, Id = Local.Id };
        }
    }
}
