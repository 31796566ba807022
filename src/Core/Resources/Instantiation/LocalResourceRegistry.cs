using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The table of this node's configured resources and orphans (deleted resources that may still run), with their stored
/// definitions. When the configuration changes, a resource keeps its state, its timers and its call in progress (paper
/// 4.7), although its index may change. So timers identify it by a stable number instead.
/// </summary>
/// <remarks>
/// Terms used in this class:
/// <list type="bullet">
/// <item>
/// An orphan's <i>successor</i> is the configured resource that takes its place. After a <i>rename</i>, it is the same
/// resource under a new id. After a <i>replacement</i>, it is a new resource with the same dependents.
/// </item>
/// <item>
/// A successor may <i>adopt</i> the orphan's running instance. If "db" is renamed to "db2", then "db2" takes over the
/// process of "db" without a restart. Until a probe has shown whether that works, "db" is the <i>predecessor</i> of
/// "db2".
/// </item>
/// <item>Two resources are <i>aliases</i> if they may be the same running instance, such as one mount.</item>
/// <item>An orphan is <i>gone</i> once nothing of it runs.</item>
/// <item>A resource that is deleted while unmanaged is <i>left running</i>: the cluster does not stop it.</item>
/// </list>
/// </remarks>
internal abstract class LocalResourceRegistry
{
    /// <summary>The maximum size of <see cref="_leftRunning"/>, and of <see cref="_recentlyDeleted"/>.</summary>
    private const int MaxRememberedDeletions = 5000;

    // Resources that were deleted and left running. A new resource with the same id must find the old instance, or it
    // would run beside it (scenario a-resource-that-is-created-again-finds-its-old-instance).
    private readonly SortedDictionary<string, DefinitionRecord> _leftRunning = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, LocalResource> _orphans = new(StringComparer.Ordinal);

    // The resources that were deleted since this node last had no orphan. They are kept to detect a rename in two
    // changes: the first deletes A, and the second creates the same resource as B.
    private readonly SortedDictionary<string, Resource> _recentlyDeleted = new(StringComparer.Ordinal);
    private readonly SortedDictionary<int, LocalResource> _byNumber = [];
    private readonly DefinitionStore _store = new();

    // By resource index: the configured resources, and the index of each one's group.
    private LocalResource[] _configured = [];
    private int[] _groupIndexes = [];
    private int _nextNumber;

    protected LocalResourceRegistry(ClusterConfiguration configuration, NodeId self)
    {
        Configuration = configuration;
        Self = self;
        ManagementState = new CareChanged(
            [.. configuration.Groups.Select(group => group.IsLookedAfter)], configuration.Properties.MaintenanceMode);
        BuildIndex(configuration, (member, _, isProbingDisabled) => Create(member, isProbingDisabled));
    }

    public ClusterConfiguration Configuration { get; private set; }

    /// <summary>Which resources are unmanaged or under maintenance.</summary>
    public CareChanged ManagementState { get; private set; }

    /// <summary>
    /// The wall-clock time of the current step, in seconds since 1970; zero on a host without a calendar.
    /// </summary>
    public long UnixTimeSeconds { get; set; }

    /// <summary>The number of configured resources, not counting orphans.</summary>
    public int Count => _configured.Length;

    public IReadOnlyCollection<LocalResource> Orphans => _orphans.Values;

    /// <summary>
    /// The orphans, followed by the configured resources in index order. Later changes do not modify the returned
    /// array.
    /// </summary>
    public LocalResource[] All => _orphans.Count == 0 ? _configured : [.. _orphans.Values, .. _configured];

    public NodeId Self { get; }

    public LocalResource this[int resource] => _configured[resource];

    /// <summary>Null if this node's configuration has no such resource.</summary>
    public LocalResource? Find(string id) =>
        Configuration.FindResource(id) is >= 0 and var index ? _configured[index] : null;

    public LocalResource? FindOrphan(string id) => _orphans.GetValueOrDefault(id);

