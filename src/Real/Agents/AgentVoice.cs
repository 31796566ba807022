using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Takes what agents say of attributes to the cluster, and brings them what others said. The commands of agents are
/// shell scripts, for a program would take longer to start than the whole action of an agent. They speak through a
/// pipe with a name, and listen at another one.
/// </summary>
internal sealed class AgentVoice : IClientSession, IHostObserver, IDisposable
{
    private const uint OwnerOnly = 0x180;

    /// <summary>In the place of a scope: <c>crm_resource --ban</c>.</summary>
    private const string Ban = "ban";

    private static readonly TimeSpan BanPatience = TimeSpan.FromSeconds(10);

    private readonly string _home;
    private readonly string _notes;
    private readonly string _self;
    private readonly Action<Event> _post;
    private readonly IHostObserver? _next;
    private readonly ulong _session;
    private readonly FileStream _said;
    private readonly AttributeFiles _files;
    private readonly AutoResetEvent _hasWork = new(false);
    private readonly Lock _gate = new();
    private readonly Dictionary<AttributeName, string> _values = [];
    private readonly Dictionary<ulong, SaidAttribute> _asked = [];
    private readonly List<(string Note, string Answer)> _answers = [];
    private readonly Thread[] _threads;
    private volatile ClusterConfiguration _configuration;
    private NodeSet _members;
    private string _online = "";
    private ulong _last;
    private volatile bool _isEnding;

    /// <param name="home">The folder of <see cref="AgentCommands"/>.</param>
    /// <param name="post">Does not wait with programs, or the result of an agent could overtake what it said.</param>
    /// <param name="next">Watches the node too.</param>
    public AgentVoice(
        string home, ClusterConfiguration configuration, NodeId self, ClientPort port, Action<Event> post,
        IHostObserver? next)
    {
        (_configuration, _self, _post, _next) = (configuration, configuration.NameOf(self), post, next);
        _members = NodeSet.Of(self);
        _home = home;
        _notes = Path.Combine(home, "notes");
        if (Directory.Exists(_notes)) Directory.Delete(_notes, recursive: true);
        Directory.CreateDirectory(_notes);
        var pipe = Path.Combine(home, "said");
        File.Delete(pipe);
        if (Libc.MakeFifo(pipe, OwnerOnly) != 0) throw new IOException($"{pipe}: cannot make a pipe");
        // Open for both, so that it never ends while no agent speaks.
        _said = new FileStream(pipe, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite, 0);
        _files = new AttributeFiles(Path.Combine(home, "attributes"));
        _session = port.Open(this);
        _threads = [new Thread(() => Guard(Listen)), new Thread(() => Guard(Work))];
        foreach (var thread in _threads)
        {
            thread.IsBackground = true;
            thread.Start();
        }
    }

    /// <summary>Agents can neither speak nor hear any more, for this reason: the node must not go on.</summary>
    public event Action<string>? Failed;

    public void Take(ClusterConfiguration next) => _configuration = next;

    public void OnStep(NodeId node, int component, in Input input) => _next?.OnStep(node, component, input);

    public void OnRaised(NodeId node, int component, Event raised)
    {
        if (raised is AttributesChanged or QuorumDecided)
        {
            lock (_gate) Learn(raised);
            _hasWork.Set();
        }

        _next?.OnRaised(node, component, raised);
    }

    public void Tell(Answered answered, Standing standing)
    {
        if (answered.Answer is AttributeSet set) Answer(answered.Call.Number, set.Outcome);
        if (answered.Answer is OrderAnswered order) Answer(answered.Call.Number, order);
    }

    public void Lose(ulong call) => Answer(call, StateOutcome.Unknown);

    /// <summary>Has all nodes know where the promoted instance is: agents of the others ask for it.</summary>
    public void TellRole(Resource resource, bool isPromoted)
    {
        var name = AttributeName.Promoted(_self, resource.Id);
        lock (_gate)
            if (_values.ContainsKey(name) == isPromoted)
                return;
        _post(new SetAttribute(name, isPromoted ? resource.Agent : null, TimeSpan.Zero));
    }

