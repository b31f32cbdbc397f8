# SPDX-License-Identifier: GPL-3.0-or-later
"""The operator of docs/access-rights.md, with every permission that the page offers."""
import re
from pathlib import Path

import redis

USER, PASSWORD = 'lockscope-operator', 'CHANGE-ME'
# Older servers do not know these commands.
NEWER_COMMANDS = ('+hpexpire', '+hpttl', '+client|no-touch')


def documented_grants():
    """The operator's own rule for all keys, and the further grants."""
    page = (Path(__file__).resolve().parents[2] / 'docs/access-rights.md').read_text()
    rule = re.search(f'^ACL SETUSER {USER} (reset .*)', page, re.M)[1].replace('lock:*', '*')
    further = re.findall(r'^ACL SETUSER \S+ (\+.*)', page, re.M) + re.findall(r'^\|.*?`([+&~].*?)`', page, re.M)
    words = ' '.join(further).replace('\\|', '|').replace('REGISTRY', 'billing').split()
    return rule.split(), [word for word in words if word[0] in '+&' and word not in NEWER_COMMANDS]


def create_operator(server):
    rule, further = documented_grants()
    server.execute_command('ACL', 'SETUSER', USER, *rule, *further)
    for command in NEWER_COMMANDS:
        try:
            server.execute_command('ACL', 'SETUSER', USER, command)
        except redis.ResponseError:
            pass
