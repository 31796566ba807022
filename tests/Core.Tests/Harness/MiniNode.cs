using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;

namespace Ocf.Tests;

/// <summary>One node of a <see cref="MiniCluster"/>: its disk survives, its host does not.</summary>
public sealed class MiniNode(MiniCluster cluster, NodeId id)
    : IClock, INetwork, IDisk, IPowerSwitch, IAgentRunner, IClients, IPinger, IClusterFile, IHostObserver
{
    private readonly WireWriter _writer = new() { Level = 0 };
    private StoredRecords _disk = new();
    private ulong _leastIncarnation = 1;
    private NodeHost? _host;
    private long _strikeAfter = long.MaxValue;
    private Action? _strike;

    public NodeId Id => id;

    public bool IsOn => _host is { IsHalted: false };

    /// <summary>Why the present incarnation ended by itself; "" if it did not.</summary>
    public string HaltReason => _host?.HaltReason ?? "";

    public Stack? Stack { get; private set; }

    public View? View => IsOn ? Stack?.Membership.View : null;

    public bool IsQuorate => IsOn && Stack?.Quorum.IsQuorate == true;

    public long Steps => _host?.Steps ?? 0;

    /// <summary>Effects carried out over all incarnations.</summary>
    public long Effects { get; private set; }

    /// <summary>The numbers of those effects that were neither a timer nor a heartbeat.</summary>
    public List<long> Deeds { get; } = [];

    /// <summary>What the power switch answers; set to change it.</summary>
    public Func<PowerCall, PowerOutcome>? Switch { get; set; }

    /// <summary>Answers calls about the cluster file; null if the test itself reconfigures the node.</summary>
    internal Func<ConfigurationCall, Reply>? ClusterFile { get; set; }

    public List<Event> Raised { get; } = [];

    /// <summary>What clients on this node were told.</summary>
    public List<Answered> Answers { get; } = [];

    /// <summary>What it has given to its disk, over all incarnations.</summary>
    public List<StoreChange> Written { get; } = [];

    /// <summary>How many changes its disk has made durable.</summary>
    public int Durable { get; private set; }

    public List<ClientCall> LostCalls { get; } = [];

    /// <summary>The protocol levels that its program speaks, from the next boot on.</summary>
    public LevelRange Speaks { get; set; } = LevelRange.Ours;

    /// <summary>Another text for each boot of its machine.</summary>
    public string Machine { get; set; } = "boot-id 1"; // Two words, as on a real node.

    /// <summary>What its wall clock is set to at each boot; zero leaves it alone.</summary>
    public long StartDate { get; set; }

    /// <summary>By how many seconds its wall clock is ahead.</summary>
    public long DateOffset { get; set; }

    /// <summary>The protocol level by which it sends and writes.</summary>
    public int Level
    {
        get => _writer.Level;
        set => _writer.Level = value;
    }

    Instant IClock.Now => cluster.Now;

    long IClock.Date => DateOffset + cluster.Now.Ticks / TimeSpan.TicksPerSecond;

    public void Boot()
    {
        Assert.False(IsOn);
        Stack = cluster.BuildStack(id);
        var ports = new Ports(this, this, this, this, this, this, this) { ClusterFile = this };
        _host = new NodeHost(id, Stack, ports, this) { Speaks = Speaks };
        if (StartDate != 0) DateOffset += StartDate - ((IClock)this).Date;
        _host.Start(
            [.. _disk.Changes.Select(each =>
                Composition.Codec.DecodeRecord(each.Bytes) ?? throw new InvalidDataException())],
            _leastIncarnation, Machine, StartDate);
    }

    /// <summary>Ends the node once, right after that effect and before the next.</summary>
    public void CrashAfterEffect(long effect, Action onCrash) => StrikeAfterEffect(effect, () =>
    {
        Crash();
        onCrash();
    });

    /// <summary>Has something happen to the node once, right after that effect and before the next.</summary>
    public void StrikeAfterEffect(long effect, Action strike)
    {
        _strikeAfter = effect;
        _strike = strike;
    }

    /// <summary>Puts a disk with nothing but these changes in the place of its own.</summary>
    public void ReplaceDisk(params IEnumerable<StoreChange> changes)
    {
        _disk = new StoredRecords();
        _leastIncarnation = 1 + (ulong)((IClock)this).Date; // As on a real node, so that it differs from the first.
        foreach (var change in changes) _disk.Apply(change);
    }

    public void Restart(bool hasNewDisk = false)
    {
        Crash();
        if (hasNewDisk) ReplaceDisk();
        Boot();
    }

    /// <summary>The process dies, and its agents with it; what they have started goes on.</summary>
    public void Crash() => _host?.Halt("crash");

    /// <summary>The power fails: nothing runs here any more.</summary>
    public void PowerOff()
    {
        Crash();
        cluster.Agents.PowerOff(id);
    }

    public void Raise(Event happened) => _host?.OnCommand(happened);

    public void Receive(NodeId from, Message message)
    {
        if (IsOn) _host?.OnMessage(from, message);
    }

    void IClock.WakeAfter(TimeSpan delay, int component, Alarm timer)
    {
        WhileAlive(delay, host => host.OnAlarm(component, timer));
        CountEffect(isRoutine: true);
    }

    void INetwork.Send(NodeSet to, Message message)
    {
        _writer.Clear();
        Codec.Encode(message, _writer);
        var read = Composition.Codec.DecodeMessage(_writer.Written);
        Assert.NotNull(read);
        foreach (var node in to) cluster.Deliver(id, node, read);
        CountEffect(isRoutine: message is Heartbeat or ClientLeaseWanted or ClientLeaseGranted);
    }

    void IDisk.Write(long sequence, Record record)
    {
        _writer.Clear();
        Codec.Encode(record, _writer);
        Change(sequence, StoreChange.Write(record.Tag, record.Key, _writer.Written.ToArray()));
    }

    void IDisk.Delete(long sequence, RecordRange range) => Change(sequence, StoreChange.Delete(range));

    private void Change(long sequence, StoreChange change)
    {
        var host = _host;
        Written.Add(change);
        cluster.Durable(() =>
        {
            if (host != _host || !IsOn) return; // Lost with the crash.
            _disk.Apply(change);
            Durable++;
            host?.OnDurable(sequence);
        });
        CountEffect();
    }

    void IPowerSwitch.Ask(int component, PowerCall call)
    {
        WhileAlive(TimeSpan.FromMilliseconds(100), host =>
        {
            var target = cluster.Nodes[call.Target.Index];
            var usual = call.Action == PowerAction.Check && target.IsOn ? PowerOutcome.On : PowerOutcome.Off;
            var outcome = Switch?.Invoke(call) ?? usual;
            if (call.Action == PowerAction.Off && outcome == PowerOutcome.Off) target.PowerOff();
            var shown = call.Action == PowerAction.Status && target.IsOn ? PowerOutcome.On : PowerOutcome.Off;
            if (outcome == PowerOutcome.Off) outcome = shown;
            host.OnReply(component, new PowerReply(call.Id, outcome, outcome.ToString()));
        });
    }

    void IClusterFile.Ask(int component, ConfigurationCall call)
    {
        if (ClusterFile is { } answer)
            WhileAlive(TimeSpan.FromMilliseconds(1), host => host.OnReply(component, answer(call)));
    }

    void IPinger.Ask(int component, PingCall call) => Assert.Fail("no ping expected");

    void IAgentRunner.Ask(int component, AgentCall call)
    {
        // A node may list the resources in another order than the world does.
        var index = cluster.Configuration.FindResource(call.Definition.Id);
        var known = call with { Definition = call.Definition with { Index = index } };
        cluster.Agents.Begin(id, known);
        WhileAlive(cluster.Agents.Duration(known), host => host.OnReply(component, cluster.Agents.End(id, known)));
        CountEffect();
    }

    void IClients.Tell(Answered answered, Standing standing) => Answers.Add(answered);

    void IClients.Lose(ClientCall call) => LostCalls.Add(call);

    void IHostObserver.OnStep(NodeId node, int component, in Input input) => cluster.AfterStep?.Invoke(this);

    void IHostObserver.OnRaised(NodeId node, int component, Event raised)
    {
        Raised.Add(raised);
        if (raised is ViewInstalled installed) cluster.Views.Add((node, installed.View));
    }

    private void CountEffect(bool isRoutine = false)
    {
        if (!isRoutine) Deeds.Add(Effects + 1);
        if (++Effects == _strikeAfter) _strike?.Invoke();
    }

    private void WhileAlive(TimeSpan delay, Action<NodeHost> action)
    {
        var host = _host;
        cluster.At(delay, () =>
        {
            if (host is not null && host == _host && IsOn) action(host);
        });
    }
}
