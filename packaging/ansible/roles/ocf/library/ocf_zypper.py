"""Installs packages by name or file with zypper, for which ansible-core has no module."""
from xml.etree import ElementTree

from ansible.module_utils.basic import AnsibleModule

# The exit codes of zypper(8) with which the command was carried out. With 104 and 105 it was not.
NOTICES = {
    100: "patches are available",
    101: "security patches are available",
    102: "the machine needs a reboot",
    103: "the package manager was updated",
    106: "a repository could not be refreshed, and was skipped",
    107: "the script of a package has failed; see /var/log/zypp/history",
}


def zypper(module: AnsibleModule, *words: str) -> ElementTree.Element:
    code, output, error = module.run_command(["zypper", "--non-interactive", "--xmlout", *words])
    report = ElementTree.fromstring(output or "<stream/>")
    if code in NOTICES:
        module.warn(f"zypper {words[0]}: {NOTICES[code]}")
    elif code != 0:
        lines = [each.text or "" for each in report.iter() if each.tag in ("message", "description")]
        module.fail_json(msg="\n".join([*lines, error]).strip(), rc=code)
    return report


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "name": {"type": "list", "elements": "str", "required": True},
            "state": {"choices": ["present", "latest"], "required": True},
        },
        supports_check_mode=True)
    wanted, options = module.params["name"], ["--dry-run"] if module.check_mode else []
    if wanted[0].startswith("/"):
        options.append("--allow-unsigned-rpm")
    else:
        # 'zypper install' would also upgrade a package that is present.
        if module.params["state"] == "present":
            wanted = [name for name in wanted if module.run_command(["rpm", "--query", name])[0] != 0]
        if not wanted:
            module.exit_json(changed=False)
        zypper(module, "refresh")
    report = zypper(module, "install", *options, *wanted)
    module.exit_json(changed=report.find("install-summary//solvable") is not None)


if __name__ == "__main__":
    main()
