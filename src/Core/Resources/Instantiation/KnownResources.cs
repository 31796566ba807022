using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The resources that this life of the node knows. A resource keeps its state, its alarms and its call under way when
/// the configuration changes (paper 4.7), although its index may change. So alarms name it by a number of its own.
/// </summary>
internal abstract class KnownResources
{
    private LocalResource[] _all = [];
    private int[] _groupOf = [];
    private int _numbers;

    // Null until the first change, because the number of each resource is its index until then.
    private SortedDictionary<int, LocalResource>? _byNumber;

    // Resources that were deleted while their agent was at work. Another one of that name must wait for that agent.
    private List<LocalResource>? _deleted;

    protected KnownResources(ClusterConfiguration configuration, NodeId self)
    {
        (Configuration, Self) = (configuration, self);
        var all = new LocalResource[configuration.Resources.Count];
        foreach (var group in configuration.Groups)
        {
            var isUnprobed = configuration.UnprobedBy(group).Contains(self);
            for (var i = 0; i < group.Members.Count; i++)
                all[group.Members[i].Index] = Create(group.Members[i], isUnprobed);
        }

        Arrange(all);
        Invariant.That(_numbers == Count);
    }

    public ClusterConfiguration Configuration { get; private set; }

    public int Count => _all.Length;

    protected NodeId Self { get; }

    /// <summary>By their index in the present configuration.</summary>
    protected LocalResource[] All => _all;

    public LocalResource this[int resource] => _all[resource];

    /// <summary>Null if this node's configuration has no such resource.</summary>
    public LocalResource? Find(string id) => Configuration.FindResource(id) is >= 0 and var index ? _all[index] : null;

    /// <summary>Null if that resource has been deleted.</summary>
    public LocalResource? Numbered(int number) =>
        _byNumber is null ? _all[number] : _byNumber.GetValueOrDefault(number);

    public ResourceGroup GroupOf(int resource) => Configuration.Groups[_groupOf[resource]];

    /// <summary>The resource whose call has ended; null if that is of another life or a deleted resource.</summary>
    public LocalResource? Awaiting(long call)
    {
        Invariant.That(call > 0);
        if (Count > 0 && _all[call % Count] is var likely && likely.CallId == call) return likely;
        return _byNumber is null ? null : FindCaller(call);
    }

    /// <summary>Takes another configuration. What is new is unknown, and what has changed is marked.</summary>
    protected void Rearrange(ClusterConfiguration next)
    {
        Invariant.That(next.AllNodes.Contains(Self));
        var all = new LocalResource[next.Resources.Count];
        foreach (var group in next.Groups)
        {
            var isUnprobed = next.UnprobedBy(group).Contains(Self);
            foreach (var member in group.Members) all[member.Index] = Carry(member, group, isUnprobed);
        }

        foreach (var resource in _all)
            if (resource.CallId != 0 && next.FindResource(resource.Definition.Id) < 0)
                (_deleted ??= []).Add(resource);
        Configuration = next;
        Arrange(all);
        _byNumber = [];
        foreach (var resource in all) _byNumber.Add(resource.Number, resource);
    }

    private LocalResource Carry(Resource next, ResourceGroup group, bool isUnprobed)
    {
        Invariant.That(group.Has(next.Id));
        if (Find(next.Id) is { } known)
        {
            // An administrator may have started or stopped anything under maintenance.
            var wasLeftAlone = GroupOf(known.Definition.Index).IsUnderMaintenance && !group.IsUnderMaintenance;
            known.Redefine(next, isUnprobed, isDoubted: wasLeftAlone);
            return known;
        }

        if (_deleted?.Find(each => each.Definition.Id == next.Id) is { } busy)
        {
            _deleted.Remove(busy);
            busy.Forgive();
            busy.Redefine(next, isUnprobed, isDoubted: true);
            return busy;
        }

        // A resource of that name may have been on its way here when it was deleted.
        return Create(next, isUnprobed, mayBeForgotten: next.AllowsMigration && !isUnprobed);
    }

    private LocalResource Create(Resource definition, bool isUnprobed, bool mayBeForgotten = false) =>
        new(definition, Self, _numbers++)
        {
            IsUnprobed = isUnprobed,
            State = isUnprobed ? ResourceState.Stopped : ResourceState.Unknown,
            MayBeForgotten = mayBeForgotten,
        };

    private LocalResource? FindCaller(long call)
    {
        Invariant.That(_byNumber is not null);
        _deleted?.RemoveAll(each => each.CallId == call);
        return Array.Find(_all, each => each.CallId == call);
    }

    private void Arrange(LocalResource[] all)
    {
        _all = all;
        _groupOf = new int[Configuration.Resources.Count];
        foreach (var group in Configuration.Groups)
            for (var i = 0; i < group.Members.Count; i++)
                _groupOf[group.Members[i].Index] = group.Index;
        for (var i = 0; i < all.Length; i++) Invariant.That(all[i].Definition.Index == i);
        Invariant.That(_groupOf.Length == all.Length);
    }
}
