"""The workbench: a page in which visitors write protocols. Their code runs in their own browser, in a frame
with an origin of its own and no network; no server ever runs it (docs/security.md)."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterator
from hashlib import sha256

import msgspec
from fastapi import APIRouter, Request
from starlette.responses import Response

from app.custom_protocols.shelf import is_custom
from app.learn.labs.compiled import compiled_lab, lab_summary
from app.learn.labs.lab import find_lab, labs
from app.rendering.caching import cached_response
from app.rendering.program import program_name
from app.rendering.render import render
from app.rendering.scripts import lenses_of, modules_of
from app.resources import STATIC
from protocols.registry import PROTOCOLS

router = APIRouter(include_in_schema=False)

COPIES = [name for name in PROTOCOLS if name not in ("hdfs", "kafka", "zookeeper")]
"""The protocols that one can begin with. The others are made of too much for one file."""
FRAME = """<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{policy}">
<script>{script}</script>
</html>
"""
ALONE = "sandbox allow-scripts; frame-ancestors 'self'"
"""What a policy cannot say in the page itself. The frame's `sandbox` says the first for static hosts."""


@router.get("/workbench")
async def workbench(request: Request) -> Response:
    """Show the workbench. A visitor's protocol may have the name of one of this server's own protocols, so
    the page gets neither the lenses nor the texts of the server's own."""
    modules = modules_of("learn/workbench/main.js")
    ours = [name for name in PROTOCOLS if not is_custom(name)]
    texts = "" if len(ours) == len(PROTOCOLS) else "?own=false"
    return render(
        request, "workbench.html", later=("workbench",), modules=modules, program=await program_name(),
        lenses=" ".join(lenses_of(ours)), copies=" ".join(COPIES), texts=texts,
    )  # fmt: skip


@router.get("/workbench/frame")
async def frame() -> Response:
    policy, script = _frame()
    page = FRAME.format(policy=policy, script=script)
    headers = {"Content-Security-Policy": f"{policy}; {ALONE}", "Cache-Control": "no-cache"}
    return Response(page, media_type="text/html", headers=headers)


# Plain functions: to read the labs for the first time takes a while.


@router.get("/workbench/labs.json")
def all_labs(request: Request) -> Response:
    return _as_json(request, [lab_summary(lab) for lab in labs()])


@router.get("/workbench/labs/{name}.json")
def lab(request: Request, name: str) -> Response:
    return _as_json(request, compiled_lab(find_lab(name)))


def _as_json(request: Request, what: object) -> Response:
    return cached_response(request, msgspec.json.encode(what), "application/json")


def _frame() -> tuple[str, str]:
    """Return the frame's policy and its only script. No address is allowed, so that nothing can be told to
    anybody."""
    script = (STATIC / "js" / "learn" / "workbench" / "frame.js").read_text(encoding="utf-8")
    digest = b64encode(sha256(script.encode()).digest()).decode()
    scripts = f"'sha256-{digest}' 'wasm-unsafe-eval' blob:"
    return f"default-src 'none'; script-src {scripts}; worker-src blob:; connect-src 'none'", script


def static_answers() -> Iterator[str]:
    yield "/workbench/labs.json"
    yield from (f"/workbench/labs/{lab.name}.json" for lab in labs())
