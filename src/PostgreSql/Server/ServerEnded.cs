namespace Ocf.PostgreSql;

/// <summary>
/// Thrown when the PostgreSQL server has failed, which ends its keeper. The keeper does not restart the server. Only
/// the resource manager may do so, because the resource may be under maintenance.
/// </summary>
internal sealed class ServerEnded(string message) : Exception(message);
