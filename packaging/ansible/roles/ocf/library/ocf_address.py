"""Fails unless this machine has one of its node's addresses. It changes nothing, and needs no Ocf."""
import ipaddress
import socket

from ansible.module_utils.basic import AnsibleModule


def is_usable(address: str, resolved: str) -> bool:
    """A node ignores the loopback and link-local addresses of a name, such as Debian's 127.0.1.1."""
    try:
        ipaddress.ip_address(address.split("%")[0])
        return True
    except ValueError:
        found = ipaddress.ip_address(resolved.split("%")[0])
        return address == "localhost" or not (found.is_loopback or (found.version == 6 and found.is_link_local))


def is_local(address: str) -> bool:
    try:
        candidates = socket.getaddrinfo(address, 0, type=socket.SOCK_DGRAM)
    except (OSError, UnicodeError):
        return False
    for family, kind, _, _, endpoint in candidates:
        if not is_usable(address, str(endpoint[0])):
            continue
        try:
            with socket.socket(family, kind) as probe:
                probe.bind(endpoint)
                # With ip_nonlocal_bind any IPv4 address binds, but a foreign one has no route. This sends nothing.
                probe.connect(probe.getsockname())
                return True
        except OSError:
            continue
    return False


def main() -> None:
    module = AnsibleModule(
        argument_spec={"addresses": {"type": "list", "elements": "str", "required": True}}, supports_check_mode=True)
    addresses = module.params["addresses"]
    if not addresses:
        module.fail_json(msg="The cluster file gives this host's node no 'address'.")
    if not any(map(is_local, addresses)):
        module.fail_json(
            msg=f"This host does not have the address {' or '.join(addresses)}, so no other node would reach it. "
                "Correct its 'address' in the cluster file, or its ocf_node_name. A name that resolves to "
                "127.0.1.1 does not count; correct /etc/hosts.")
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
