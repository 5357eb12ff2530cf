"""The rules that the generals explain, with the sections of "The Byzantine Generals Problem"."""

from __future__ import annotations

from protocols.actor import Rule

RULES = {
    "redirect": Rule("§1"),
    "not-an-order": Rule("§1"),
    "already-ordered": Rule("§1"),
    "command": Rule("§3, OM(m) 1", mark="candidate", knows="battle"),
    "heard": Rule("§3, OM(0)"),
    "relay": Rule("§3, OM(m) 2"),
    "sign": Rule("§4, SM(m) 2"),
    "known": Rule("§4, SM(m) 2"),
    "forged": Rule("§4, A4"),
    "not-so": Rule("§3, A2"),
    "too-late": Rule("§6, A3"),
    "stays-out": Rule("§6, A3"),
    "missing": Rule("§3, A3"),
    "obey": Rule("§3, OM(m) 3", mark="commit", decides="battle"),
    "choose": Rule("§4, SM(m) 3", mark="commit", decides="battle"),
    "exposed": Rule("§4, SM(m) 3", mark="commit", decides="battle"),
}
"""Every rule a handler explains, with its section. What they say is in the catalogues, not here."""