    /// <summary>Finds a resource by its stable number. Returns null if it has been deleted and is gone.</summary>
    public LocalResource? FindByNumber(int number) => _byNumber.GetValueOrDefault(number);

    public ResourceGroup GetGroup(int resource) => Configuration.Groups[_groupIndexes[resource]];

    /// <summary>Whether the cluster may start, stop and reload the resource on this node.</summary>
    /// <remarks>A deletion stops exactly the managed resources, except while this node is under maintenance.</remarks>
    public bool IsManaged(LocalResource resource) =>
        !ManagementState.IsUnderMaintenance && IsStoppedOnDeletion(resource);

    /// <summary>
    /// Whether the resource has replaced an orphan that is to be stopped, and may be the same instance. If such a
    /// resource is running, it is restarted. The restart makes its dependents stop before the orphan does (scenario
    /// <c>a-replaced-file-system-stops-after-its-user</c>).
    /// </summary>
    public bool MayShareInstanceWithOrphan(LocalResource resource) =>
        FindReplacedOrphan(resource) is { State: not (ResourceState.StopFailed or ResourceState.Unknown) };

    /// <summary>
    /// Whether an agent is changing what may be the same instance under another id, such as one mount. Of two
    /// concurrent unmounts one fails, and the node would be fenced. So the caller drops an action for the resource
    /// meanwhile, and the coordinator repeats the action.
    /// </summary>
    public bool IsAliasChanging(LocalResource resource)
    {
        if (_orphans.Count == 0) return false;
        var changing = (resource.IsOrphan ? All : Orphans).Where(each => each != resource && each.State.IsChanging());
        return changing.Any(other => MayHaveReplaced(other, resource) || MayHaveReplaced(resource, other));
    }

    /// <summary>
    /// Whether the resource may have taken the orphan's place. A replacement with other parameters and no dependents
    /// is not linked as a successor. So any resource counts that was added since with the same agent, until it has been
    /// seen stopped. It may have been deleted again meanwhile.
    /// </summary>
    private static bool MayHaveReplaced(LocalResource resource, LocalResource orphan) =>
        orphan.Successor == resource
        || (orphan.IsOrphan && resource is { IsNewSinceOrphans: true, MayBeAlias: true }
            && resource.AppliedDefinition.HasSameAgent(orphan.AppliedDefinition));

    /// <summary>
    /// Returns the state to report. A renamed, unmanaged resource counts as running while its previous instance exists,
    /// because nothing stops that instance. Otherwise it would be started or promoted elsewhere
    /// (scenario <c>a-rename-under-maintenance-starts-no-second-instance</c>).
    /// </summary>
    public ResourceState GetStateIncludingOrphan(LocalResource resource)
    {
        if (resource.State != ResourceState.Stopped || IsManaged(resource)) return resource.State;
        var previousInstance = resource.Predecessor ?? FindReplacedOrphan(resource);
        if (previousInstance is not { IsOldInstanceGone: false } orphan) return resource.State;
        var mayBePromoted = orphan.State.MayBePromoted() && resource.Definition.IsPromotable;
        return mayBePromoted ? ResourceState.Promoted : ResourceState.Started;
    }

    /// <summary>Returns the orphan that the resource has replaced and not adopted.</summary>
    private LocalResource? FindReplacedOrphan(LocalResource resource) =>
        _orphans.Count == 0 || resource.Predecessor is not null
            ? null
            : Orphans.FirstOrDefault(each => each.Successor == resource && !each.IsOldInstanceGone);

    /// <summary>
    /// Returns the resource that is waiting for this call; null if the call belongs to another incarnation.
    /// </summary>
    public LocalResource? FindByCallId(long callId)
    {
        Invariant.That(callId > 0);
        // Fast path: a call id modulo Count is the resource's index, unless the configuration has changed since.
        if (Count > 0)
        {
            var candidate = _configured[callId % Count];
            if (candidate.CallId == callId) return candidate;
        }

        return SearchByCallId(callId);
    }

