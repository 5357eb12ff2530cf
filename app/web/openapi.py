"""Completes `/api/openapi.json`: refusals, and answers that are files."""

from pathlib import PurePosixPath
from typing import Any

from fastapi import FastAPI

from app.web.dependencies import Problem

FILE_TYPES = {
    ".csv": "text/csv",
    ".svg": "image/svg+xml",
    ".xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}
"""What a route sends if its path ends so."""
REFUSAL = {
    "description": "Client Error",
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Problem"}}},
}


class Application(FastAPI):
    """An application whose description also has what FastAPI cannot derive from the routes."""

    def openapi(self) -> dict[str, Any]:
        described = super().openapi()
        schemas = described.setdefault("components", {}).setdefault("schemas", {})
        problem = schemas.setdefault("Problem", Problem.model_json_schema())
        if "HTTPValidationError" in schemas:  # FastAPI's name for a 422, which is a refusal like any other
            schemas["HTTPValidationError"]["properties"] |= problem["properties"]
        for path, operations in described["paths"].items():
            for operation in operations.values():
                _complete_responses(path, operation["responses"])
        return described


def _complete_responses(path: str, responses: dict[str, Any]) -> None:
    responses.setdefault("4XX", REFUSAL)
    if media_type := FILE_TYPES.get(PurePosixPath(path).suffix):
        responses["200"]["content"].setdefault(media_type, {})
