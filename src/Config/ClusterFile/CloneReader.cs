using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Reads the <c>clone</c> key of a resource or group, with Pacemaker's option names and defaults.</summary>
internal static class CloneReader
{
    /// <summary>
    /// Reads the options of an anonymous clone, or returns null if there are none. <paramref name="nodeCount"/> is the
    /// number of nodes in the cluster, and <paramref name="ownerLabel"/> names the resource in messages.
    /// </summary>
    public static CloneOptions? Read(ValueReader values, YamlNode? node, string ownerLabel, int nodeCount)
    {
        if (values.Mapping(node, $"'clone' of {ownerLabel}") is not { } clone) return null;
        var max = values.Number(clone.Get("clone-max"), "'clone-max'", nodeCount, min: 1, nodeCount);
        var promotedMax = ReadPromotedMax(values, clone, ownerLabel, nodeCount);
        var options = ResourceOptions.Clone.Read(values, clone, ResourceOptions.Clone.Defaults);
        var min = values.Number(clone.Get("clone-min"), "'clone-min'", otherwise: 0, min: 0, max);
        // Only validate this flag, and mark its key as known.
        values.Flag(clone.Get("globally-unique"), "'globally-unique'", otherwise: false);
        foreach (var key in (string[])["clone-node-max", "promoted-node-max"])
            if (clone.Get(key) is { } perNodeLimit and not YamlScalar { Value: "1" })
                values.Diagnostics.Error(
                    perNodeLimit.Place,
                    Codes.Contradiction,
                    $"a node has one instance of an anonymous clone; remove '{key}', or write 'globally-unique: true'");
        clone.Finish();
        return options with { Max = max, PromotedMax = promotedMax, Min = min };
    }

    /// <summary>Reads <c>promoted-max</c>. Returns zero if the clone is not promotable.</summary>
    public static int ReadPromotedMax(ValueReader values, MappingReader clone, string ownerLabel, int upperBound)
    {
        var isPromotable = values.Flag(clone.Get("promotable"), "'promotable'", otherwise: false);
        var promotedNode = clone.Get("promoted-max");
        var promotedMax = values.Number(promotedNode, "'promoted-max'", otherwise: 1, min: 1, upperBound);
        if (promotedNode is not null && !isPromotable)
            values.Diagnostics.Error(
                promotedNode.Place, Codes.Contradiction, $"'promoted-max' of {ownerLabel} needs 'promotable: true'");
        return isPromotable ? promotedMax : 0;
    }
}
