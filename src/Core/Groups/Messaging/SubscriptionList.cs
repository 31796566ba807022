using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The group subscriptions of this node's clients, indexed by group and by call.</summary>
internal sealed class SubscriptionList
{
    private static readonly List<GroupSubscription> Nobody = [];

    private readonly SortedDictionary<string, List<GroupSubscription>> _groups = new(StringComparer.Ordinal);
    private readonly SortedDictionary<(ulong Session, ulong Number), GroupSubscription> _calls = [];

    public int Count => _calls.Count;

    public IEnumerable<GroupSubscription> All => _groups.Values.SelectMany(subscriptions => subscriptions);

    /// <summary>
    /// Returns a group's subscriptions as a list, because an interface would allocate an enumerator for each message.
    /// </summary>
    public List<GroupSubscription> Of(string group) => _groups.GetValueOrDefault(group, Nobody);

    public GroupSubscription? Find(string group, ProgramCall id) =>
        Of(group).FirstOrDefault(subscription => subscription.Id == id);

    public GroupSubscription? Find(ClientCall call) => _calls.GetValueOrDefault((call.Session, call.Number));

    /// <summary>
    /// Finds the subscription that a call's client has in a group, by the number of the call with which it joined.
    /// </summary>
    public GroupSubscription? Find(string group, ulong member, ClientCall call) =>
        Find(call with { Number = member }) is { } subscription && subscription.Group == group ? subscription : null;

    public void Add(GroupSubscription subscription)
    {
        if (!_groups.TryGetValue(subscription.Group, out var subscriptions))
        {
            subscriptions = [];
            _groups.Add(subscription.Group, subscriptions);
        }
        subscriptions.Add(subscription);
        _calls.Add((subscription.Call.Session, subscription.Call.Number), subscription);
        Invariant.That(_calls.Count >= _groups.Count);
    }

    public void Remove(GroupSubscription subscription)
    {
        var subscriptions = _groups[subscription.Group];
        var wasSubscribed = subscriptions.Remove(subscription);
        Invariant.That(wasSubscribed);
        _calls.Remove((subscription.Call.Session, subscription.Call.Number));
        if (subscriptions.Count == 0) _groups.Remove(subscription.Group);
    }
}
