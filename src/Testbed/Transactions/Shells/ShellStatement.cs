using System.Data;
using System.Data.Common;
using System.Diagnostics.CodeAnalysis;

namespace Ocf.Cli;

/// <summary>A statement without parameters on a <see cref="ShellConnection"/>, for asynchronous callers.</summary>
internal sealed class ShellStatement : DbCommand
{
    [AllowNull]
    public override string CommandText { get; set => field = value ?? ""; } = "";

    public override int CommandTimeout { get; set; }

    public override CommandType CommandType { get; set; }

    public override bool DesignTimeVisible { get; set; }

    public override UpdateRowSource UpdatedRowSource { get; set; }

    protected override DbConnection? DbConnection { get; set; }

    protected override DbTransaction? DbTransaction { get; set; }

    protected override DbParameterCollection DbParameterCollection => throw new NotSupportedException();

    public override async Task<int> ExecuteNonQueryAsync(CancellationToken cancellationToken)
    {
        await RunAsync(cancellationToken);
        return -1; // The shells do not say how many rows have changed.
    }

    public override async Task<object?> ExecuteScalarAsync(CancellationToken cancellationToken) =>
        (await RunAsync(cancellationToken)).FirstOrDefault()?[0];

    public override int ExecuteNonQuery() => throw new NotSupportedException();

    public override object ExecuteScalar() => throw new NotSupportedException();

    public override void Prepare() => throw new NotSupportedException();

    public override void Cancel() => throw new NotSupportedException();

    protected override async Task<DbDataReader> ExecuteDbDataReaderAsync(
        CommandBehavior behavior, CancellationToken cancellationToken) =>
        new ShellRows(await RunAsync(cancellationToken));

    protected override DbDataReader ExecuteDbDataReader(CommandBehavior behavior) => throw new NotSupportedException();

    protected override DbParameter CreateDbParameter() => throw new NotSupportedException();

    private Task<List<string[]>> RunAsync(CancellationToken cancellation) => DbConnection is ShellConnection connection
        ? connection.RunAsync(CommandText, cancellation)
        : throw new InvalidOperationException("the statement has no connection");
}