    /// <summary>
    /// Restores at startup which resources an earlier incarnation may have left running, or was about to receive by
    /// live migration. Stored resources that are no longer configured become orphans.
    /// </summary>
    public void Restore(Started started)
    {
        var records = _store.Restore(started).ToArray();
        // Find the renames (old id to new id) by comparing the stored definitions with the configured ones. Leave out
        // the record of an orphan that has a successor and whose own id is configured again. For example, A was renamed
        // to B, and is now renamed back: the record of A would hide that B has become A
        // (scenario a-rename-undone-by-a-restart-stops-nothing-under-its-user).
        var renameCandidates = records.Where(each => !HasSuccessor(each) || Find(each.Resource) is null);
        var newIdsByOldId = RenameDetector.FindRenames(
            [.. renameCandidates.Select(each => each.ToResource())], Configuration.Resources);
        var newResources = FindNewResources(records.Select(each => each.Resource).Concat(newIdsByOldId.Values));
        foreach (var record in records)
        {
            var resource = Find(record.Resource);
            var successor = Find(newIdsByOldId.GetValueOrDefault(record.Resource, record.Successor));
            // A deleted resource becomes an orphan if it has a successor or is to be stopped. Otherwise it is left
            // running.
            var mustBeTracked =
                successor is not null || (record.IsManaged && !Configuration.Properties.MaintenanceMode);
            if (resource is null && mustBeTracked)
            {
                resource = Create(record.ToResource(), isProbingDisabled: false);
                _orphans.Add(record.Resource, resource);
                successor ??= FindReplacement(record.Dependencies, newResources);
                if (successor is { IsProbingDisabled: false }) successor.BecomeSuccessorOf(resource);
                resource.MarkAsOrphan(record.Dependencies, isLeftRunning: false);
            }

            if (resource is null) RememberLeftRunning(record);
            else resource.Restore(record);
        }

        // Each new resource may be one of the orphans under a new id. At this point MayBeAlias is set exactly for the
        // new resources, because LocalResource.Restore has cleared it for every resource with a stored definition.
        if (_orphans.Count > 0)
            foreach (var resource in _configured.Where(each => each.MayBeAlias))
                resource.SuspectAliasOfOrphans();

        RestoreExpectedMigrations(started);
        if (_store.HasMachineRebooted) Array.ForEach(_configured, static each => each.OnMachineRebooted());
    }

    private static bool HasSuccessor(DefinitionRecord record) => record.Successor != "";

    /// <summary>Restores which resources were migrating here when the previous incarnation ended.</summary>
    private void RestoreExpectedMigrations(Started started)
    {
        // Without a record, the disk may have been replaced, so any resource may be migrating here.
        if (started.Records.OfType<ExpectedRecord>().SingleOrDefault() is not { } expected)
            foreach (var resource in _configured)
                resource.SuspectMigration();
        else
            foreach (var id in expected.Resources)
                (Find(id) ?? FindOrphan(id))?.RestoreIncomingMigration();
    }

    public void ApplyManagementState(CareChanged managementState, Effects effects)
    {
        Invariant.That(managementState.IsManaged.Count == Configuration.Groups.Count);
        var previous = ManagementState;
        ManagementState = managementState;
        if (!managementState.IsManaged.SequenceEqual(previous.IsManaged)) StoreAllDefinitions(effects);
    }

    /// <summary>
    /// Persists the resource's definition. The host holds every later agent call until the write is durable.
    /// </summary>
    public void StoreDefinition(LocalResource resource, Effects effects)
    {
        if (!_store.IsOpen) return;
        if (NeedsStoredDefinition(resource)) _store.Write(BuildRecord(resource), effects);
        else _store.Delete(resource.Definition.Id, effects);
    }

    /// <summary>Begins to store definitions, by writing all of them. Until then, nothing is written.</summary>
    public void OpenStore(Effects effects)
    {
        if (!_store.IsOpen) _store.ReplaceAll(BuildAllRecords(), effects);
    }

