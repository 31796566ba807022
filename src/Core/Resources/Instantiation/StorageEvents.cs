using Ocf.Configuration;
using Ocf.Events;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Whether this incarnation of the node may use the storage that fence devices can take from it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum StorageAccess
{
    /// <summary>The node may use its storage, or no fence device controls the storage.</summary>
    Open,

    /// <summary>The fence devices have been asked whether the node is fenced, and have yet to answer.</summary>
    Asked,

    /// <summary>A device does not answer.</summary>
    Unclear,

    /// <summary>A device has fenced the node from the storage. Its resources may run on other nodes by now.</summary>
    Cut,
}

/// <summary>Reports this node's storage access to the component that runs its resources.</summary>
/// <param name="CutBy">The devices that say that they have fenced this node.</param>
public sealed record StorageChanged(StorageAccess Access, IReadOnlyList<FencingDevice> CutBy) : TopicNews
{
    internal override string TopicName => Topics.Nodes;

    internal override Announcement ToAnnouncement(ComponentContext node) =>
        Announcement.CreateForPart(node, "storage", string.Join(',', CutBy.Select(device => device.Id)), $"{Access}");
}

/// <summary>
/// Raised while access is cut: no resource that uses the storage is left here, so access may be restored.
/// </summary>
public sealed record StorageUnused : Event;

/// <summary>Raised while access is cut: this resource may still use the storage, because its stop has failed.</summary>
/// <param name="Resource">Null once no failed stop is left.</param>
internal sealed record StorageStillUsed(string? Resource) : Event;
