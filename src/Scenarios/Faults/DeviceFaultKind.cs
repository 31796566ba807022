namespace Ocf.Scenarios;

/// <summary>What a power switch does wrong.</summary>
public enum DeviceFaultKind
{
    /// <summary>Answers with an error and cuts nothing.</summary>
    Error,

    /// <summary>Never answers and cuts nothing.</summary>
    Hang,

    /// <summary>
    /// Says that the node is off and cuts nothing: false success. Recovery rests on that word, so no cluster stays
    /// safe.
    /// </summary>
    Lie,

    /// <summary>Cuts the power, but takes long. A node that gives up may have taken the order back.</summary>
    Slow,

    /// <summary>
    /// Takes the order and carries it out so much later, even if the node that gave it has given up or lost its power.
    /// Two nodes can therefore fence each other, as with management boards.
    /// </summary>
    Late,

    /// <summary>
    /// Its cables are swapped: it cuts another of its targets, if it has one, and says that it has done as told. No
    /// cluster stays safe.
    /// </summary>
    WrongOutlet,

    /// <summary>
    /// It is a management board that lives on its node's power: it never answers while that node has none, unless it
    /// has cut the power itself (a chassis that is off still feeds its board).
    /// </summary>
    BoardDead,

    /// <summary>Of a poison pill: the node finds an empty disk of its own in the place of the shared one.</summary>
    Unshared,

    /// <summary>Carries out the request, and yet its agent fails, as one whose connection breaks meanwhile.</summary>
    Partial,

    /// <summary>Its agent fails to print its meta-data, at once or after a time. All other actions work.</summary>
    NoMetaData,

    /// <summary>Of a watchdog or a poison pill: the driver of the node's watchdog fails each call.</summary>
    DriverError,

    /// <summary>That driver takes long for each call, as one that waits for a management board.</summary>
    DriverSlow,
}