    /// <summary>Removes an orphan from the table. If it is left running, its definition is remembered.</summary>
    protected void RemoveOrphan(LocalResource orphan, Effects effects)
    {
        Invariant.That(orphan is { IsOrphan: true, CallId: 0 });
        _orphans.Remove(orphan.Definition.Id);
        _byNumber.Remove(orphan.Number);
        if (_orphans.Count == 0)
        {
            Array.ForEach(_configured, static each => each.IsNewSinceOrphans = false);
            _recentlyDeleted.Clear();
        }

        if (NeedsStoredDefinition(orphan)) RememberLeftRunning(BuildRecord(orphan));
        StoreDefinition(orphan, effects);
    }

    /// <summary>
    /// Applies a new configuration: new resources start as unknown, and deleted ones become orphans. Unmanaged and
    /// maintenance states stay in force until the manager reports them again.
    /// </summary>
    protected void RebuildForConfiguration(ClusterConfiguration next, Effects effects)
    {
        Invariant.That(next.AllNodes.Contains(Self));
        var previous = Configuration;
        // Find the renames (old id to new id). The old id may also belong to a resource that an earlier change has
        // deleted. Such a resource is a candidate only if its id is still unused, or if it is still an orphan.
        // Otherwise another resource may have been renamed to its id.
        var deletedBefore = _recentlyDeleted.Values
            .Where(each => next.FindResource(each.Id) < 0 || _orphans.ContainsKey(each.Id));
        var newIdsByOldId = RenameDetector.FindRenames([.. previous.Resources, .. deletedBefore], next.Resources);

        // Turn the deleted resources into orphans, and install the new configuration.
        var earlierOrphans = Orphans.ToArray();
        var deleted = _configured.Where(each => next.FindResource(each.Definition.Id) < 0)
            .Select(each =>
                (Resource: each, KeepsRunning: !IsStoppedOnDeletion(each) || next.Properties.MaintenanceMode))
            .ToArray();
        foreach (var (resource, _) in deleted) _orphans.Add(resource.Definition.Id, resource);
        ManagementState = CarryOverManagementState(next, newIdsByOldId);
        BuildIndex(
            next, (member, group, isProbingDisabled) => GetOrCreateResource(member, group, isProbingDisabled, effects));

        // Link each deleted resource to its successor: the renamed resource, or else a new one with the same
        // dependents.
        var newResources = FindNewResources(previous.Resources.Select(each => each.Id).Concat(newIdsByOldId.Values));
        foreach (var (resource, keepsRunning) in deleted)
        {
            var dependencies = Dependencies.ForResource(resource.Definition, previous);
            if (FindRenamedSuccessor(resource, newIdsByOldId) is { } successor)
                successor.BecomeSuccessorOf(resource, effects);
            else if (!keepsRunning)
                FindReplacement(dependencies.WithNewIds(newIdsByOldId), newResources)?.BecomeSuccessorOf(resource);
            resource.MarkAsOrphan(dependencies, keepsRunning && resource.Successor is null);
        }

        RelinkOrphans(earlierOrphans, newIdsByOldId);
        RememberDeleted(deleted.Select(each => each.Resource.Definition), newIdsByOldId);
        StoreAllDefinitions(effects);
    }

    /// <summary>
    /// Returns the management state for the groups of the next configuration, which must not be installed yet. An
    /// unmanaged resource stays unmanaged, also under a new id.
    /// </summary>
    private CareChanged CarryOverManagementState(
        ClusterConfiguration next, SortedDictionary<string, string> newIdsByOldId)
    {
        var unmanagedIds = new SortedSet<string>(
            from each in Configuration.Resources
            where !ManagementState.IsManaged[_groupIndexes[each.Index]]
            select newIdsByOldId.GetValueOrDefault(each.Id, each.Id),
            StringComparer.Ordinal);
        return ManagementState with
        {
            IsManaged = [.. next.Groups.Select(StaysManaged)],
            IsUnderMaintenance = ManagementState.IsUnderMaintenance || next.Properties.MaintenanceMode,
        };

        bool StaysManaged(ResourceGroup resourceGroup) =>
            resourceGroup.IsLookedAfter && !resourceGroup.Members.Any(member => unmanagedIds.Contains(member.Id));
    }

