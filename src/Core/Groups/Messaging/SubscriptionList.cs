using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The group subscriptions of this node's clients, indexed by group and by call.</summary>
internal sealed class SubscriptionList
{
    private static readonly List<GroupSubscription> NoSubscriptions = [];

    private readonly SortedDictionary<string, List<GroupSubscription>> _byGroup = new(StringComparer.Ordinal);
    private readonly SortedDictionary<(ulong Session, ulong Number), GroupSubscription> _byCall = [];

    public int Count => _byCall.Count;

    public IEnumerable<GroupSubscription> All => _byGroup.Values.SelectMany(subscriptions => subscriptions);

    /// <summary>
    /// Returns a group's subscriptions. The type is a concrete list, because enumerating an interface would allocate an
    /// enumerator for each message that is delivered.
    /// </summary>
    public List<GroupSubscription> GetByGroup(string group) => _byGroup.GetValueOrDefault(group, NoSubscriptions);

    /// <summary>Finds a subscription by the cluster-wide id of the call with which its client joined.</summary>
    public GroupSubscription? Find(string group, ProgramCall id) =>
        GetByGroup(group).FirstOrDefault(subscription => subscription.Id == id);

    /// <summary>Finds a subscription by the local call with which its client joined.</summary>
    public GroupSubscription? Find(ClientCall call) => _byCall.GetValueOrDefault((call.Session, call.Number));

    /// <summary>
    /// Finds a subscription of the client that has sent <paramref name="call"/>. The client names the subscription by
    /// its group and by the number of the earlier call with which it joined.
    /// </summary>
    public GroupSubscription? Find(string group, ulong joinCallNumber, ClientCall call) =>
        Find(call with { Number = joinCallNumber }) is { } subscription && subscription.Group == group
            ? subscription
            : null;

    public void Add(GroupSubscription subscription)
    {
        if (!_byGroup.TryGetValue(subscription.Group, out var subscriptions))
        {
            subscriptions = [];
            _byGroup.Add(subscription.Group, subscriptions);
        }
        subscriptions.Add(subscription);
        _byCall.Add((subscription.Call.Session, subscription.Call.Number), subscription);
        Invariant.That(_byCall.Count >= _byGroup.Count);
    }

    public void Remove(GroupSubscription subscription)
    {
        var subscriptions = _byGroup[subscription.Group];
        var wasSubscribed = subscriptions.Remove(subscription);
        Invariant.That(wasSubscribed);
        _byCall.Remove((subscription.Call.Session, subscription.Call.Number));
        if (subscriptions.Count == 0) _byGroup.Remove(subscription.Group);
    }
}