    public void Dispose()
    {
        _isEnding = true;
        _said.Write("\n"u8);
        _hasWork.Set();
        foreach (var thread in _threads) thread.Join();
        _said.Dispose();
        _hasWork.Dispose();
    }

    private void Guard(Action work)
    {
        try
        {
            work();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            Failed?.Invoke(fault.Message);
        }
    }

    private void Learn(Event happened)
    {
        if (happened is QuorumDecided decided)
        {
            _members = decided.View.Nodes;
            return;
        }

        if (happened is not AttributesChanged changed) return;
        if (changed.IsWhole) _values.Clear();
        foreach (var (name, value) in changed.Changes) Set(name, value);
    }

    private void Set(AttributeName name, string? value)
    {
        if (value is null) _values.Remove(name);
        else _values[name] = value;
    }

    private void Answer(ulong call, StateOutcome outcome)
    {
        lock (_gate)
        {
            if (!_asked.Remove(call, out var said)) return;
            // What this node says of itself is told to the others when they can hear it.
            var isKept = said.Name.Owner == _self && said.Name.Scope != Ban && outcome != StateOutcome.Invalid;
            if (isKept && outcome != StateOutcome.Done) Set(said.Name, said.Value);
            var answer = isKept || outcome == StateOutcome.Done ? "done" : $"not known to be done ({outcome})";
            _answers.Add((said.Note, answer));
        }

        _hasWork.Set();
    }

    private void Answer(ulong call, OrderAnswered order)
    {
        lock (_gate)
            if (_asked.Remove(call, out var said))
                _answers.Add((said.Note, order.Outcome == OperatorOutcome.Done ? "done" : order.Why));
        _hasWork.Set();
    }

    /// <summary>A ban is answered once it is kept: to carry it out the cluster waits for the agent that asks.</summary>
    private ClientRequest RequestOf(SaidAttribute said)
    {
        var (scope, owner, name) = said.Name;
        if (scope != Ban) return new SetAttribute(said.Name, said.Value, said.Delay);
        var group = _configuration.Groups.FirstOrDefault(each => each.Has(name))?.Id ?? name;
        return new OrderGiven(OperatorAction.Ban, owner, group, BanPatience, IsToBeCarriedOut: false);
    }

    /// <summary>Hears the commands, one line each.</summary>
    private void Listen()
    {
        using var lines = new StreamReader(_said, leaveOpen: true);
        while (!_isEnding && lines.ReadLine() is { } line)
        {
            if (SaidAttribute.Parse(line, _notes) is not { } said) continue;
            ulong number;
            lock (_gate) _asked.Add(number = ++_last, said);
            _post(RequestOf(said) with { Call = new ClientCall(_session, number) });
        }
    }

    /// <summary>Writes files, and answers a command once it can read what it has said.</summary>
    private void Work()
    {
        while (!_isEnding)
        {
            _hasWork.WaitOne();
            var values = new Dictionary<string, string>();
            (string Note, string Answer)[] answers;
            string online;
            lock (_gate)
            {
                online = "";
                foreach (var member in _members) online += _configuration.NameOf(member) + "\n";
                foreach (var (name, value) in _values)
                    if (IsShown(name))
                        values[Path.Combine(name.Scope, name.Owner, name.Name)] = value;
                answers = [.. _answers];
                _answers.Clear();
            }

            _files.Write(values);
            if (online != _online) WriteOnline(online);
            foreach (var (note, answer) in answers) SaidAttribute.Answer(note, answer);
        }
    }

    /// <summary>With a half-written list <c>pgsql</c> would leave an outdated replica its promotion score.</summary>
    private void WriteOnline(string online)
    {
        var path = Path.Combine(_home, "online");
        File.WriteAllText(path + ".new", _online = online);
        File.Move(path + ".new", path, overwrite: true);
    }

    /// <summary>What was said of a node for as long as it is a member is not so while it is none.</summary>
    private bool IsShown(AttributeName name) =>
        name is { Owner: not ['.', ..], Name: not ['.', ..], Scope: not ['.', ..] }
        && (name.Scope != AttributeName.Transient
            || (_configuration.FindNode(name.Owner) is { } node && _members.Contains(node)));
}
