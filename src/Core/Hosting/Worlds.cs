using System.Runtime.CompilerServices;

// The production host and the simulator implement ports that are not public.
[assembly: InternalsVisibleTo("Ocf.Real")]
[assembly: InternalsVisibleTo("Ocf.Sim")]

// These read the table of resource options. The attributes are in source code because mutation tests compile this
// assembly without its project file.
[assembly: InternalsVisibleTo("Ocf.Config")]
[assembly: InternalsVisibleTo("Ocf.Scenarios")]

// The status formats, which the command-line program and the monitor share, need the internal health verdict.
[assembly: InternalsVisibleTo("Ocf.Client")]

// The client's sources, as compiled for the Coyote race tests.
[assembly: InternalsVisibleTo("Ocf.Explored")]
