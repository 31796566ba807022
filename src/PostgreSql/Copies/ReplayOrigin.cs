using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Where the replay of a base backup, or of data that was set aside, begins.</summary>
/// <param name="ConsistentAt">
/// The LSN up to which WAL must be replayed to make the data consistent; null if a WAL record marks the end of the
/// backup instead.
/// </param>
internal sealed record ReplayOrigin(WalPosition Start, ulong? ConsistentAt);
