using System.Globalization;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Stores this node's resource failures in the replicated state (paper 4.4.2), in one node attribute for each resource.
/// The next incarnation restores them, because restarting the daemon does not repair a broken node. A reboot may repair
/// it, so failures from an earlier boot are not restored. Failures of a resource whose definition has changed are not
/// restored either.
/// </summary>
/// <remarks>
/// This component is separate from the executor, which runs the resource agents. Otherwise the executor would have to
/// wait for this disk write before it stops a failed resource.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class FailureMemory(string self, ClusterConfiguration configuration) : IComponent
{
    private const string AttributePrefix = "failures-";

    // The ids of the resources that have a failure attribute.
    private readonly SortedSet<string> _storedIds = new(StringComparer.Ordinal);

    // The id of the machine's current boot. Only failures that were stored with this id are restored.
    private string _boot = "";
    private bool _hasRestored;

    public static ComponentKind Kind { get; } = new("failure-memory", "replicated", Family: 21)
    {
        RunsOnRemoteNodes = true,
        Create = node => new FailureMemory(node.Configuration.NameOf(node.Self), node.Configuration),
        Hears = [typeof(FailuresChanged), typeof(AttributesChanged), typeof(Reconfigured)],
        Raises = [typeof(ComponentCommand), typeof(FailuresRecalled)],
    };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                _boot = started.Boot.Replace(' ', '-'); // The parts of the attribute are one word each.
                break;
            case FailuresChanged changed:
                StoreFailures(changed, effects);
                break;
            case Reconfigured reconfigured:
                OnReconfigured(reconfigured.Next, effects);
                break;
            case AttributesChanged { IsCurrent: true } changed when !_hasRestored:
                RestoreFailures(changed, effects);
                break;
            case AttributesChanged:
                // Only the first report of current attributes is needed, for the restore above.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    /// <summary>Removes the failures of deleted resources.</summary>
    private void OnReconfigured(ClusterConfiguration next, Effects effects)
    {
        configuration = next;
        foreach (var id in _storedIds.Where(each => configuration.FindResource(each) < 0).ToArray())
        {
            var cleared =
                new FailuresChanged(id, FailCount: 0, ResourceBan.None, OnFail.Ignore, Reason: "", Failed: null);
            StoreFailures(cleared, effects);
        }
    }

    /// <summary>Writes the resource's failure attribute, or removes it if no failure is left.</summary>
    private void StoreFailures(FailuresChanged changed, Effects effects)
    {
        var key = new AttributeName(AttributeName.Transient, self, AttributePrefix + changed.Resource).Key;
        var isClean = changed is { FailCount: 0, Ban: ResourceBan.None };
        Invariant.That(!isClean || changed.Demands == OnFail.Ignore);
        Invariant.That(changed.FailCount >= 0 && !_boot.Contains(' ')); // Else it could not be read back.
        if (isClean)
        {
            var wasStored = _storedIds.Remove(changed.Resource);
            if (!wasStored) return;
            effects.Raise(new ComponentCommand(StateCommand.Of(new StateAction(StateActionKind.Remove, key))));
            return;
        }

        var setAction = new StateAction(StateActionKind.Set, key, FormatAttribute(changed));
        effects.Raise(new ComponentCommand(StateCommand.Of(setAction)));
        _storedIds.Add(changed.Resource);
    }

    /// <summary>
    /// Formats the attribute's value as <c>BOOT@DIGEST@TIME COUNT BAN RECOVERY ACTION REASON</c>. DIGEST identifies the
    /// resource definition that failed, and TIME is when it last failed. RECOVERY (<c>Demands</c>) is what the cluster
    /// must do about the failure until an operator cleans it up.
    /// <para>
    /// DIGEST and TIME are part of the first word for compatibility with earlier releases, which ignore that word in
    /// the attributes of other nodes.
    /// </para>
    /// </summary>
    private string FormatAttribute(FailuresChanged changed)
    {
        var digest = configuration.Resources[configuration.FindResource(changed.Resource)].ComputeDigest();
        var count = changed.FailCount.ToString(CultureInfo.InvariantCulture);
        var failureText = $"{FailedAction.Format(changed.Failed)} {changed.Reason}";
        return $"{_boot}@{digest}@{changed.At} {count} {changed.Ban} {changed.Demands} {failureText}";
    }

    /// <summary>
    /// Restores the failures of the previous incarnation. This runs only once the node has caught up, because until
    /// then it receives all past values, including failures that an operator has since cleaned up.
    /// </summary>
    private void RestoreFailures(AttributesChanged changed, Effects effects)
    {
        Invariant.That(!_hasRestored);
        _hasRestored = true;
        foreach (var (name, value) in changed.Changes)
        {
            if (name.Owner != self || FindResourceId(name) is not { } id) continue;
            if (value is null) continue; // The attribute has been removed.
            if (configuration.FindResource(id) is not (>= 0 and var index)
                || ParseAttribute(configuration.Resources[index], value, out var boot) is not { } failures)
            {
                // The resource was deleted or redefined, or the value is malformed. Remove the attribute, unless this
                // incarnation has already written a newer value.
                if (_storedIds.Contains(id)) continue;
                effects.Raise(new ComponentCommand(StateCommand.Of(new StateAction(StateActionKind.Remove, name.Key))));
                continue;
            }

            // Track the attribute even if it is from an earlier boot, so that a later cleanup removes it.
            _storedIds.Add(id);
            if (boot == _boot) effects.Raise(failures);
        }
    }

    /// <summary>Returns the resource whose failures the attribute holds; null for any other attribute.</summary>
    internal static string? FindResourceId(AttributeName name) =>
        name.Scope == AttributeName.Transient && name.Name.StartsWith(AttributePrefix, StringComparison.Ordinal)
        && name.Name.Length > AttributePrefix.Length
            ? name.Name[AttributePrefix.Length..]
            : null;

    /// <summary>
    /// Parses an attribute's value. Returns null if it is absent, malformed, or for another definition.
    /// <paramref name="boot"/> is set to the id of the boot in which the failures occurred.
    /// </summary>
    internal static FailuresRecalled? ParseAttribute(Resource resource, string? value, out string boot)
    {
        boot = "";
        const int fieldCount = 6; // See FormatAttribute. The last field, the reason, may contain spaces.
        var fields = value?.Split(' ', fieldCount);
        if (fields
            is not [var firstWord, var countText, var banText, var demandsText, var failedActionText, var reason])
            return null;
        // The first word is BOOT@DIGEST@TIME. The digest and the time may be missing.
        var parts = firstWord.Split('@');
        boot = parts[0];
        if (parts is [_, var digest, ..] && digest != resource.ComputeDigest()) return null;
        // A missing or malformed time leaves failedAt at zero.
        _ = uint.TryParse(parts.ElementAtOrDefault(2), CultureInfo.InvariantCulture, out var failedAt);
        if (!int.TryParse(countText, NumberStyles.None, CultureInfo.InvariantCulture, out var count)) return null;
        if (!Enum.TryParse<ResourceBan>(banText, out var ban)) return null;
        if (!Enum.TryParse<OnFail>(demandsText, out var demands)) return null;
        return new FailuresRecalled(
            resource.Id, count, ban, demands, reason, FailedAction.Parse(failedActionText)) { At = failedAt };
    }
}
