"""Warns of the findings of 'ocf status', since a file that is already in force may have left a service down."""
from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.ocf_node import Node


def main() -> None:
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)
    code, output, error = Node(module).attempt("status", "-o", "oneline")
    if code != 0:
        module.warn((output or error).strip())
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
