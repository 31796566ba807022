using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Watches the fence devices before they are needed (paper 4.4.3). A device is asked for the state of a member, which
/// is on. So a device that says "off" would cut another node than it was told to, and that is found before it does.
/// </summary>
/// <remarks>
/// A node asks all devices when it joins. Later the members take turns, so that a device has one question in an
/// interval whatever the size of the cluster, and in time each member knows that it reaches each device. A device
/// of remote nodes alone is checked by the coordinator, to which they are attached, and which keeps the result.
/// </remarks>
public sealed class DeviceWatch(NodeId self, ClusterConfiguration configuration) : IFenceDevices, IInspected
{
    private static readonly FindingKind WeakLevel = new(
        "fencing-level-too-weak", "cannot be fenced by one of its levels: {why}",
        "add a device to that level, or change the resource's 'requires'");

    /// <summary>How often each device is asked.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>A view that has just formed has more urgent work for the devices.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(10);

    private readonly SortedDictionary<long, Question> _open = [];
    private DeviceTable _table = new(configuration);
    private long _lastCall;
    private View? _view;
    private bool _hasAskedAll;

    public static ComponentKind Kind { get; } = new("fence-devices", "watched", 17)
    {
        Interface = typeof(IFenceDevices),
        Create = node => new DeviceWatch(node.Self, node.Configuration),
        Messages = [DeviceSeen.Wire, TestDevices.Wire, DeviceTested.Wire],
        Hears = [typeof(ViewInstalled), typeof(Reconfigured)],
        Raises = [typeof(DeviceDoubted), typeof(DeviceCheckEnded)],
        Commands = [typeof(TestDevices)],
    };

    public IReadOnlyList<DeviceHealth> Health => _table.Health;

    public IEnumerable<string> Warnings => this.Texts();

    IEnumerable<Finding> IInspected.Findings => _table.FindingsOf(self).Concat(
        from level in configuration.LevelsOf(self)
        let why = AgentScopes.WhyTooLittle(configuration, level)
        where why is not null
        select WeakLevel.Of(why));

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ViewInstalled installed:
                WithdrawForLost(installed.View, effects);
                _view = installed.View;
                Invariant.That(_view.Contains(self));
                effects.After(Settling, new DevicesDue(_view.Id, 0));
                break;
            case DevicesDue due when due.View == _view?.Id:
                AskInTurn(due.Round, effects);
                effects.After(Interval, due with { Round = due.Round + 1 });
                break;
            case PowerReply reply when _open.Remove(reply.Id, out var question):
                OnReply(input.Now, question, reply, effects);
                break;
            case DeviceSeen seen:
                _table.Note(input.Now, input.From, seen.Device, seen.Problem, effects);
                break;
            case Reconfigured { Next: var next }:
                // A device may have been fixed, so all are checked again.
                if (_hasAskedAll) effects.After(Settling, new RecheckDue());
                (configuration, _table, _hasAskedAll) = (next, _table.Under(next), false);
                break;
            case RecheckDue when !_hasAskedAll:
                AskInTurn(0, effects);
                break;
            case TestDevices test:
                OnTest(test, effects);
                break;
        }
    }

    private static string SaysOff(string node) => $"it says that {node} is off,";

    /// <summary>A check between a node's loss of power and the next view has rightly found it off.</summary>
    private void WithdrawForLost(View next, Effects effects)
    {
        if (_view is null) return;
        foreach (var node in (_view.Nodes | _view.Remotes) & configuration.AllNodes)
            if (!(next.Nodes | next.Remotes).Contains(node) || next.LastLifeOf(node) != _view.LastLifeOf(node))
                _table.Withdraw(SaysOff(configuration.NameOf(node)), effects);
    }

    private void AskInTurn(int round, Effects effects)
    {
        Invariant.That(_view is not null && _view.Contains(self));
        var (members, rank) = (_view.Members.Count, (_view.Nodes & NodeSet.FirstNodes(self.Index)).Count);
        foreach (var device in configuration.Fencing)
        {
            var isDue = TargetsOf(device).Overlaps(_view.Remotes)
                ? _view.Coordinator == self
                : !_hasAskedAll || (round + device.Index) % members == rank;
            if (device.IsShared && isDue) Ask(device, round / members, null, effects);
        }

        _hasAskedAll = true;
    }

    /// <summary>A management board may be out of reach for the node that it belongs to.</summary>
    private NodeSet TargetsOf(FencingDevice device) => _view is null ? NodeSet.Empty
        : (device.Targets & _view.Nodes) - self is { IsEmpty: false } peers ? peers
        : device.Targets & _view.Remotes;

    /// <param name="turn">Which of its targets it is asked about.</param>
    private bool Ask(FencingDevice device, int turn, ClientCall? call, Effects effects)
    {
        Invariant.That(device.IsShared && turn >= 0);
        var targets = TargetsOf(device);
        if (targets.IsEmpty) return false;
        turn %= targets.Count;
        foreach (var target in targets)
        {
            if (turn-- > 0) continue;
            _open.Add(++_lastCall, new Question(device, target, _view?.IncarnationOf(target) ?? 0, call));
            effects.Ask(new PowerCall(_lastCall, device, target, PowerAction.Check, device.Timeout));
            break;
        }

        return true;
    }

    private void OnReply(Instant now, Question question, PowerReply reply, Effects effects)
    {
        var (device, target, incarnation, call) = question;
        Invariant.That(target != self && device.Targets.Contains(target));
        var name = configuration.NameOf(target);
        var isMember = _view is not null && (_view.Nodes | _view.Remotes).Contains(target);
        var problem = reply.Outcome switch
        {
            PowerOutcome.On when device.IsPoisonPill && reply.Reader < incarnation =>
                $"{name} has not registered on this disk; make 'disk' name the same one on all nodes",
            PowerOutcome.On => "",
            // A member may have yet to get its storage back.
            PowerOutcome.Off when !isMember || device.LeavesPower => "",
            PowerOutcome.Off => $"{SaysOff(name)} which is a member, so it may fence another node instead",
            _ => reply.Reason == "" ? "no reason given" : reply.Reason,
        };
        _table.Note(now, self, device.Id, problem, effects);
        if (_view?.Level >= FeatureLevel.DeviceChecks
            && (call is not null || !configuration.RemoteNodes.Contains(target)))
            effects.Send(_view.Nodes - self, new DeviceSeen(device.Id, problem));
        if (call is { } asked)
            effects.Answer(asked, new DeviceTested(device.Id, name, problem), isLast: !_open.Values.Any(IsOf(asked)));
    }

    private void OnTest(TestDevices test, Effects effects)
    {
        var isAsked = false;
        foreach (var device in configuration.Fencing)
            if (device.IsShared && (test.Device == "" || test.Device == device.Id))
                isAsked |= Ask(device, 0, test.Call, effects);
        Invariant.That(!isAsked || _open.Count > 0);
        if (isAsked) return;
        var why = configuration.Fencing.All(device => device.Id != test.Device) && test.Device != ""
            ? "there is no such fence device"
            : !configuration.Fencing.Any(device => device.IsShared) ? "the cluster has no fence device to ask"
            : "a node tests only devices that fence another member which is up; try it on another node";
        effects.Answer(test.Call, new DeviceTested(test.Device, "", why));
    }

    private static Func<Question, bool> IsOf(ClientCall call) => question => question.Call == call;

    private sealed record RecheckDue : Alarm;

    private readonly record struct Question(FencingDevice Device, NodeId Target, ulong Incarnation, ClientCall? Call);
}
