"""Configurations that a link can name, because they would take most of its length.

Links that people have passed on depend on them, so never change one. When the live room changes, add another.
"""

from typing import Any

_WORLD = '"acl": [{"perms": 31, "scheme": "world", "id": "anyone"}]'


def _create(path: str, data: str) -> str:
    return (
        f"""tell setup ask '{{"op": "create", "path": "{path}", "data": "{data}", {_WORLD}}}' on zookeeper"""
    )


FROZEN: dict[str, dict[str, Any]] = {
    "live-1": {
        "services": ["raft", "zookeeper", "quorum", "multi-paxos", "paxos", "2pc", "3pc"],
        "nodes": ["n1", "n2", "n3", "n4", "n5"],
        "clients": ["c1"],
        "seed": 7,
        "edition": 12,
        "options": {
            "client": {},
            "raft": {"snapshotEvery": 20},
            "zookeeper": {
                "maxSessionTimeout": "40s",
                "resendLimit": "800ms",
                "snapshotEvery": 50,
                "committedLog": 50,
            },
        },
        "mutants": {},
        "network": {
            "delay": "15ms..25ms",
            "delays": {},
            "loss": 0.0,
            "duplicate": 0.0,
            "fifo": False,
            "largest": 0,
        },
        "disk": {"latency": None},
        "initial": {},
        "speed": 0.02,
        "until": None,
        "script": [
            {
                "when": "leader is not none and leader.commitIndex >= 1",
                "do": [
                    "request c1 put x 5 on raft",
                    "request c1 put x 5 on multi-paxos",
                    "request c1 put bill 7 on quorum",
                ],
            },
            {
                "when": "c1.answered == 1",
                "do": [
                    "join setup on zookeeper",
                    _create("/welcome", ""),
                    _create("/welcome/en", "SGVsbG8="),
                    _create("/welcome/zh", "TmkgaGFv"),
                    "tell setup close on zookeeper",
                ],
            },
            {"after": "150ms", "do": ["request c1 put y 2 on raft", "request c1 put y 2 on multi-paxos"]},
            {"when": "c1.answered == 2", "do": ["request c1 propose purple"]},
            {
                "when": "any(n.paxos.phase == 'accept' or n.paxos.learned for n in nodes)",
                "do": ["drop Accept * -> n2 on paxos if any", "drop Accept * -> n3 on paxos if any"],
            },
            {"when": "now > 1500000 or setup.phase == 'closed'", "do": ["leave setup"]},
            {"after": "80ms", "do": ["request c1 put x 7 on raft", "request c1 put x 7 on multi-paxos"]},
            {
                "when": "c1.answered == 3",
                "do": ["request c1 transfer 1000", "load c1 400ms on raft", "load c1 400ms on quorum"],
            },
        ],
        "expect": [],
        "scenario": None,
        "summary": {},
        "source": "",
    }
}
FROZEN["live-2"] = FROZEN["live-1"] | {
    "options": FROZEN["live-1"]["options"] | {"client": {"patient": ["c*"]}}
}
FROZEN["live-3"] = FROZEN["live-2"] | {"edition": 13}
FROZEN["live-4"] = FROZEN["live-3"] | {"edition": 14}
