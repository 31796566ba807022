using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The table of this node's configured resources and orphans (deleted resources that may still run), with their stored
/// definitions. When the configuration changes, a resource keeps its state, its timers and its call in progress (paper
/// 4.7), although its index may change. So timers identify it by a stable number instead.
/// </summary>
internal abstract class KnownResources
{
    /// <summary>The most deleted resources that are remembered, in each of the tables below.</summary>
    private const int MaxReleased = 5000;

    // Resources that were deleted and left running. A new resource with the same id must find the old instance, or it
    // would run beside it (a-resource-that-is-created-again-finds-its-old-instance).
    private readonly SortedDictionary<string, DefinitionRecord> _released = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, LocalResource> _orphans = new(StringComparer.Ordinal);

    // The resources that were deleted since this node last had no orphan. When one is created again under another id,
    // an orphan may be ordered after it, or be its old instance.
    private readonly SortedDictionary<string, Resource> _deleted = new(StringComparer.Ordinal);
    private readonly SortedDictionary<int, LocalResource> _byNumber = [];
    private readonly DefinitionStore _store = new();

    // By resource index: the configured resources, and the index of each one's group.
    private LocalResource[] _all = [];
    private int[] _groupOf = [];
    private int _numbers;

    protected KnownResources(ClusterConfiguration configuration, NodeId self)
    {
        Configuration = configuration;
        Self = self;
        Care = new CareChanged(
            [.. configuration.Groups.Select(group => group.IsLookedAfter)], configuration.Properties.MaintenanceMode);
        Arrange(configuration, (member, _, isUnprobed) => Create(member, isUnprobed));
    }

    public ClusterConfiguration Configuration { get; private set; }

    /// <summary>Which resources are unmanaged or under maintenance.</summary>
    public CareChanged Care { get; private set; }

    /// <summary>
    /// The wall-clock time of the current step, in seconds since 1970; zero on a host without a calendar.
    /// </summary>
    public long Date { get; set; }

    /// <summary>The number of configured resources, not counting orphans.</summary>
    public int Count => _all.Length;

    public IReadOnlyCollection<LocalResource> Orphans => _orphans.Values;

    /// <summary>
    /// The orphans, followed by the configured resources in index order. Later changes do not modify the returned
    /// array.
    /// </summary>
    public LocalResource[] All => _orphans.Count == 0 ? _all : [.. _orphans.Values, .. _all];

    public NodeId Self { get; }

    public LocalResource this[int resource] => _all[resource];

    /// <summary>Null if this node's configuration has no such resource.</summary>
    public LocalResource? Find(string id) => Configuration.FindResource(id) is >= 0 and var index ? _all[index] : null;

    public LocalResource? FindOrphan(string id) => _orphans.GetValueOrDefault(id);

    /// <summary>Finds a resource by its stable number. Returns null if it has been deleted and is gone.</summary>
    public LocalResource? Numbered(int number) => _byNumber.GetValueOrDefault(number);

    public ResourceGroup GroupOf(int resource) => Configuration.Groups[_groupOf[resource]];

    /// <summary>Whether the cluster may start, stop and reload the resource on this node.</summary>
    public bool IsManaged(LocalResource resource) => !Care.IsUnderMaintenance && StopsWhenDeleted(resource);

    /// <summary>
    /// Whether the resource has replaced an orphan that is to be stopped, and may be the same instance. If so and it is
    /// running, it is restarted, so that their dependents stop first (a-replaced-file-system-stops-after-its-user).
    /// </summary>
    public bool MayEndWithOrphan(LocalResource resource) =>
        OrphanBefore(resource) is { State: not (ResourceState.StopFailed or ResourceState.Unknown) };

    /// <summary>
    /// Whether an agent is changing what may be the same instance under another id. Of two concurrent unmounts one
    /// fails, and the node would be fenced. So an action for the other id is dropped meanwhile, and the coordinator
    /// repeats it.
    /// </summary>
    public bool IsAliasChanging(LocalResource resource) =>
        (resource.Successor ?? OrphanBefore(resource))?.State.IsChanging() == true;

