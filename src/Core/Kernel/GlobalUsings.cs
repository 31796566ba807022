// These are aliases because all of System.ComponentModel would clash with names such as Ocf.Kernel.IComponent.
global using EditorBrowsableAttribute = System.ComponentModel.EditorBrowsableAttribute;
global using EditorBrowsableState = System.ComponentModel.EditorBrowsableState;
