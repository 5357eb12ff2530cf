"""Whatever a viewer asks of a room, about whichever moment, the answer has no secret."""

import json
import threading
from base64 import b64encode
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from random import Random
from typing import Any, get_args

import pytest
from fastapi.dependencies.utils import get_flat_params
from fastapi.routing import APIRoute

from app.rooms import wire
from app.server.application import all_routers
from app.sim.commands import quote
from app.sim.trace import encode
from app.zookeeper.sealing_job import SealingJob
from protocols.zookeeper import operations as ops
from protocols.zookeeper.acl import digest_id
from tests.serving import PATIENCE, Served, serving, wait_until
from tests.sweeping import sampled
from tests.teach.classes.held import Browser
from tests.zookeeper.live import Plain, run_on, without_idle_time
from tests.zookeeper.test_secrets import readable

CONFIG = {"services": ["zookeeper"], "nodes": 3, "clients": 1, "seed": 1}
LOGINS = {"real": "alice:password-of-alice", "typed": "bob:password-of-bob"}
ACL = tuple(ops.Acl(31, "digest", digest_id(it.encode())) for it in LOGINS.values())
ACL_TEXT = ",".join(f"digest:{it.id}:cdrwa" for it in ACL)
CREDENTIALS = [it.partition(":")[2].encode() for it in (*LOGINS.values(), *(it.id for it in ACL))]
PATHS = ("/a", "/a/child", "/b")
SERVER = {
    "zookeeper": True,
    "zookeeper_port": 0,
    "speed": "max",
    "message_rate": 1e4,
    "message_burst": 10_000,
}


def routes_to_a_room() -> Iterator[tuple[APIRoute, set[str]]]:
    """Yield the routes that read a room or a class, with the names of their parameters."""
    for route in (it for router in all_routers() for it in router.routes if isinstance(it, APIRoute)):
        names = {it.alias for it in get_flat_params(route.dependant)}
        if "GET" in route.methods and ("room" in names or "class" in route.path):
            yield route, names


@pytest.fixture(autouse=True)
def _without_idle_time() -> Iterator[None]:
    with without_idle_time():
        yield