    /// <summary>Returns the resource under its new id; null if it was not renamed, or is not probed here.</summary>
    private LocalResource? FindRenamedSuccessor(
        LocalResource deleted, SortedDictionary<string, string> newIdsByOldId) =>
        Find(newIdsByOldId.GetValueOrDefault(deleted.Definition.Id, "")) is { IsProbingDisabled: false } successor
            ? successor
            : null;

    /// <summary>Updates the successors and dependencies of the orphans after a configuration change.</summary>
    private void RelinkOrphans(LocalResource[] earlierOrphans, SortedDictionary<string, string> newIdsByOldId)
    {
        // An orphan of an earlier change may only now have been created again under a new id.
        foreach (var orphan in earlierOrphans.Where(each => each is { IsOrphan: true, Successor: null }))
            FindRenamedSuccessor(orphan, newIdsByOldId)?.BecomeSuccessorOf(orphan);

        // If A was renamed to B, and B is now renamed to C, then C also becomes the successor of A.
        foreach (var orphan in Orphans)
            if (orphan.Successor is { IsOrphan: true } deletedSuccessor)
                orphan.SetSuccessor(deletedSuccessor.Successor);

        // The orphans keep their place in the stop order, under their neighbours' new ids. So does a renamed one, which
        // its successor may fail to adopt (scenario a-renamed-user-stops-before-its-deleted-prerequisite).
        foreach (var orphan in Orphans) orphan.FollowRenames(newIdsByOldId);
    }

    /// <summary>
    /// Whether the resource is stopped when it is deleted. Maintenance of a single node only defers the stop, because
    /// the deleting operator may not know of it.
    /// </summary>
    protected bool IsStoppedOnDeletion(LocalResource resource)
    {
        if (!resource.IsOrphan)
            return ManagementState.IsManaged[_groupIndexes[resource.Definition.Index]]
                && !Configuration.Properties.MaintenanceMode;
        if (resource.IsLeftRunning) return false;

        // An orphan with a successor is managed only as long as that successor is.
        return resource.Successor is not { } successor || IsStoppedOnDeletion(successor);
    }

    /// <summary>
    /// Adds resources to <see cref="_recentlyDeleted"/>, and drops those that exist again under their own or a new id.
    /// </summary>
    private void RememberDeleted(IEnumerable<Resource> deleted, SortedDictionary<string, string> newIdsByOldId)
    {
        foreach (var definition in deleted.Take(MaxRememberedDeletions - _recentlyDeleted.Count))
            _recentlyDeleted[definition.Id] = definition;
        var recreatedIds =
            _recentlyDeleted.Keys.Where(id => newIdsByOldId.ContainsKey(id) || Find(id) is not null).ToArray();
        foreach (var id in recreatedIds) _recentlyDeleted.Remove(id);
        if (_orphans.Count == 0) _recentlyDeleted.Clear();
    }

    /// <summary>Returns the configured resources that this node probes, except those with the given ids.</summary>
    private LocalResource[] FindNewResources(IEnumerable<string> knownIds) =>
        [.. _configured.Where(each => !each.IsProbingDisabled).ExceptBy(knownIds, each => each.Definition.Id)];

    /// <summary>
    /// Returns the new resource that shares the most dependents with a deleted one; null if none shares any.
    /// </summary>
    private LocalResource? FindReplacement(Dependencies deleted, IEnumerable<LocalResource> newResources)
    {
        if (deleted.Dependents.Count == 0) return null;
        var candidates =
            from each in newResources
            let dependents = Dependencies.ForResource(each.Definition, Configuration).Dependents
            let sharedCount = dependents.Count(deleted.Dependents.Contains)
            where sharedCount > 0
            orderby sharedCount descending
            select each;
        return candidates.FirstOrDefault();
    }

