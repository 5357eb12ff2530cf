"""Which permission and version each request needs, whose ACL guards an event, and where a quota ends."""

from protocols.zookeeper import operations as o
from protocols.zookeeper.acl import allows, is_protected
from protocols.zookeeper.apply import Event
from protocols.zookeeper.errors import Code, ZooKeeperError
from protocols.zookeeper.prepare import MOST_TTL, TreeOptions
from protocols.zookeeper.quota import limits_path, stats_path
from protocols.zookeeper.watches import Watches, set_watches
from tests.sweeping import for_each
from tests.zookeeper.ensemble import Server


def anyone(perms):
    return (o.Acl(perms, "world", "anyone"),)


def code_of(server, operation):
    try:
        return server.code(operation) if operation.is_write else server.read(operation) and Code.OK
    except ZooKeeperError as error:
        return error.code


@for_each(
    "operation, enough",
    [
        (o.Create("/p/new", b"", o.OPEN), [o.CREATE]),
        (o.Delete("/p/c"), [o.DELETE]),
        (o.SetData("/p", b""), [o.WRITE]),
        (o.SetAcl("/p", o.OPEN), [o.ADMIN]),
        (o.Check("/p", 0), [o.READ]),
        (o.GetData("/p"), [o.READ]),
        (o.GetChildren2("/p"), [o.READ]),
        (o.GetAllChildrenNumber("/p"), [o.READ]),
        (o.GetAcl("/p"), [o.READ, o.ADMIN]),
    ],
)
def test_a_request_needs_its_own_permission(operation, enough):
    for perms in (o.READ, o.WRITE, o.CREATE, o.DELETE, o.ADMIN):
        server = Server()
        server.create("/p")
        server.create("/p/c")
        server.set_acl("/p", anyone(perms))
        assert code_of(server, operation) is (Code.OK if perms in enough else Code.NO_AUTH)


def test_an_entry_grants_only_its_permissions_to_only_its_identity():
    acl = (o.Acl(o.READ, "digest", "a:1"), o.Acl(o.WRITE, "digest", "b:2"))
    people = [("digest", "a:1"), ("digest", "a:2"), ("digest", "b:2"), ("ip", "a:1")]
    assert [allows(acl, o.READ, (("digest", "c:3"), it)) for it in people] == [True, False, False, False]
    assert [is_protected(it) for it in (acl, anyone(o.WRITE), anyone(o.READ))] == [True, True, False]


@for_each("request_for", [o.Delete, o.Check, lambda path, version: o.SetData(path, b"", version)])
def test_only_the_datas_version_is_compared(request_for):
    server = Server()
    server.create("/p")
    server.set("/p", b"")
    codes = [server.code(request_for("/p", version)) for version in (-2, 0, 2, 1)]
    assert codes == [Code.BAD_VERSION] * 3 + [Code.OK]


def test_an_event_is_guarded_by_the_acl_of_the_znode_that_it_names():
    server, own = Server(), anyone(o.WRITE)
    server.create("/p", acl=own)
    assert server.changes == ((Event.CREATED, "/p", own), (Event.CHILDREN, "/", o.OPEN))
    server.set("/p", b"")
    assert server.changes == ((Event.DATA, "/p", own),)
    server.delete("/p")
    assert server.changes == ((Event.DELETED, "/p", own), (Event.CHILDREN, "/", o.OPEN))


def test_a_moved_watch_has_missed_only_what_came_later_and_is_of_its_kind():
    server = Server()
    for path in ("/p", "/q", "/p/c"):
        server.create(path)
    server.set("/q", b"")
    asked = [o.SetWatches(seen, data=("/p", "/q"), child=("/p", "/q")) for seen in (2, 3, 4)]
    data, children = (Event.DATA, "/q"), (Event.CHILDREN, "/p")
    assert [set_watches(Watches(), server.tree, 1, it)[1] for it in asked] == [(data, children), (data,), ()]


def test_what_kind_of_znode_a_create_makes():
    server = Server()
    server.write(o.CreateContainer("/c", b"", o.OPEN, o.EPHEMERAL))
    server.create("/e", flags=o.EPHEMERAL_SEQUENTIAL)
    server.write(o.CreateTtl("/long", b"", o.OPEN, o.TTL, MOST_TTL))
    server.write(o.CreateTtl("/short", b"", o.OPEN, o.TTL, 1))
    assert server.tree.ephemerals_of(server.session) == ("/e0000000001",)
    assert server.tree.expired_nodes(10**9) == ("/short",)
    assert [server.code(o.DeleteContainer(it)) for it in ("/short", "/e0000000001")] == [0, Code.BAD_VERSION]


@for_each(
    "limits, operation, fits",
    [
        (b"countHardLimit=2", o.Create("/p/c", b"", o.OPEN), True),
        (b"countHardLimit=1", o.Create("/p/c", b"", o.OPEN), False),
        (b"countHardLimit=1", o.SetData("/p", b"12345"), True),
        (b"countHardLimit=0", o.Create("/p/c", b"", o.OPEN), False),
        (b"byteHardLimit=4", o.Create("/p/c", b"4", o.OPEN), True),
        (b"byteHardLimit=4", o.Create("/p/c", b"45", o.OPEN), False),
        (b"byteHardLimit=4", o.SetData("/p", b"1234"), True),
        (b"byteHardLimit=4", o.SetData("/p", b"12345"), False),
        (b"count=1,bytes=1", o.Create("/p/c", b"45", o.OPEN), True),
        (b"count=9,countHardLimit=1", o.Create("/p/c", b"", o.OPEN), False),
    ],
)
def test_a_hard_limit_may_be_reached_but_not_passed(limits, operation, fits):
    server = Server(TreeOptions(enforce_quota=True))
    server.create("/p", b"123")
    server.create("/zookeeper/quota/p")
    server.create(limits_path("/p"), limits)
    server.create(stats_path("/p"))
    assert server.code(operation) is (Code.OK if fits else Code.QUOTA_EXCEEDED)


def test_data_and_acl_each_count_and_check_a_version_of_their_own():
    server = Server()
    server.create("/p")
    assert [server.set("/p", b"", version) for version in (0, 1)] == [Code.OK] * 2
    assert server.set_acl("/p", o.OPEN, 2) is not Code.OK
    assert server.set_acl("/p", o.OPEN, 0) is Code.OK
    assert server.set("/p", b"", 1) is not Code.OK
    assert (server.stat("/p").version, server.stat("/p").aversion) == (2, 1)