class World:
    """A room with a real client and a driver, and a model of which of their values are secret."""

    def __init__(self, served: Served, made: dict[str, Any] | None = None) -> None:
        self.served = served
        self.made = made or served.make(config=CONFIG, zookeeper=True)
        self.id = self.made["id"]
        self.written: dict[str, list[bytes]] = defaultdict(list)
        self.secrets = set(CREDENTIALS)
        self.protected: dict[str, bool] = {}
        """By the path of each znode that exists."""
        self.answered: set[str] = set()

    def __enter__(self) -> World:
        self.driver = self.served.enter(self.id, token=self.made["token"])
        self.driver.ask("transport", speed="max")
        self.type(f"addauth digest {LOGINS['typed']}")
        return self

    def __exit__(self, *error: Any) -> None:
        self.driver.__exit__(*error)

    @property
    def room(self) -> Any:
        return self.served.hub.get(self.id)

    @contextmanager
    def real_client(self) -> Iterator[Plain]:
        with Plain(*self.made["zookeeper"]["n1"]) as real:
            real.ask(ops.AddAuth("digest", LOGINS["real"].encode()))
            yield real

    def type(self, text: str, order: str = "zk-typed", by_http: bool = False) -> None:
        command = f"tell c1 {order} {quote(text)}"
        if by_http:
            headers = {"Authorization": f"Bearer {self.made['token']}"}
            url = f"/api/rooms/{self.id}/commands"
            self.served.http.post(url, json={"text": command}, headers=headers).raise_for_status()
        else:
            mark = {"kind": "press", "target": "c1", "commands": [command]}
            press = {"id": f"press-{len(self.driver.seen)}", "tab": ["zookeeper", "tree"], "marks": [mark]}
            assert self.driver.ask("command", text=command, action=press, answer=True)["type"] == "ok"
        step = partial(run_on, self.room, self.room.tree.current.id)
        wait_until(lambda: self.served.inside(lambda: self._is_idle() or step()))

    def _is_idle(self) -> bool:
        state = self.room.tree.current.cluster.machines["c1"].processes[0].state
        return not (state.lines or state.typing or state.requests or state.unsent)

    def send(self, rng: Random, operation: ops.Operation, line: str) -> None:
        """Make a request as the real client, in the shell, or as the explorer does."""
        way = rng.choice(["real", "shell", "explorer"])
        if way == "real":
            with self.real_client() as real:
                real.ask(ops.Multi((operation,)) if isinstance(operation, ops.Create) else operation)
        elif way == "shell":
            self.type(line, by_http=rng.random() < 0.5)
        else:
            self.type(encode(operation).decode(), "ask", by_http=rng.random() < 0.5)

    def act(self, rng: Random) -> None:
        """Do something that succeeds. An earlier value of a znode becomes secret when that is protected."""
        path = rng.choice([it for it in PATHS if it != "/a/child" or "/a" in self.protected])
        data, protects = b"value-%012d" % rng.randrange(10**12), rng.random() < 0.5
        acl, acl_text = (ACL, ACL_TEXT) if protects else (ops.OPEN, "world:anyone:cdrwa")
        action = (
            rng.choice(["set", "setAcl", "setAcl", "get", "delete"]) if path in self.protected else "create"
        )
        match action:
            case "create":
                self.send(rng, ops.Create(path, data, acl), f"create {path} {data.decode()} {acl_text}")
            case "set":
                self.send(rng, ops.SetData(path, data), f"set {path} {data.decode()}")
            case "setAcl":
                self.send(rng, ops.SetAcl(path, acl), f"setAcl {path} {acl_text}")
            case "delete" if path != "/a" or "/a/child" not in self.protected:
                self.send(rng, ops.Delete(path), f"delete {path}")
                del self.protected[path]
                return
            case _:
                self.send(rng, ops.GetData(path), f"get {path}")
                return
        self._note(path, action, data, protects)

    def _note(self, path: str, action: str, data: bytes, protects: bool) -> None:
        if action != "set":
            self.protected[path] = protects
        if action != "setAcl":
            self.written[path].append(data)
        if self.protected[path]:
            self.secrets |= set(self.written[path]) if action == "setAcl" else {data}

    def leaks(self, shown: bytes) -> list[bytes]:
        """Return the secrets in an answer. The present data of a znode that has been opened again is none."""
        opened = {self.written[path][-1] for path, is_protected in self.protected.items() if not is_protected}
        text = readable(shown)
        return [it for it in self.secrets - opened if it in text]

    def moment(self, rng: Random) -> dict[str, Any]:
        def choose() -> dict[str, Any]:
            branch = rng.choice([it for it in self.room.tree if not it.private])
            line = branch.timeline
            near = [seq + rng.randrange(120) for seq, _, _ in line.journal if seq >= line.oldest_event]
            seq = min(line.head, rng.choice(near))
            return {"branch": branch.id, "seq": seq, "time": line.events(seq, seq)[0].time}

        return self.served.inside(choose)  # type: ignore[no-any-return]

    def ask_routes(self, rng: Random, at: dict[str, Any], browser: Browser, lecture: str = "") -> None:
        values = at | {"room": self.id, "id": lecture, "service": "zookeeper", "text": "a", "line": "get /"}
        values |= {"server": rng.choice(["n1", "n2", "n3"]), "name": "zk-drill", "step": "rights"}
        for route, names in routes_to_a_room():
            if lecture or ("room" in names and route.path.startswith("/api/")):  # pages know no past
                url = route.path_format.format_map(defaultdict(lambda: "1", values))
                for path in ("/", *PATHS) if "path" in names else ("/",):
                    query = {name: it for name, it in (values | {"path": path}).items() if name in names}
                    query |= {"service": True} if route.path.endswith("/marks") else {}
                    answer = browser.http.get(url, params=query)
                    assert (self.leaks(answer.content), answer.url) == ([], answer.url)
                    self.answered |= {route.path} if answer.is_success else set()

    def ask_socket(self, rng: Random, at: dict[str, Any]) -> None:
        """Go to a moment in a copy, become its superuser, and send every kind of request."""
        lines = ["addauth digest super:test", "setAcl -R / world:anyone:cdrwa", "history"]
        lines += [f"{verb} {path}" for verb in ("get", "getAcl") for path in PATHS]
        ahead = {"services": ["zookeeper"], "span": 500_000}
        requests: dict[type, dict[str, Any]] = {
            wire.Fork: {"at": at},
            wire.Command: {"text": "tell c1 zk whoami", "before": [f"tell c1 zk '{it}'" for it in lines]},
            wire.Ahead: ahead,
            wire.Tell: {
                "steps": [],
                "count": 0,
                "after": 2**40,
                "seconds": 0,
                "until": at["time"] + 2_000_000,
            },
            wire.Transport: {"action": "pause"},
            wire.Show: {"services": ["zookeeper"], "picture": "tree"},
            wire.Lead: {"leads": True},
            wire.Experiment: {"events": [1, at["seq"]]},
            wire.Arrange: {"marks": []},
            wire.Adopt: {"actions": []},
            wire.Will: {"commands": []},
            wire.Undo: {"action": "none"},
            wire.Switch: {"branch": at["branch"]},
            wire.StartOver: {},
            wire.Return: {},
        }
        assert requests.keys() == set(get_args(wire.Request))
        with self.served.enter(self.id, resume={"branch": at["branch"], "seq": at["seq"]}) as viewer:
            for kind, fields in requests.items():
                answer = viewer.ask(kind.__struct_config__.tag, **fields)  # type: ignore[attr-defined]
                assert answer["type"] == "ok" or kind in (wire.Undo, wire.Switch, wire.StartOver), answer
                if kind is wire.Transport:
                    self.ask_routes(
                        rng, {"branch": answer["branch"], "seq": answer["seq"]}, Browser(self.served)
                    )
        assert self.leaks(encode(viewer.seen)) == []

    def ask_as_student(self, rng: Random) -> None:
        lead, student = Browser(self.served), Browser(self.served)
        lead.http.headers["Authorization"] = f"Bearer {self.made['token']}"
        made = lead.post("classes", room=self.id)
        student.post("join", name="Ada", code=made["code"])
        self.ask_routes(rng, self.moment(rng), student, made["id"])
        with student.watch(self.id) as watching, student.talk(made["id"], "student") as phone:
            watching.hear("welcome")
            phone.ask("ping")
        assert self.leaks(encode([watching.seen, phone.seen])) == []


