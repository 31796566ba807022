var name = args[0].Split('.');
await (Type.GetType(name[0])?.GetMethod(name[1])?.Invoke(null, null) as Task ?? throw new ArgumentException(args[0]));
