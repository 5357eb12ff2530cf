"""Text on its way into XML, where some characters are not allowed even when they are escaped."""

import re

FORBIDDEN = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")


def without_forbidden(text: str) -> str:
    """Return the text without the characters that XML 1.0 forbids. One of them makes a file unreadable."""
    return FORBIDDEN.sub("", text)


def escaped(text: str) -> str:
    """Return the text as the content of an element, or of an attribute in double quotes."""
    text = without_forbidden(text)
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace('"', "&quot;")
