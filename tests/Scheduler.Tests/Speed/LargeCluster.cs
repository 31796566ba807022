using System.Globalization;
using Ocf.Pacemaker;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>
/// Clusters of any size, in the situations in which a plan has to be made quickly: nothing runs yet, everything runs as
/// it should, or one node is lost.
/// </summary>
internal static class LargeCluster
{
    public static string[] Situations { get; } = ["cold", "steady", "lost"];

    /// <summary>With constraints every tenth of the resources is a service as administrators build them.</summary>
    public static string Write(int nodes, int resources, string situation, bool hasConstraints)
    {
        if (situation == "cold") return Begin(nodes, resources, situation, hasConstraints).ToString();
        // Everything runs where the scheduler has put it.
        var cold = CibReader.Read(Begin(nodes, resources, "cold", hasConstraints).ToString(), 1_000_000).Input;
        var text = Begin(nodes, resources, situation, hasConstraints);
        foreach (var placed in Scheduler.Plan(cold).Resources.GroupBy(each => each.Definition))
            for (var number = 1; number <= nodes; number++)
            {
                var node = "n" + Text(number);
                var here = placed.FirstOrDefault(each => each.Nodes.Contains(node));
                text.Record(node, placed.Key, placed.Key == "fence" ? "stonith:fence_dummy" : "ocf:pacemaker:Dummy",
                    here is null ? ["monitor=7"] : ["start", "monitor/10"]);
            }

        return text.ToString();
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static CibText Begin(int nodes, int resources, string situation, bool hasConstraints)
    {
        var text = new CibText().Option("stonith-enabled", "true");
        for (var number = 1; number <= nodes; number++)
        {
            var name = "n" + Text(number);
            text.Node(name, situation == "lost" && number == 2 ? CibText.Lost : CibText.Healthy);
        }

        text.Resources.Append("<primitive id=\"fence\" class=\"stonith\" type=\"fence_dummy\"/>");
        for (var number = 1; number < resources; number++)
        {
            if (hasConstraints && number % 10 == 1 && number + 5 < resources) number += Service(text, number);
            else text.Resources.Append(Primitive("b" + Text(number)));
        }

        return text;
    }

    private static string Primitive(string id) => $"""
        <primitive id="{id}" class="ocf" provider="pacemaker" type="Dummy"><operations>
        <op id="{id}-m" name="monitor" interval="10s"/></operations></primitive>

        """;

    /// <summary>A group with a file system, a database and an address, and a web server that needs it.</summary>
    private static int Service(CibText text, int number)
    {
        var id = Text(number);
        text.Resources.Append(CultureInfo.InvariantCulture, $"""
            <group id="g{id}">{Primitive("fs" + id)}{Primitive("db" + id)}{Primitive("ip" + id)}</group>
            <clone id="c{id}"><meta_attributes id="c{id}-m"><nvpair id="c{id}-x" name="clone-max" value="2"/>
            </meta_attributes>{Primitive("cache" + id)}</clone>{Primitive("web" + id)}
            """);
        text.Constraints.Append(CultureInfo.InvariantCulture, $"""
            <rsc_order id="o{id}" first="g{id}" then="web{id}"/>
            <rsc_colocation id="k{id}" rsc="web{id}" with-rsc="g{id}" score="INFINITY"/>
            <rsc_order id="p{id}" first="c{id}" then="web{id}" kind="Optional"/>
            <rsc_location id="l{id}" rsc="g{id}" node="n1" score="-10"/>

            """);
        return 4;
    }
}
