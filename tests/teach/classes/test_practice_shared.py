"""A practice round on several servers with one PostgreSQL."""

from tests.teach.classes.held import Browser, Class
from tests.test_shared import patiently, servers


def test_a_round_goes_on_through_another_server_and_after_its_own_has_stopped(postgresql):
    database = postgresql.new_database()
    with servers(database, 1) as [there]:
        ada = Browser(there)
        with servers(database, 1) as [here]:
            held = Class(here)
            ada.post("join", name="Ada", code=held.code)
            held.lead.post(f"classes/{held.id}/practice", 204, skill="raft-electable", own=True)
            with ada.talk(held.id, "student") as phone:
                sheet = phone.hear("sheet")
                response = {it["name"]: [it["options"][0]["id"]] for it in sheet["question"]["fields"]}
                assert phone.does("respond", question="q1", response=response)["type"] == "ok"
        late = Browser(there)
        patiently(lambda: late.post("join", name="Bo", code=held.code))
        with ada.talk(held.id, "student") as phone, late.talk(held.id, "student") as other:
            assert phone.hear("sheet") == sheet | {"response": response}
            assert other.hear("sheet")["question"] != sheet["question"]
