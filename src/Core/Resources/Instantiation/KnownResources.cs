using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The configured resources and the orphans of this node, and their stored definitions. A resource keeps its state,
/// its timers and its call under way when the configuration changes (paper 4.7), although its index may change. So
/// timers name it by a number of its own.
/// </summary>
internal abstract class KnownResources
{
    private const int MaxReleased = 5000;

    // What was deleted and left running. A new resource of that name must find it, or would run beside it
    // (a-resource-that-is-created-again-finds-its-old-instance).
    private readonly SortedDictionary<string, DefinitionRecord> _released = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, LocalResource> _orphans = new(StringComparer.Ordinal);
    private readonly SortedDictionary<int, LocalResource> _byNumber = [];
    private readonly DefinitionStore _store = new();
    private LocalResource[] _all = [];
    private int[] _groupOf = [];
    private int _numbers;

    protected KnownResources(ClusterConfiguration configuration, NodeId self)
    {
        (Configuration, Self) = (configuration, self);
        Care = new CareChanged(
            [.. configuration.Groups.Select(group => group.IsLookedAfter)], configuration.Properties.MaintenanceMode);
        Arrange(configuration, (member, _, isUnprobed) => Create(member, isUnprobed));
    }

    public ClusterConfiguration Configuration { get; private set; }

    /// <summary>What operators want to be left alone.</summary>
    public CareChanged Care { get; private set; }

    /// <summary>Of the present step, in seconds since 1970; zero on a host without a calendar.</summary>
    public long Date { get; set; }

    /// <summary>Without the orphans.</summary>
    public int Count => _all.Length;

    public IReadOnlyCollection<LocalResource> Orphans => _orphans.Values;

    /// <summary>The orphans, and then the others by their index. A later change leaves the array as it is.</summary>
    public LocalResource[] All => _orphans.Count == 0 ? _all : [.. _orphans.Values, .. _all];

    public NodeId Self { get; }

    public LocalResource this[int resource] => _all[resource];

    /// <summary>Null if this node's configuration has no such resource.</summary>
    public LocalResource? Find(string id) => Configuration.FindResource(id) is >= 0 and var index ? _all[index] : null;

    public LocalResource? FindOrphan(string id) => _orphans.GetValueOrDefault(id);

    /// <summary>Null if that resource has been deleted, and is gone.</summary>
    public LocalResource? Numbered(int number) => _byNumber.GetValueOrDefault(number);

    public ResourceGroup GroupOf(int resource) => Configuration.Groups[_groupOf[resource]];

    /// <summary>Whether the cluster may start, stop and reload it here.</summary>
    public bool IsManaged(LocalResource resource) => !Care.IsUnderMaintenance && StopsWhenDeleted(resource);

    /// <summary>The resource whose call has ended; null if that is of another incarnation.</summary>
    public LocalResource? Awaiting(long call)
    {
        Invariant.That(call > 0);
        return Count > 0 && _all[call % Count] is var likely && likely.CallId == call ? likely : FindCaller(call);
    }

    /// <summary>Finds what an earlier incarnation may have left running, or was about to receive.</summary>
    public void Restore(Started started)
    {
        foreach (var record in _store.Restore(started))
        {
            var resource = Find(record.Resource);
            if (resource is null && record.IsManaged && !Configuration.Properties.MaintenanceMode)
            {
                _orphans.Add(record.Resource, resource = Create(record.ToResource(), isUnprobed: false));
                resource.Orphan(record.Dependencies, isReleased: false);
            }

            if (resource is null) Release(record);
            else resource.Restore(record);
        }

        // Without a record the disk may be another one than that of the last incarnation.
        if (started.Records.OfType<ExpectedRecord>().SingleOrDefault() is not { } expected)
            foreach (var resource in _all)
                resource.SuspectMigration();
        else
            foreach (var id in expected.Resources)
                (Find(id) ?? FindOrphan(id))?.RestoreExpected();
    }

    public void Take(CareChanged care, Effects effects)
    {
        Invariant.That(care.IsManaged.Count == Configuration.Groups.Count);
        (var last, Care) = (Care, care);
        if (!care.IsManaged.SequenceEqual(last.IsManaged)) StoreAll(effects);
    }

    /// <summary>The host holds every later call of an agent until the definition is durable.</summary>
    public void Store(LocalResource resource, Effects effects)
    {
        if (!_store.IsOpen) return;
        if (IsToBeStored(resource)) _store.Write(RecordOf(resource), effects);
        else _store.Delete(resource.Definition.Id, effects);
    }

    public void OpenStore(Effects effects)
    {
        if (!_store.IsOpen) _store.Replace(Records(), effects);
    }