    /// <summary>
    /// Returns the state to report. A renamed, unmanaged resource counts as running while its previous instance exists,
    /// because nothing stops that instance. Otherwise it would be started or promoted elsewhere
    /// (a-rename-under-maintenance-starts-no-second-instance).
    /// </summary>
    public ResourceState StateWithOrphan(LocalResource resource)
    {
        if (resource.State != ResourceState.Stopped || IsManaged(resource)) return resource.State;
        if ((resource.Predecessor ?? OrphanBefore(resource)) is not { IsGone: false } orphan) return resource.State;
        var mayBePromoted = orphan.State.HasRole() && resource.Definition.IsPromotable;
        return mayBePromoted ? ResourceState.Promoted : ResourceState.Started;
    }

    /// <summary>Returns the orphan that the resource has replaced and not adopted.</summary>
    private LocalResource? OrphanBefore(LocalResource resource) =>
        _orphans.Count == 0 || resource.Predecessor is not null
            ? null
            : Orphans.FirstOrDefault(each => each.Successor == resource && !each.IsGone);

    /// <summary>
    /// Returns the resource that is waiting for this call; null if the call belongs to another incarnation.
    /// </summary>
    public LocalResource? Awaiting(long call)
    {
        Invariant.That(call > 0);
        // A call id contains the resource's index, which is still right unless the configuration has changed.
        if (Count > 0)
        {
            var likely = _all[call % Count];
            if (likely.CallId == call) return likely;
        }

        return FindCaller(call);
    }

    /// <summary>
    /// Restores at startup which resources an earlier incarnation may have left running, or was about to receive by
    /// live migration. Stored resources that are no longer configured become orphans.
    /// </summary>
    public void Restore(Started started)
    {
        var records = _store.Restore(started).ToArray();
        // Skip orphans whose id is configured again: they were not in the last configuration, and must not hide that
        // their successor was renamed back (a-rename-undone-by-a-restart-stops-nothing-under-its-user).
        var previous = records.Where(each => each.Successor == "" || Find(each.Resource) is null);
        var renamed = Renames.Between([.. previous.Select(each => each.ToResource())], Configuration.Resources);
        var created = CreatedBeside(records.Select(each => each.Resource).Concat(renamed.Values));
        foreach (var record in records)
        {
            var resource = Find(record.Resource);
            var successor = Find(renamed.GetValueOrDefault(record.Resource, record.Successor));
            var mustBeTracked =
                successor is not null || (record.IsManaged && !Configuration.Properties.MaintenanceMode);
            if (resource is null && mustBeTracked)
            {
                resource = Create(record.ToResource(), isUnprobed: false);
                _orphans.Add(record.Resource, resource);
                successor ??= FindReplacement(record.Dependencies, created);
                if (successor is { IsUnprobed: false }) successor.Succeed(resource);
                resource.Orphan(record.Dependencies, isReleased: false);
            }

            if (resource is null) Release(record);
            else resource.Restore(record);
        }

        if (_orphans.Count > 0)
            foreach (var resource in _all)
                resource.IsNew = resource.MayBeAlias;

        // Without a record, the disk may have been replaced, so any resource may be migrating here.
        if (started.Records.OfType<ExpectedRecord>().SingleOrDefault() is not { } expected)
            foreach (var resource in _all)
                resource.SuspectMigration();
        else
            foreach (var id in expected.Resources)
                (Find(id) ?? FindOrphan(id))?.RestoreExpected();
    }

    public void ApplyCare(CareChanged care, Effects effects)
    {
        Invariant.That(care.IsManaged.Count == Configuration.Groups.Count);
        var last = Care;
        Care = care;
        if (!care.IsManaged.SequenceEqual(last.IsManaged)) StoreAll(effects);
    }

    /// <summary>
    /// Persists the resource's definition. The host holds every later agent call until the write is durable.
    /// </summary>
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

