using Ocf.Kernel;
using static Ocf.Groups.GroupItemKind;

namespace Ocf.Groups;

/// <summary>
/// What the programs on this node do in groups, until it is in the common order. A new view gets again what the last
/// one has not put in order.
/// </summary>
internal sealed class OwnItems(NodeId self)
{
    /// <summary>The most items of programs that wait here. Leaving is always possible.</summary>
    private const int Max = 65_536;

    /// <summary>The most bytes of their contents.</summary>
    private const int MaxBytes = 16 << 20;

    /// <summary>The sequencer is given so many bytes at a time. A link that overflows ends the view.</summary>
    private const int Window = 4 << 20;

    private readonly Queue<Item> _given = new();
    private Queue<Item> _new = new();
    private ulong _last;
    private long _bytes;
    private int _givenBytes;

    /// <summary>Which life of this node it is.</summary>
    public ulong Life { get; set; }

    public bool IsEmpty => _given.Count + _new.Count == 0;

    /// <summary>The sequencer has not got everything, and can be given more.</summary>
    public bool HasNew => _new.Count > 0 && _givenBytes < Window;

    public bool IsFull => _given.Count + _new.Count >= Max || _bytes >= MaxBytes;

    /// <summary>Items that cannot be refused, such as the rest of a message, have doubled the limit.</summary>
    public bool IsCongested => _given.Count + _new.Count >= 2 * Max || _bytes >= 2 * MaxBytes;

    public bool IsOwn(GroupItem item) => item.From.Node == self && item.From.Life == Life;

    public ProgramCall NextCall()
    {
        Invariant.That(Life > 0);
        return new ProgramCall(self, Life, ++_last);
    }

    /// <param name="item">Its number is given here.</param>
    /// <param name="speech">The request that is answered when all its items are in order.</param>
    public void Add(GroupItem item, Speech? speech = null)
    {
        Invariant.That(IsOwn(item));
        _bytes += item.Content.Bytes.Length;
        _new.Enqueue(new Item(item with { Number = ++_last }, speech));
    }

    /// <summary>What the sequencer has not got yet. After that it has it.</summary>
    public IEnumerable<GroupItem> Give()
    {
        while (HasNew)
        {
            var own = _new.Dequeue();
            _givenBytes += own.Content.CountBytes();
            _given.Enqueue(own);
            yield return own.Content;
        }
    }

    /// <summary>
    /// There is a new sequencer, which has nothing yet. What needs quorum may not wait for another view: the program is
    /// told, and decides itself.
    /// </summary>
    /// <param name="introduction">What this node says first if others do not know its members.</param>
    public void TakeBack(IReadOnlyList<GroupItem> introduction, Effects effects)
    {
        var waiting = new Queue<Item>(introduction.Select(item => new Item(item with { Number = ++_last }, null)));
        foreach (var own in _given.Concat(_new))
            if (introduction.Count > 0 && own.Content.Kind is Present or Announced) continue;
            else if (own.Speech is not { NeedsQuorum: true } speech) waiting.Enqueue(own);
            else if (--speech.Left == 0) effects.Answer(speech.Call, new SaidInGroup(GroupOutcome.Unknown));
        _given.Clear();
        (_new, _givenBytes) = (waiting, 0);
        _bytes = waiting.Sum(own => (long)own.Content.Content.Bytes.Length);
    }

    /// <summary>An item is in the common order.</summary>
    public void Settle(GroupItem item, Effects effects)
    {
        if (!IsOwn(item)) return;
        // In its own view an item has its place once, and the items of a node keep their order.
        Invariant.That(_given.TryPeek(out var next) && next.Content.Number == item.Number);
        _bytes -= item.Content.Bytes.Length;
        _givenBytes -= next.Content.CountBytes();
        if (_given.Dequeue().Speech is { } speech && --speech.Left == 0)
            effects.Answer(speech.Call, new SaidInGroup(GroupOutcome.Done));
    }

    private readonly record struct Item(GroupItem Content, Speech? Speech);
}

/// <summary>A request to say something.</summary>
internal sealed class Speech(ClientCall call, int messages, bool needsQuorum = false)
{
    public ClientCall Call => call;

    public bool NeedsQuorum => needsQuorum;

    /// <summary>How many of its messages are not in the common order yet.</summary>
    public int Left { get; set; } = messages;
}
