namespace Ocf.Resources;

/// <summary>
/// The rule for a system service that keeps dying on one node. An OCF agent checks that its service works before a
/// start succeeds, so a broken node fails the start and is avoided. systemd often knows only that a process exists, so
/// each start succeeds, and without a <c>migration-threshold</c> the service would restart there for ever.
/// </summary>
internal static class RepeatedFailures
{
    /// <summary>The fail count at which the service prefers any other node.</summary>
    public const int Limit = 3;
}
