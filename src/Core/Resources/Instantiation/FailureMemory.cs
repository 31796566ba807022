using System.Globalization;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps in the replicated state what has failed on this node (paper 4.4.2), for its next incarnation: a restart of the
/// process makes no broken node fit. A boot of the machine may, so what failed is forgotten then, as is every attribute
/// of that kind. Failures count only for the definition that has failed.
/// </summary>
/// <remarks>
/// It is no part of the executor, which would have to wait for the disk before it stops what has failed.
/// </remarks>
public sealed class FailureMemory(string self, ClusterConfiguration configuration) : IComponent
{
    private const string Prefix = "failures-";

    private readonly SortedSet<string> _kept = new(StringComparer.Ordinal);
    private string _boot = "";
    private bool _hasRecalled;

    public static ComponentKind Kind { get; } = new("failure-memory", "replicated", 21)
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
                Keep(changed, effects);
                break;
            case Reconfigured reconfigured:
                configuration = reconfigured.Next;
                foreach (var id in _kept.Where(each => configuration.FindResource(each) < 0).ToArray())
                    Keep(new FailuresChanged(id, 0, ResourceBan.None, OnFail.Ignore, "", null), effects);
                break;
            case AttributesChanged { IsCurrent: true } changed when !_hasRecalled:
                Recall(changed, effects);
                break;
        }
    }

    private void Keep(FailuresChanged changed, Effects effects)
    {
        var key = new AttributeName(AttributeName.Transient, self, Prefix + changed.Resource).Key;
        var isClean = changed is { FailCount: 0, Ban: ResourceBan.None };
        Invariant.That(!isClean || changed.Demands == OnFail.Ignore);
        Invariant.That(changed.FailCount >= 0 && !_boot.Contains(' ')); // Else it could not be read back.
        if (isClean && !_kept.Remove(changed.Resource)) return;
        effects.Raise(new ComponentCommand(StateCommand.Of(isClean
            ? new StateAction(StateActionKind.Remove, key)
            : new StateAction(StateActionKind.Set, key, TextOf(changed)))));
        if (!isClean) _kept.Add(changed.Resource);
    }

    /// <summary>Digest and time are part of the first word, which an earlier release ignores on other nodes.</summary>
    private string TextOf(FailuresChanged changed)
    {
        var digest = configuration.Resources[configuration.FindResource(changed.Resource)].Digest();
        var count = changed.FailCount.ToString(CultureInfo.InvariantCulture);
        var why = $"{FailedAction.WordOf(changed.Failed)} {changed.Reason}";
        return $"{_boot}@{digest}@{changed.At} {count} {changed.Ban} {changed.Demands} {why}";
    }

    /// <summary>
    /// Before this node has caught up with the others it hears all that was ever said, also what an operator has had
    /// forgotten since.
    /// </summary>
    private void Recall(AttributesChanged changed, Effects effects)
    {
        Invariant.That(!_hasRecalled);
        _hasRecalled = true;
        foreach (var (name, value) in changed.Changes)
        {
            if (name.Owner != self || ResourceOf(name) is not { } id) continue;
            if (value is null) continue;
            if (configuration.FindResource(id) is not (>= 0 and var index)
                || Read(configuration.Resources[index], value, out var boot) is not { } failures)
            {
                // It was deleted or changed. What this incarnation has written since is newer.
                if (_kept.Contains(id)) continue;
                effects.Raise(new ComponentCommand(StateCommand.Of(new StateAction(StateActionKind.Remove, name.Key))));
                continue;
            }

            _kept.Add(id);
            if (boot == _boot) effects.Raise(failures);
        }
    }

    /// <summary>The resource whose failures that attribute has; null if it is another one.</summary>
    internal static string? ResourceOf(AttributeName name) =>
        name.Scope == AttributeName.Transient && name.Name.StartsWith(Prefix, StringComparison.Ordinal)
        && name.Name.Length > Prefix.Length
            ? name.Name[Prefix.Length..]
            : null;

    /// <summary>Null if nothing is kept for this definition, or something else stands there.</summary>
    internal static FailuresRecalled? Read(Resource resource, string? value, out string boot)
    {
        boot = "";
        if (value?.Split(' ', 6) is not [var machine, var count, var ban, var demands, var failed, var reason])
            return null;
        var parts = machine.Split('@');
        boot = parts[0];
        if (parts is [_, var digest, ..] && digest != resource.Digest()) return null;
        _ = uint.TryParse(parts.ElementAtOrDefault(2), CultureInfo.InvariantCulture, out var at);
        return int.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out var failures)
            && Enum.TryParse<ResourceBan>(ban, out var where) && Enum.TryParse<OnFail>(demands, out var what)
            ? new FailuresRecalled(resource.Id, failures, where, what, reason, FailedAction.Read(failed)) { At = at }
            : null;
    }
}
