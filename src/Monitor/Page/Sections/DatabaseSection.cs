using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>Renders the page's table of one database's primary and standbys.</summary>
internal static class DatabaseSection
{
    public static Html Render(DatabaseSummary database) => $"""
        <section data-database="{database.Id}" data-key="database {database.Id}">
        <div class="bar"><h2>Database {database.Id}</h2>
        <span class="quiet">{database.Replication} replication</span></div>
        <table><thead><tr><th>Node</th><th>Role</th><th>State</th><th>Timeline</th><th>Position</th><th>Lag</th></tr>
        </thead><tbody>{RenderRows(database)}</tbody></table>{RenderProcedure(database.Procedure)}</section>
        """;

    private static Html RenderRows(DatabaseSummary database) => Html.Each(database.Copies, RenderRow);

    /// <summary>Renders the latest procedure on the database, such as an upgrade, unless it is done.</summary>
    private static Html RenderProcedure(ProcedureSummary? last) =>
        Html.If(last is { IsShown: true }, $"<p>{last?.Name ?? ""}: {last?.Activity ?? ""}</p>");

    private static string JoinRemarks(CopySummary copy) =>
        string.Join("; ", copy.Notes.Prepend(copy.Fault).Where(each => each != ""));

    private static Html RenderRow(CopySummary copy) => $"""
        <tr data-key="{copy.Node}"><th scope="row" class="sign {HealthVerdict.LevelOf(copy)}">{copy.Node}</th>
        <td>{(copy.Role == CopyRole.None ? "" : copy.Role.ToDisplayName())}</td>
        <td>{copy.Activity}<p class="quiet">{JoinRemarks(copy)}</p></td>
        <td>{Html.If(copy.Timeline > 0, $"{copy.Timeline}")}</td>
        <td>{(copy.Timeline > 0 ? DatabaseCopyFormatter.FormatLsn(copy.Position) : "")}</td>
        <td>{(copy.Lag is { } lag ? DatabaseCopyFormatter.FormatSize(lag) : "")}</td></tr>
        """;
}
