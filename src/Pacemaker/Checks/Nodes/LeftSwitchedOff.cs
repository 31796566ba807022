using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Warns of maintenance settings that are still in effect, because the cluster recovers nothing that they cover:
/// maintenance-mode, stop-all-resources and unmanaged resources.
/// </summary>
internal static class LeftSwitchedOff
{
    public static Check Check { get; } = new("left-switched-off", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model)
    {
        foreach (var name in (string[])["maintenance-mode", "stop-all-resources"])
        {
            if (model.FindOption(name) is not { } value || !Written.IsTrue(value)) continue;
            var problem = name == "maintenance-mode"
                ? "the cluster is in maintenance, so it recovers nothing"
                : "all resources are switched off";
            yield return Mistake.Warning(
                new(Resource: null) { Option = name }, problem, $"set {name}=false when the work is done");
        }

        foreach (var resource in model.Resources)
            if (resource.Definition.Meta.ValueOf("is-managed") is { } managed && !Written.IsTrue(managed))
                yield return Mistake.Warning(
                    new(resource) { Meta = "is-managed" },
                    $"the cluster does not manage '{resource.Id}', so it is not recovered",
                    "set is-managed=true when the work is done");
    }
}
