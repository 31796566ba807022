using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Keeps a lock's value valid across the loss of its master (paper 4.5). A holder whose mode allows a concurrent writer
/// cannot know whether its copy of the value is the newest, unless the master has appointed it a <i>witness</i>
/// (unrelated to quorum witnesses). The master admits no writer until it has dismissed all witnesses and their nodes
/// have confirmed by resigning. That costs a round trip, so a name has witnesses only if it has had no writer recently.
/// </summary>
internal sealed class Witnesses(ViewId view, LockNotices notices)
{
    /// <summary>How long a name must have had no writer before witnesses are appointed.</summary>
    private static readonly TimeSpan Quiet = TimeSpan.FromMilliseconds(250);

    private ulong _turn;

    /// <summary>
    /// Dismisses the witnesses when a writer arrives, and queues requests in order until all have resigned.
    /// </summary>
    /// <returns>False if the order can be carried out now.</returns>
    public bool TryHold(MasteredLock name, NodeId from, LockOrder order, Effects effects)
    {
        // A released lock cannot resign, so a release bypasses the queue and drops that lock's queued requests.
        if (order.Kind is LockOrderKind.Release or LockOrderKind.Abandon)
            name.Held?.RemoveAll(each => each.From == from && each.Order.Number == order.Number);
        if (order.Kind is not (LockOrderKind.Ask or LockOrderKind.Cancel)) return false;

        // Unless a dismissal is already under way, only a request to write starts one.
        if (name.Held is null)
        {
            if (order.Kind != LockOrderKind.Ask || !order.Mode.IsWriting()) return false;
            name.Rest = NameRest.Stirred;
            if (!name.HasWitness) return false;
            foreach (var claim in name.Queue.Granted.Where(each => each.IsWitness))
                notices.Send(claim, LockOutcome.Dismissed, effects);
            name.Held = [];
        }

        Invariant.That(name.Rest == NameRest.Stirred && name.HasWitness);
        name.Held.Add((from, order));
        return true;
    }

    /// <summary>Sets a timer if the name has lost its last writer, or has locks that could be witnesses.</summary>
    public void Watch(MasteredLock name, Effects effects)
    {
        if (name.Watch != 0 || name.Held is not null || name.Queue.IsEmpty || name.Queue.HasWriter) return;
        if (name.Rest != NameRest.Stirred && !name.LacksWitness) return;
        if (name.Rest == NameRest.Stirred) name.Rest = NameRest.Settling;
        Invariant.That(name.Queue.Granted.Count > 0);
        _turn++;
        name.Watch = _turn;
        effects.After(Quiet, new WitnessesDue(view, name.Name, _turn));
    }

    /// <summary>Appoints the witnesses, unless a writer has asked for the name since the timer was set.</summary>
    public void OnDue(MasteredLock name, Effects effects)
    {
        Invariant.That(name.Watch > 0 && name.Watch <= _turn);
        name.Watch = 0;
        if (name.Rest == NameRest.Stirred)
        {
            Watch(name, effects);
            return;
        }

        Invariant.That(name.Held is null && !name.Queue.HasWriter);
        name.Rest = NameRest.Calm;
        foreach (var claim in name.Queue.Granted.Where(each => each.IsBystander && !each.IsWitness))
        {
            claim.IsWitness = true;
            notices.Send(claim, LockOutcome.Appointed, effects, name.Value);
        }
    }
}

/// <summary>
/// How recently a name has had a writer. A writer's request makes the name <c>Stirred</c>. Once no writer is left, a
/// timer is set and the name is <c>Settling</c>. If no writer asks before the timer fires, it becomes <c>Calm</c>.
/// </summary>
internal enum NameRest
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
