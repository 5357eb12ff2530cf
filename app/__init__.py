"""Quorumscope: real consensus protocols in a deterministic simulator, shown in the browser."""

__version__ = "1.5.0"
"""The only place where the version is written. The package's metadata is built from it."""