    protected void Remove(LocalResource orphan, Effects effects)
    {
        Invariant.That(orphan is { IsOrphan: true, CallId: 0 });
        _orphans.Remove(orphan.Definition.Id);
        _byNumber.Remove(orphan.Number);
        if (IsToBeStored(orphan)) Release(RecordOf(orphan));
        Store(orphan, effects);
    }

    /// <summary>
    /// Applies another configuration: what is new is unknown, and what is deleted is an orphan. What operators want to
    /// be left alone stays so until the manager has said it anew.
    /// </summary>
    protected void Rearrange(ClusterConfiguration next, Effects effects)
    {
        Invariant.That(next.AllNodes.Contains(Self));
        foreach (var resource in _all.Where(each => next.FindResource(each.Definition.Id) < 0))
        {
            var isReleased = !StopsWhenDeleted(resource) || next.Properties.MaintenanceMode;
            resource.Orphan(Dependencies.Of(resource.Definition, Configuration), isReleased);
            _orphans.Add(resource.Definition.Id, resource);
        }

        Care = new CareChanged(
            [.. next.Groups.Select(group => group.IsLookedAfter && group.Members.All(WasManaged))],
            Care.IsUnderMaintenance || next.Properties.MaintenanceMode);
        Arrange(next, (member, group, isUnprobed) => Carry(member, group, isUnprobed, effects));
        StoreAll(effects);

        bool WasManaged(Resource member) =>
            Configuration.FindResource(member.Id) is not (>= 0 and var known) || Care.IsManaged[_groupOf[known]];
    }

    /// <summary>The maintenance of one node only defers the stop: the operator may not know of it.</summary>
    private bool StopsWhenDeleted(LocalResource resource) => resource.IsOrphan
        ? !resource.IsReleased
        : Care.IsManaged[_groupOf[resource.Definition.Index]] && !Configuration.Properties.MaintenanceMode;

    private void StoreAll(Effects effects)
    {
        if (_store.IsOpen) _store.Replace(Records(), effects);
    }

    private IEnumerable<DefinitionRecord> Records() =>
        All.Where(IsToBeStored).Select(RecordOf).Concat(_released.Values);

    private void Release(DefinitionRecord record)
    {
        if (_released.Count < MaxReleased) _released[record.Resource] = record with { IsManaged = false };
    }

    /// <summary>The next incarnation probes whatever is stored, also where discovery has ended meanwhile.</summary>
    private static bool IsToBeStored(LocalResource resource) =>
        resource is not ({ IsOrphan: true, IsGone: true } or { IsUnprobed: true, State: ResourceState.Stopped });

    private DefinitionRecord RecordOf(LocalResource resource) => DefinitionRecord.Of(
        resource.Applied, resource.OrphanDependencies ?? Dependencies.Of(resource.Definition, Configuration),
        StopsWhenDeleted(resource), resource.IsInDoubt);

    private LocalResource Carry(Resource next, ResourceGroup group, bool isUnprobed, Effects effects)
    {
        if (Find(next.Id) is { } known)
        {
            // An administrator may have started or stopped anything under maintenance.
            if (GroupOf(known.Definition.Index).IsUnderMaintenance && !group.IsUnderMaintenance) known.Doubt();
            known.Reconfigure(next, isUnprobed, effects);
            return known;
        }

        if (_orphans.Remove(next.Id, out var orphan))
        {
            orphan.Reconfigure(next, isUnprobed, effects);
            return orphan;
        }

        // A resource of that name may have been on its way here when it was deleted.
        var created = Create(next, isUnprobed);
        created.SuspectMigration();
        if (_released.Remove(next.Id, out var released)) created.Restore(released);
        return created;
    }

    private LocalResource Create(Resource definition, bool isUnprobed)
    {
        var resource = new LocalResource(definition, Self, _numbers++, isUnprobed, () => Date);
        _byNumber.Add(resource.Number, resource);
        return resource;
    }

    private LocalResource? FindCaller(long call) => Array.Find(All, each => each.CallId == call);

    private void Arrange(ClusterConfiguration next, Func<Resource, ResourceGroup, bool, LocalResource> get)
    {
        var (all, groupOf) = (new LocalResource[next.Resources.Count], new int[next.Resources.Count]);
        foreach (var group in next.Groups)
        {
            var isUnprobed = next.UnprobedBy(group).Contains(Self);
            foreach (var member in group.Members)
                (all[member.Index], groupOf[member.Index]) = (get(member, group, isUnprobed), group.Index);
        }

        (Configuration, _all, _groupOf) = (next, all, groupOf);
        Invariant.That(_byNumber.Count == Count + _orphans.Count);
    }
}
