"""The security headers of responses: what a page may load, and whose frame it may be in."""

from base64 import b64encode
from hashlib import sha256

from app.pictures.styles import font_rule

HEADERS = {
    # Everything comes from here; nothing is inline. Only what is below /embed/ may be in somebody's frame.
    "Content-Security-Policy": "default-src 'none'; script-src 'self'; style-src 'self'; "
    "img-src 'self' data: blob:; font-src 'self'; connect-src 'self'; worker-src 'self'; frame-src 'self'; "
    "manifest-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Permissions-Policy": "camera=(), microphone=(), geolocation=(), payment=(), usb=()",
}
PART = {
    "Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Resource-Policy": "same-origin",
}
"""Of what is only a part of pages: by itself it may load nothing. Phones fetch many, so it is short."""
WORKER = HEADERS | {
    "Content-Security-Policy": HEADERS["Content-Security-Policy"].replace(
        "script-src 'self'", "script-src 'self' 'wasm-unsafe-eval'"
    )
}
"""Of the one script that may run WebAssembly."""


def frame_headers(by: list[str]) -> dict[str, str]:
    """Return the headers of what pages of these origins may show in a frame. Our own pages may, too, because
    they make pictures in a frame. For `*` there is no `frame-ancestors` at all, because `*` would leave out
    pages that somebody opens from a file."""
    allowed = "" if "*" in by else " ".join(["frame-ancestors 'self'", *by])
    policy = HEADERS["Content-Security-Policy"].replace("frame-ancestors 'none'", allowed)
    return HEADERS | {"Content-Security-Policy": policy.rstrip()}


def drawing_headers(headers: dict[str, str]) -> dict[str, str]:
    """Return the headers with a Content-Security-Policy for an SVG picture. An SVG image cannot fetch a font,
    so the policy allows the one inline style rule that embeds ours."""
    digest = b64encode(sha256(font_rule().encode()).digest()).decode()
    policy = headers["Content-Security-Policy"].replace("font-src 'self'", "font-src data:")
    policy = policy.replace("style-src 'self'", f"style-src 'sha256-{digest}'")
    return headers | {"Content-Security-Policy": policy}