    /// <summary>Removes an orphan from the table. If it is left running, its definition is remembered.</summary>
    protected void Remove(LocalResource orphan, Effects effects)
    {
        Invariant.That(orphan is { IsOrphan: true, CallId: 0 });
        _orphans.Remove(orphan.Definition.Id);
        _byNumber.Remove(orphan.Number);
        if (_orphans.Count == 0)
        {
            Array.ForEach(_all, static each => each.IsNew = false);
            _deleted.Clear();
        }

        if (IsToBeStored(orphan)) Release(RecordOf(orphan));
        Store(orphan, effects);
    }

    /// <summary>
    /// Applies a new configuration: new resources start as unknown, and deleted ones become orphans. Unmanaged and
    /// maintenance states stay in force until the manager reports them again.
    /// </summary>
    protected void Rearrange(ClusterConfiguration next, Effects effects)
    {
        Invariant.That(next.AllNodes.Contains(Self));
        var previous = Configuration;
        // An id whose instance is gone is free to become the new id of another resource.
        var deletedBefore = _deleted.Values
            .Where(each => next.FindResource(each.Id) < 0 || _orphans.ContainsKey(each.Id));
        var renamed = Renames.Between([.. previous.Resources, .. deletedBefore], next.Resources);
        var earlierOrphans = Orphans.ToArray();
        var deleted = _all.Where(each => next.FindResource(each.Definition.Id) < 0)
            .Select(each => (Resource: each, Stays: !StopsWhenDeleted(each) || next.Properties.MaintenanceMode))
            .ToArray();
        // Keep unmanaged resources unmanaged, also under a new id.
        var unmanaged = new SortedSet<string>(
            from each in previous.Resources
            where !Care.IsManaged[_groupOf[each.Index]]
            select renamed.GetValueOrDefault(each.Id, each.Id),
            StringComparer.Ordinal);
        foreach (var (resource, _) in deleted) _orphans.Add(resource.Definition.Id, resource);
        Care = Care with
        {
            IsManaged =
                [.. next.Groups.Select(
                    each => each.IsLookedAfter && !each.Members.Any(one => unmanaged.Contains(one.Id)))],
            IsUnderMaintenance = Care.IsUnderMaintenance || next.Properties.MaintenanceMode,
        };
        Arrange(next, (member, group, isUnprobed) => Carry(member, group, isUnprobed, effects));

        // Link each deleted resource to its successor: the renamed resource, or else a new one with the same
        // dependents.
        var created = CreatedBeside(previous.Resources.Select(each => each.Id).Concat(renamed.Values));
        foreach (var (resource, stays) in deleted)
        {
            var dependencies = Dependencies.Of(resource.Definition, previous);
            if (Find(renamed.GetValueOrDefault(resource.Definition.Id, "")) is { IsUnprobed: false } successor)
                successor.Succeed(resource, effects);
            else if (!stays) FindReplacement(dependencies, created)?.Succeed(resource);
            resource.Orphan(dependencies, stays && resource.Successor is null);
        }

        foreach (var orphan in earlierOrphans.Where(each => each is { IsOrphan: true, Successor: null }))
            if (Find(renamed.GetValueOrDefault(orphan.Definition.Id, "")) is { IsUnprobed: false } successor)
                successor.Succeed(orphan);

        // An orphan of an earlier change follows its successor to the next id.
        foreach (var orphan in Orphans)
            if (orphan.Successor is { IsOrphan: true } gone)
                orphan.PassOn(gone.Successor);
        foreach (var orphan in Orphans)
            if (!renamed.ContainsKey(orphan.Definition.Id))
                orphan.FollowRenames(renamed);

        RememberDeleted(deleted.Select(each => each.Resource.Definition), renamed);
        StoreAll(effects);
    }

    /// <summary>
    /// Whether the resource is stopped when it is deleted. Maintenance of a single node only defers the stop, because
    /// the deleting operator may not know of it.
    /// </summary>
    protected bool StopsWhenDeleted(LocalResource resource) => resource.IsOrphan
        ? !resource.IsReleased && (resource.Successor is not { } successor || StopsWhenDeleted(successor))
        : Care.IsManaged[_groupOf[resource.Definition.Index]] && !Configuration.Properties.MaintenanceMode;

