namespace Ocf.PostgreSql;

/// <summary>
/// Thrown when the server has failed. Only the resource manager may restart it, because the resource may be under
/// maintenance.
/// </summary>
internal sealed class ServerEnded(string message) : Exception(message);
