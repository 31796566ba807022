namespace Ocf.Client;

/// <summary>The checked parts of a <c>MessageKey</c>, as they are sent to the node with a message.</summary>
internal sealed record DeduplicationKey(string Text, string Node, ulong Incarnation);
