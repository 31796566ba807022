using Ocf.Nodes;

namespace Ocf.Cli;

/// <summary>Writes the output of <c>ocf quorum</c> as text.</summary>
internal static class QuorumText
{
    public static void Write(QuorumReport report, TextWriter output)
    {
        var witnessKind = report.Witness?.IsDisk == true ? "quorum disk" : "arbiter";
        output.WriteLine($"Quorum:     {(report.IsQuorate ? "yes" : "no")}, as {report.Node} sees it");
        output.WriteLine($"Decided by: {report.Rule}{(report.IsChanging ? "; the rules are changing" : "")}");
        output.WriteLine($"Votes:      {report.PresentVotes} of {report.ExpectedVotes}");
        if (report.Witness is { } witness)
            output.WriteLine($"Witness:    {witnessKind} {witness.Name}: {FormatWitnessState(witness)}");
        // Omit the heading of the last column if all of its cells are empty.
        var lossHeading = report.Nodes.Any(node => node.Loss != LossEffect.Unknown) ? "IF IT IS LOST" : "";
        var nodeRows = report.Nodes.Select(node =>
        {
            var state = (node.IsMember ? "member" : "absent") + (node.IsTieBreaker ? ", tie-breaker" : "");
            return new[] { node.Name, $"{node.Votes}", state, DescribeLoss(node.Loss) };
        });
        WriteTable(output, ["NODE", "VOTES", "STATE", lossHeading], nodeRows);
        var zoneRows =
            report.Zones.Select(zone => new[] { zone.Name, zone.IsQuorate ? "yes" : "no", DescribeLoss(zone.Loss) });
        if (report.Zones.Count > 0) WriteTable(output, ["ZONE", "QUORUM", lossHeading], zoneRows);
        if (report.Warnings.Count > 0) output.WriteLine();
        foreach (var warning in report.Warnings) output.WriteLine($"{report.Node} {warning}");

        string DescribeLoss(LossEffect effect) => effect switch
        {
            LossEffect.KeepsQuorum => "the others keep quorum",
            LossEffect.NeedsFencing => "its peer continues after fencing it",
            LossEffect.NeedsWitness when report.Witness?.IsReached == true =>
                $"the others keep quorum by the {witnessKind}",
            LossEffect.NeedsWitness => $"quorum is lost unless the others reach the {witnessKind}",
            LossEffect.LosesQuorum => "quorum is lost",
            _ => "",
        };
    }

    public static string FormatWitnessState(WitnessReport witness)
    {
        if (witness.IsEnrolled) return "enrolled";
        return witness.IsReached ? "not-enrolled" : "unreachable";
    }

    private static void WriteTable(TextWriter output, string[] heading, IEnumerable<string[]> body)
    {
        string[][] rows = [heading, .. body];
        int[] widths = [.. heading.Select((_, column) => rows.Max(row => row[column].Length))];
        output.WriteLine();
        foreach (var row in rows)
            output.WriteLine(string.Join("  ", row.Zip(widths, (cell, width) => cell.PadRight(width))).TrimEnd());
    }
}