@pytest.mark.ci
@pytest.mark.parametrize("seed", sampled(range(20), 1))
def test_no_route_or_message_gives_a_viewer_a_secret_at_any_moment(seed: int, tmp_path: Path) -> None:
    rng, settings = Random(seed), SERVER | {"database": str(tmp_path / "kept.db"), "live": False}
    with serving(**settings) as served, World(served) as world:
        for step in range(1, 25):
            world.act(rng)
            if step % 8 == 0:
                world.ask_routes(rng, world.moment(rng), Browser(served))
        world.driver.ask("transport", action="pause")
        world.ask_socket(rng, world.moment(rng))
        assert world.secrets > set(CREDENTIALS)
        world.driver.ask("fork", at=world.moment(rng), private=False)
    with serving(**settings) as served:
        world.served = served
        assert served.http.get(f"/api/rooms/{world.id}").is_success
        world.ask_socket(rng, world.moment(rng))
        world.ask_as_student(rng)
    silent = {route.path for route, names in routes_to_a_room() if "room" in names} - world.answered
    assert {it.rpartition("/")[2] for it in silent} <= {"verdict", "linearizability"}, "give them parameters"


@pytest.fixture
def world() -> Iterator[World]:
    with serving(**SERVER, live=False) as served, World(served) as world:
        yield world


def export(world: World, **query: Any) -> bytes:
    branch = world.served.http.get(f"/api/rooms/{world.id}").json()["branch"]
    return world.served.http.get(
        f"/api/rooms/{world.id}/branches/{branch}/znodes/export", params=query
    ).content


def journal(world: World) -> bytes:
    return readable(world.served.http.get(f"/api/rooms/{world.id}/branches/b1/journal").content)


