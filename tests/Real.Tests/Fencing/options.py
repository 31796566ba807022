"""options.py CASES: prints what Debian's fencing library makes of each input. No agent is run or imported."""
import io
import json
import logging
import sys

with open(sys.argv.pop()) as file:
    cases = json.load(file)
sys.path.append("/usr/share/fence")
import fencing

known = {option["longopt"].replace("-", "_"): key for key, option in fencing.all_opt.items() if "longopt" in option}
results = []
for case in cases:
    for name in case["Parameters"]:
        if name not in known:
            known[name] = name
            fencing.all_opt[name] = {"getopt": ":", "longopt": name.replace("_", "-")}
    complaints = io.StringIO()
    logging.basicConfig(stream=complaints, force=True)
    sys.stdin = io.StringIO(case["Input"], newline=None)
    options = fencing.process_input([known[name] for name in case["Parameters"]])
    results.append({**{key: str(value) for key, value in options.items()}, "complaints": complaints.getvalue()})
json.dump(results, sys.stdout)
