namespace Ocf.PostgreSql;

/// <summary>The instance has failed. Only the manager may restart it, because it may be under maintenance.</summary>
internal sealed class ServerEnded(string message) : Exception(message);