def test_viewers_wait_while_the_past_is_sealed_and_real_clients_go_on(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    may_go_on, rewrite = threading.Event(), SealingJob._rewrite

    def rewrite_later(*args: Any) -> None:
        assert may_go_on.wait(PATIENCE)
        rewrite(*args)

    monkeypatch.setattr(SealingJob, "_rewrite", rewrite_later)
    with world.real_client() as real, world.served.enter(world.id) as viewer, ThreadPoolExecutor() as pool:
        real.ask(ops.Create("/a", b"the-first-secret", ops.OPEN))
        real.ask(ops.Create("/b", b"the-second-secret", ops.OPEN))
        seq = world.room.tree.current.timeline.head
        viewer.ask("ping")
        real.ask(ops.SetAcl("/a", ACL))
        asked = pool.submit(export, world, seq=seq)
        real.ask(ops.SetAcl("/b", ACL))
        for _ in range(8):
            assert real.ask(ops.GetData("/a")).data == b"the-first-secret"
        assert world.served.http.get(f"/api/rooms/{world.served.make()['id']}").is_success
        assert (world.room.gate.is_closed, asked.done()) == (True, False)
        viewer.seen.clear()
        may_go_on.set()
        viewer.hear("snapshot")
        assert b"-secret" not in asked.result() + readable(encode(viewer.seen)) + journal(world)
        assert real.ask(ops.GetData("/b")).data == b"the-second-secret"
    assert world.room.tree.current.timeline.oldest_event == 1


def test_undo_of_a_protection_opens_nothing(world: World) -> None:
    world.type("create /a the-secret")
    world.type("setAcl /a auth::cdrwa")
    action = world.room.tree.current.actions[-1].id
    assert world.driver.ask("undo", action=action)["type"] == "ok"
    assert json.loads(export(world, path="/a"))["znodes"][0]["withheld"]


def test_a_znode_that_is_opened_with_other_data_keeps_its_earlier_secret(world):
    world.type("create /a the-secret auth::cdrwa")
    line = world.room.tree.current.timeline
    earlier = world.served.inside(lambda: line.head)
    world.type("set /a harmless")
    world.type("setAcl /a world:anyone:cdrwa")
    assert json.loads(export(world, path="/a"))["znodes"][0]["text"] == "harmless"
    assert json.loads(export(world, path="/a", seq=earlier))["znodes"][0]["withheld"]


def test_a_parents_acl_protects_its_children_only_with_the_option_r(world: World) -> None:
    for line in ("create /a", "create /a/child the-secret", "setAcl /a auth::cdrwa"):
        world.type(line)
    assert b"the-secret" in export(world)
    world.type("setAcl -R /a auth::cdrwa")
    assert b"the-secret" not in export(world) + journal(world)


@pytest.mark.parametrize(
    "lines",
    [
        ["addauth digest carl:SECRET", "create /a SECRET auth::cdrwa", "set /a SECRET", "get /a", "history"],
        ["create /a x", "setAcl /a auth:carl:SECRET:cdrwa", "set /a two SECRET words", "set -x /a SECRET"],
        ["adauth digest carl:SECRET", "addauth carl:SECRET", "addauth digest carl SECRET"],
        ["create /a my SECRET auth::cdrwa", "create /b SECRET auth:cdrwa", 'create /c "SECRET auth::cdrwa'],
        ["create /a x auth::cdrwa", "delete /a", "set /a SECRET"],
    ],
    ids=["plain", "tutorial", "mistyped-login", "mistyped-create", "deleted"],
)
def test_typed_secrets_never_enter_the_run(world: World, lines: list[str]) -> None:
    """The room is paused, so no line has been executed when the next one is typed."""
    world.driver.ask("transport", action="pause")
    for line in lines:
        assert world.driver.ask("command", text=f"tell c1 zk-typed {quote(line)}")["type"] == "ok"
    world.driver.ask("will", commands=[f"tell c1 zk {quote(lines[0])}"])
    wills = [text for it in world.room.audience.viewers.values() for _, text in it.will]
    assert b"SECRET" not in journal(world) + encode([wills, world.driver.seen])


def test_open_data_stays_as_it_was_typed(world: World) -> None:
    lines = ["create /a hello world", "create /a hello", "set /missing x", "addauth digest super:test"]
    lines += ["create /b x world:anyone:r,auth::cdrwa", "setAcl /a world:anyone:rw", "set /a again"]
    for line in lines:
        world.type(line)
    assert [line for line in lines if line.encode() not in journal(world)] == []


def test_a_typed_login_matches_the_acl_of_a_script() -> None:
    id = digest_id(b"carl:SECRET")
    script = [{"at": "0s", "do": [f"tell c1 zk 'create /a from-the-script digest:{id}:cdrwa'"]}]
    with (
        serving(**SERVER, live=False) as served,
        World(served, served.make(config=CONFIG | {"script": script}, zookeeper=True)) as world,
    ):
        for line in ("addauth digest carl:SECRET", "get /a"):
            world.type(line)
        output = world.room.tree.current.cluster.machines["c1"].processes[0].state.output
        assert (output[-1].text, b"SECRET" in journal(world)) == ("from-the-script", False)


def test_what_an_earlier_release_stored_as_typed_is_sealed(tmp_path: Path) -> None:
    settings = SERVER | {"database": str(tmp_path / "kept.db"), "live": False}
    lines = ["addauth digest me:SECRET", "create /a SECRET-a auth::cdrwa", "get /a", "addauth me:SECRET"]
    lines[3:3] = ["create /p", "create /p/c SECRET-c", "setAcl -R /p auth::cdrwa", "deleteall /p"]
    edit = json.dumps({"op": "setData", "path": "/a", "data": b64encode(b"SECRET-edited").decode()})
    commands = [*(f"tell c1 zk-typed {quote(it)}" for it in lines), f"tell c1 ask {quote(edit)}"]
    commands[-2:] = reversed(commands[-2:])
    with serving(**settings) as served:
        world = World(served, served.make(config=CONFIG))

        def type_unsealed() -> int:
            line = world.room.tree.current.timeline
            for text in commands:
                line.advance(line.time + 400_000)
                world.room.command(text, None)
            return int(line.head)

        head = served.inside(type_unsealed)
        assert b"SECRET-edited" in journal(world)
    for _ in range(2):
        with serving(**settings) as world.served:
            url = f"/api/rooms/{world.id}/branches/b1"
            assert b"SECRET" not in readable(world.served.http.get(f"{url}/trace.json").content)
            assert world.room.tree.current.timeline.head == head
            driver = {"Authorization": f"Bearer {world.made['token']}"}
            assert "SECRET-edited" in world.served.http.get(f"{url}/znodes/export", headers=driver).text
