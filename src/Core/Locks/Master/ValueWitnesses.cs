using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Keeps a lock's value valid across the loss of its master (paper 4.5). The value is the data that writers store with
/// a lock's name, and the master is the member that grants the locks of that name.
/// <para>
/// After the master is lost, the value must come from the holders' copies. But a holder whose mode allows a concurrent
/// writer cannot know whether its copy is the newest. So the master appoints such holders as <i>witnesses</i>
/// (unrelated to quorum witnesses), whose copies are guaranteed to be current. Before it admits a writer, the master
/// dismisses all witnesses, and waits until their nodes have confirmed by resigning. That costs a round trip, so a name
/// has witnesses only if it has had no writer recently.
/// </para>
/// </summary>
/// <remarks>
/// A name's <see cref="WriterActivity"/> goes through this cycle:
/// <list type="number">
/// <item>A writer asks for the name, which becomes <c>Stirred</c>. Any witnesses are dismissed, and requests wait in
/// the name's <c>DeferredOrders</c> until all witnesses have resigned.</item>
/// <item>When no writer is left, a timer is set, and the name is <c>Settling</c>.</item>
/// <item>If no writer has asked by the time the timer fires, the name is <c>Calm</c>, and witnesses are
/// appointed.</item>
/// </list>
/// </remarks>
internal sealed class ValueWitnesses(ViewId view, LockNotifier notifier)
{
    /// <summary>How long a name must have had no writer before witnesses are appointed.</summary>
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromMilliseconds(250);

    private ulong _lastTimerId;

    /// <summary>
    /// Dismisses the witnesses when a writer arrives, and queues requests in order until all have resigned.
    /// </summary>
    /// <returns>True if the order (a node's lock request) was deferred; false if it can be carried out now.</returns>
    public bool TryDefer(MasteredName entry, NodeId from, LockOrder order, Effects effects)
    {
        // A release must not wait for the resignations, because the released lock may be a witness that will never send
        // its own. The release takes effect at once, so that lock's deferred requests are obsolete.
        if (order.Kind is LockOrderKind.Release or LockOrderKind.Abandon)
            entry.DeferredOrders?.RemoveAll(each => each.From == from && each.Order.Number == order.Number);
        if (order.Kind is not (LockOrderKind.Ask or LockOrderKind.Cancel)) return false;

        // Unless a dismissal is already under way, only a request to write starts one.
        if (entry.DeferredOrders is null)
        {
            var isWriteRequest = order.Kind == LockOrderKind.Ask && order.Mode.IsSoleWriter();
            if (!isWriteRequest) return false;
            entry.WriterActivity = WriterActivity.Stirred;
            if (!entry.HasWitness) return false;
            foreach (var heldLock in entry.Queue.Granted.Where(each => each.IsWitness))
                notifier.ReportOutcome(heldLock, LockOutcome.Dismissed, effects);
            entry.DeferredOrders = [];
        }

        Invariant.That(entry.WriterActivity == WriterActivity.Stirred && entry.HasWitness);
        entry.DeferredOrders.Add((from, order));
        return true;
    }

    /// <summary>Sets a timer if the name has lost its last writer, or has locks that could be witnesses.</summary>
    public void ScheduleAppointment(MasteredName entry, Effects effects)
    {
        var isTimerSet = entry.WitnessTimerId != 0;
        var isDismissingWitnesses = entry.DeferredOrders is not null;
        if (isTimerSet || isDismissingWitnesses || entry.Queue.IsEmpty || entry.Queue.HasWriter) return;
        var hadRecentWriter = entry.WriterActivity == WriterActivity.Stirred;
        if (!hadRecentWriter && !entry.LacksWitness) return;
        if (hadRecentWriter) entry.WriterActivity = WriterActivity.Settling;
        Invariant.That(entry.Queue.Granted.Count > 0);
        _lastTimerId++;
        entry.WitnessTimerId = _lastTimerId;
        effects.After(QuietPeriod, new WitnessesDue(view, entry.Name, _lastTimerId));
    }

    /// <summary>Appoints the witnesses, unless a writer has asked for the name since the timer was set.</summary>
    public void OnTimer(MasteredName entry, Effects effects)
    {
        Invariant.That(entry.WitnessTimerId > 0 && entry.WitnessTimerId <= _lastTimerId);
        entry.WitnessTimerId = 0;
        if (entry.WriterActivity == WriterActivity.Stirred)
        {
            // A writer has asked meanwhile, so the quiet period starts over.
            ScheduleAppointment(entry, effects);
            return;
        }

        Invariant.That(entry.DeferredOrders is null && !entry.Queue.HasWriter);
        entry.WriterActivity = WriterActivity.Calm;
        foreach (var heldLock in entry.Queue.Granted.Where(each => each.CanBeWitness && !each.IsWitness))
        {
            heldLock.IsWitness = true;
            notifier.ReportOutcome(heldLock, LockOutcome.Appointed, effects, entry.Value);
        }
    }
}

/// <summary>
/// How recently a name has had a writer. A writer's request makes the name <c>Stirred</c>. Once no writer is left, a
/// timer is set and the name is <c>Settling</c>. If no writer asks before the timer fires, it becomes <c>Calm</c>.
/// </summary>
internal enum WriterActivity
{
    /// <summary>The last writer was long ago, or there was none: a lock becomes a witness with its grant.</summary>
    Calm,

    /// <summary>A writer has asked since the last timer was set.</summary>
    Stirred,

    /// <summary>No writer has asked since the last timer was set.</summary>
    Settling,
}

/// <summary>A timer of a master, which is ignored in any other view.</summary>
internal abstract record MasterAlarm(ViewId View) : Alarm;

/// <summary>The timer for checking whether a name has had no writer for long enough.</summary>
/// <param name="Turn">Identifies the timer. It is ignored unless it is the one that was last set for the name.</param>
internal sealed record WitnessesDue(ViewId View, string Name, ulong Turn) : MasterAlarm(View);