    private void StoreAllDefinitions(Effects effects)
    {
        if (_store.IsOpen) _store.ReplaceAll(BuildAllRecords(), effects);
    }

    private IEnumerable<DefinitionRecord> BuildAllRecords() =>
        All.Where(NeedsStoredDefinition).Select(BuildRecord).Concat(_leftRunning.Values);

    /// <summary>Remembers a deleted resource that is left running.</summary>
    private void RememberLeftRunning(DefinitionRecord record)
    {
        if (_leftRunning.Count < MaxRememberedDeletions)
            _leftRunning[record.Resource] = record with { IsManaged = false };
    }

    /// <summary>
    /// Whether the definition must stay stored. The next incarnation probes every stored resource, even if resource
    /// discovery was turned off meanwhile.
    /// </summary>
    private static bool NeedsStoredDefinition(LocalResource resource) =>
        // Only a gone orphan, and a stopped resource that this node never probes, need no record.
        resource is not ({ IsOrphan: true, IsOldInstanceGone: true }
            or { IsProbingDisabled: true, State: ResourceState.Stopped });

    private DefinitionRecord BuildRecord(LocalResource resource) => DefinitionRecord.FromResource(
        resource.InstanceDefinition,
        resource.OrphanDependencies ?? Dependencies.ForResource(resource.Definition, Configuration),
        IsStoppedOnDeletion(resource),
        resource.HasUnconfirmedReload) with { Successor = resource.Successor?.Definition.Id ?? "" };

    /// <summary>
    /// Returns the local resource for a definition of the next configuration: the existing one, an orphan with that id,
    /// or a new one.
    /// </summary>
    private LocalResource GetOrCreateResource(
        Resource next, ResourceGroup group, bool isProbingDisabled, Effects effects)
    {
        if (Find(next.Id) is { } existing)
        {
            // An administrator may have started or stopped anything under maintenance.
            if (GetGroup(existing.Definition.Index).IsUnderMaintenance && !group.IsUnderMaintenance)
                existing.RequestProbe();
            existing.Reconfigure(next, isProbingDisabled, effects);
            return existing;
        }

        if (_orphans.Remove(next.Id, out var orphan))
        {
            orphan.Reconfigure(next, isProbingDisabled, effects);
            // A rollback may bring the resource back in the place of its own replacement.
            if (_orphans.Count > 0) orphan.SuspectAliasOfOrphans();
            return orphan;
        }

        // A resource with this id may have been migrating here when it was deleted.
        var created = Create(next, isProbingDisabled);
        created.SuspectMigration();
        if (_orphans.Count > 0) created.SuspectAliasOfOrphans();
        if (_leftRunning.Remove(next.Id, out var leftRunningRecord)) created.Restore(leftRunningRecord);
        return created;
    }

    private LocalResource Create(Resource definition, bool isProbingDisabled)
    {
        var resource = new LocalResource(definition, Self, _nextNumber, isProbingDisabled, () => UnixTimeSeconds);
        _nextNumber++;
        _byNumber.Add(resource.Number, resource);
        return resource;
    }

    private LocalResource? SearchByCallId(long callId) => Array.Find(All, each => each.CallId == callId);

    /// <summary>
    /// Installs the configuration and rebuilds the tables by resource index. The callback supplies the local resource
    /// for a definition, its group, and whether this node skips probing it.
    /// </summary>
    private void BuildIndex(ClusterConfiguration next, Func<Resource, ResourceGroup, bool, LocalResource> getResource)
    {
        var all = new LocalResource[next.Resources.Count];
        var groupOf = new int[next.Resources.Count];
        foreach (var group in next.Groups)
        {
            var isProbingDisabled = next.UnprobedBy(group).Contains(Self);
            foreach (var member in group.Members)
            {
                all[member.Index] = getResource(member, group, isProbingDisabled);
                groupOf[member.Index] = group.Index;
            }
        }

        Configuration = next;
        _configured = all;
        _groupIndexes = groupOf;
        Invariant.That(_byNumber.Count == Count + _orphans.Count);
    }
}