    private void RememberDeleted(IEnumerable<Resource> deleted, SortedDictionary<string, string> renamed)
    {
        foreach (var definition in deleted.Take(MaxReleased - _deleted.Count)) _deleted[definition.Id] = definition;
        var configuredAgain = _deleted.Keys.Where(id => renamed.ContainsKey(id) || Find(id) is not null).ToArray();
        foreach (var id in configuredAgain) _deleted.Remove(id);
        if (_orphans.Count == 0) _deleted.Clear();
    }

    /// <summary>Returns the configured resources that this node probes, except those with the given ids.</summary>
    private LocalResource[] CreatedBeside(IEnumerable<string> known) =>
        [.. _all.Where(each => !each.IsUnprobed).ExceptBy(known, each => each.Definition.Id)];

    /// <summary>
    /// Returns the new resource that shares the most dependents with a deleted one; null if none shares any.
    /// </summary>
    private LocalResource? FindReplacement(Dependencies deleted, IEnumerable<LocalResource> created) => (
        from each in deleted.Dependents.Count == 0 ? [] : created
        let shared = Dependencies.Of(each.Definition, Configuration).Dependents.Count(deleted.Dependents.Contains)
        where shared > 0
        orderby shared descending
        select each).FirstOrDefault();

    private void StoreAll(Effects effects)
    {
        if (_store.IsOpen) _store.Replace(Records(), effects);
    }

    private IEnumerable<DefinitionRecord> Records() =>
        All.Where(IsToBeStored).Select(RecordOf).Concat(_released.Values);

    /// <summary>Remembers a deleted resource that is left running.</summary>
    private void Release(DefinitionRecord record)
    {
        if (_released.Count < MaxReleased) _released[record.Resource] = record with { IsManaged = false };
    }

    /// <summary>
    /// Whether the definition must stay stored. The next incarnation probes every stored resource, even if resource
    /// discovery was turned off meanwhile.
    /// </summary>
    private static bool IsToBeStored(LocalResource resource) =>
        resource is not ({ IsOrphan: true, IsGone: true } or { IsUnprobed: true, State: ResourceState.Stopped });

    private DefinitionRecord RecordOf(LocalResource resource) => DefinitionRecord.Of(
        resource.Instance, resource.OrphanDependencies ?? Dependencies.Of(resource.Definition, Configuration),
        StopsWhenDeleted(resource), resource.IsInDoubt) with { Successor = resource.Successor?.Definition.Id ?? "" };

    /// <summary>
    /// Returns the local resource for a definition of the next configuration: the existing one, an orphan with that id,
    /// or a new one.
    /// </summary>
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
        created.IsNew = _orphans.Count > 0;
        if (_released.Remove(next.Id, out var released)) created.Restore(released);
        return created;
    }

    private LocalResource Create(Resource definition, bool isUnprobed)
    {
        var resource = new LocalResource(definition, Self, _numbers, isUnprobed, () => Date);
        _numbers++;
        _byNumber.Add(resource.Number, resource);
        return resource;
    }

    private LocalResource? FindCaller(long call) => Array.Find(All, each => each.CallId == call);

    /// <summary>
    /// Installs the configuration and rebuilds the tables by resource index. The callback supplies the local resource
    /// for a definition, its group, and whether this node skips probing it.
    /// </summary>
    private void Arrange(ClusterConfiguration next, Func<Resource, ResourceGroup, bool, LocalResource> get)
    {
        var all = new LocalResource[next.Resources.Count];
        var groupOf = new int[next.Resources.Count];
        foreach (var group in next.Groups)
        {
            var isUnprobed = next.UnprobedBy(group).Contains(Self);
            foreach (var member in group.Members)
            {
                all[member.Index] = get(member, group, isUnprobed);
                groupOf[member.Index] = group.Index;
            }
        }

        Configuration = next;
        _all = all;
        _groupOf = groupOf;
        Invariant.That(_byNumber.Count == Count + _orphans.Count);
    }
}
