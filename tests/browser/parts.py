"""What every page must have: one set of parts, and a name for each control."""

from pathlib import Path

LOOKS = Path(__file__).with_name("parts.js").read_text(encoding="utf-8").strip().removesuffix(";")
SET = {"button": {34, 40, 44, 52}, "chip": {30, 34}, "card": {8, 12, 16}}
"""Heights of buttons and chips and corners of cards, in pixels: what static/css/parts.css gives them."""
CONTROLS = {
    *("button", "checkbox", "combobox", "link", "menuitem", "radio", "searchbox", "slider", "spinbutton"),
    *("switch", "tab", "textbox"),
}


def departures(page):
    """Return the buttons, chips and cards that are not of the set, as their kind, look and name."""
    parts = [(it["kind"], round(it["look"]), it["name"]) for it in page.evaluate(LOOKS)]
    return [(kind, look, name) for kind, look, name in parts if look not in SET[kind]]


def roles_and_names(page):
    """Return the role and the name of whatever a screen reader meets."""
    session = page.context.new_cdp_session(page)
    nodes = [it for it in session.send("Accessibility.getFullAXTree")["nodes"] if not it["ignored"]]
    session.detach()
    return [(it["role"]["value"], it.get("name", {}).get("value", "").strip()) for it in nodes]


def unnamed_controls(heard):
    return [role for role, name in heard if role in CONTROLS and not name]
