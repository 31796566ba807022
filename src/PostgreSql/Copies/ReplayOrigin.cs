using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Where the replay of a base backup, or of data that was set aside, begins.</summary>
/// <param name="ConsistentAt">How much WAL the data needs; null if a record marks the end of the backup.</param>
internal sealed record ReplayOrigin(WalPosition Start, ulong? ConsistentAt);
