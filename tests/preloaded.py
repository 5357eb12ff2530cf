"""What the servers of tests/forked.py have in common. Only the process that they are forked from imports it.

They read nothing ahead, and start no worker process.
"""

import pickle
from importlib import import_module

from app.__main__ import main
from app.jobs.process import WorkerProcess
from app.server.application import all_routers
from app.settings import Settings
from app.sim.scenario import catalogue

__all__ = ["main"]


def _compute_here(_process: WorkerProcess, packed: bytes) -> object:
    work, args = pickle.loads(packed)
    return work(*args)


WorkerProcess.compute = _compute_here
Settings.prepares = False
import_module("app.server.uvicorn_server")
all_routers()
catalogue()
