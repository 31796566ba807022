using System.Runtime.CompilerServices;

// The two worlds implement ports that are no part of the public interface.
[assembly: InternalsVisibleTo("Ocf.Real")]
[assembly: InternalsVisibleTo("Ocf.Sim")]

// These read the table of resource options. They stand here because mutants are compiled without the project file.
[assembly: InternalsVisibleTo("Ocf.Config")]
[assembly: InternalsVisibleTo("Ocf.Scenarios")]

// The status formats that the program and the monitor share show the verdict of health.
[assembly: InternalsVisibleTo("Ocf.Client")]

// The client's sources, as the tests of its races compile them for Coyote.
[assembly: InternalsVisibleTo("Ocf.Explored")]
