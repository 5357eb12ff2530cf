"""A prediction is an ordinary poll whose key, reason and run stay hidden until the reveal."""

import json

from tests.serving import serving
from tests.teach.classes.held import Browser, Class
from tests.teach.classes.test_experiments import OWN, TOLD
from tests.teach.classes.test_plan import a_plan

ASK = {"kind": "choices", "text": "Will it?", "choices": ["Yes", "No"], "truth": "0"}
REASON = {"en": "Because three of five run.", "zh": "因为五台里有三台在运行。"}


def test_nothing_gives_the_answer_away_before_the_reveal():
    with serving() as served:
        held = Class(served)
        ada = held.student()
        with (
            held.lead.talk(held.id, "lead") as desk,
            ada.talk(held.id, "student") as phone,
            ada.watch(held.room["id"]) as stage,
        ):
            assert stage.ask("fork")["type"] == "ok"
            phone.does("follow", on=False)
            assert desk.does("ask", **ASK, reason=REASON)["type"] == "ok"
            while not (question := phone.hear("class")["question"]):
                continue
            assert question["predicts"]
            assert "truth" not in question
            assert "Because" not in json.dumps(question)
            assert served.classes.get(held.id).state.people["p1"].follows
            assert stage.ask("command", text="crash n1")["code"] == "class-predicting"
            assert stage.ask("return")["type"] == "ok"
            assert stage.ask("fork")["code"] == "class-predicting"

            desk.does("reveal")
            while (question := phone.hear("class")["question"])["phase"] != "revealed":
                continue
            assert (question["truth"], question["explanation"]) == ("0", REASON)
            assert stage.ask("fork")["type"] == "ok"


def test_only_the_desks_own_wording_counts_as_generated(served):
    lead = Browser(served)
    id = lead.post("classes", plan=a_plan(TOLD | OWN | {"minutes": 5}))["id"]
    lead.jump(id, "0/pose")
    with lead.talk(id, "lead") as desk:
        planned = desk.hear("lead")["lecture"]["question"]
        generated = ASK | {"words": {"en": {"text": ASK["text"], "choices": ASK["choices"]}}}
        for asked in (planned, ASK, generated):
            assert desk.does("ask", **asked | {"predicts": True})["type"] == "ok"
    with lead.talk(id, "lead") as desk:
        assert [it["isGenerated"] for it in desk.hear("lead")["questions"]] == [False, False, True]
