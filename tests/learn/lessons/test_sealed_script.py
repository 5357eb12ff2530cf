"""A learner may protect a znode that the lesson has written. The room then seals the lesson's commands."""

from app.sim.commands import quote
from tests.serving import serving, wait_until


def test_a_challenge_is_judged_after_the_script_was_sealed() -> None:
    with serving(live=False) as served:
        made = served.http.post("/api/lessons/zk-drill/rooms", json={"step": "locked"}).json()
        with served.enter(made["id"], token=made["token"]) as learner:
            learner.ask("transport", speed="max")
            learner.ask("transport", action="play")
            lines = [
                "addauth digest anna:secret",
                "delete /notice",
                "create /notice x",
                "setAcl /notice auth::cdrwa",
            ]
            lines += ["delete /notice", "create /notice closed world:anyone:r,auth::cdrwa"]
            for client, line in [*(("c1", it) for it in lines), ("c2", "set /notice mine")]:
                learner.ask("command", text=f"tell {client} zk-typed {quote(line)}", answer=True)
            journal = served.http.get(f"/api/rooms/{made['id']}/branches/b1/journal").text
            assert ("create /notice open" in journal, "anna:secret" in journal) == (False, False)
            url = f"/api/lessons/zk-drill/steps/locked/verdict?room={made['id']}&branch=b1"
            wait_until(lambda: served.http.get(url).json()["reached"])
