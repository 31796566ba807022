from collections.abc import Mapping

class ServiceDescriptor:
    methods_by_name: Mapping[str, object]

class FileDescriptor:
    services_by_name: Mapping[str, ServiceDescriptor]
