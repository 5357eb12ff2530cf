"""The topics' pages say what their runs show, and can be read without scripts."""

import html
from collections.abc import Iterator

import pytest

from app.learn.lessons.lesson import HOME as LESSONS
from app.learn.practice.registry import KINDS
from app.learn.topics.source import Rule, Statement, addresses_by_protocol, comparisons, summaries, topics
from app.sim.config import ClusterConfig
from app.sim.config_parts import Expectation, Step
from app.sim.events import Sent, ended_by
from app.sim.expectations import run_scenario
from app.sim.previews import MOST_PLAYED
from app.sim.scenario import shipped_scenario
from app.texts import LANGS, Lang
from tests.serving import Served, serving

SHOWN = {f"{id}/{it.run}": it for id, topic in topics().items() for it in topic.statements if it.proof}
RULES = {f"{id}/{name}": it for id, topic in topics().items() for name, it in topic.rule.items()}
OPTIONS_WITH_RULE = {
    "32-coordinator-dies-half-way": {"3pc": {"termination": "elected"}},
    "11-nwr-stale-read": {"quorum": {"w": 2, "r": 2}},
    "33-nwr-lost-update": {"quorum": {"w": 1, "r": 3}},
    "76-nwr-never-converges": {"quorum": {"w": 1, "r": 1, "antiEntropy": "100ms"}},
    "88-acknowledged-by-the-leader-alone": {},
    "13-nwr-minority-refuses": {"quorum": {"w": 1, "r": 1}},
}
"""For runs in which an option, and no mutant, takes the rule away."""


@pytest.fixture(scope="module")
def served() -> Iterator[Served]:
    with serving(live=False) as running:
        yield running


def shows(config: ClusterConfig, statement: Statement, condition: str) -> bool:
    expecting = config.model_copy(update={"expect": [Expectation(that=condition)]})
    run = run_scenario(expecting, statement.until_ms * 1000 or None)
    assert len(run.events) <= MOST_PLAYED, "a page would not play it to its end"
    return bool(run.verdicts[0].met)


def with_queue_for_lock(step):
    """That rule is in the clients' program."""
    return Step(**step.model_dump() | {"do": [it.replace("run lock-herd", "run lock") for it in step.do]})


@pytest.mark.parametrize("statement", SHOWN.values(), ids=SHOWN)
def test_a_run_shows_what_its_text_says(statement: Statement) -> None:
    assert shows(shipped_scenario(statement.run).config, statement, statement.proof)


def test_every_run_is_checked() -> None:
    unproven = [it for topic in topics().values() for it in topic.statements if it.run and not it.proof]
    assert all(isinstance(it, Rule) for it in unproven)


@pytest.mark.parametrize("rule", RULES.values(), ids=RULES)
def test_without_the_rule_a_client_is_harmed(rule: Rule) -> None:
    config = shipped_scenario(rule.run).config
    assert rule.victim in config.clients
    assert "broken(" not in rule.harm, "a client cannot see a law"
    assert shows(config, rule, rule.harm)


@pytest.mark.parametrize("rule", RULES.values(), ids=RULES)
def test_with_the_rule_the_same_script_does_no_such_harm(rule: Rule) -> None:
    config = shipped_scenario(rule.run).config
    options = OPTIONS_WITH_RULE.get(rule.run, config.options)
    script = [with_queue_for_lock(step) for step in config.script]
    config = config.model_copy(update={"mutants": {}, "options": options, "script": script, "expect": []})
    assert not any(shows(config, rule, it) for it in (rule.harm, rule.proof) if it)
    run = run_scenario(config)
    assert not run.refused
    assert not any(it.do for it in config.script[len(config.script) - run.unfinished :]), "the attack stops"


@pytest.mark.parametrize("id", topics())
def test_a_prediction_is_asked_before_the_harm_and_has_the_runs_answer(id: str) -> None:
    asked = topics()[id].prediction
    rule = topics()[id].rule[asked.rule]
    config = shipped_scenario(rule.run).config
    assert not shows(config, rule.model_copy(update={"until_ms": asked.at_ms}), rule.harm)
    assert shows(config, rule, asked.proof)
    assert asked.answer in range(len(asked.choices))


@pytest.mark.parametrize("id", topics())
def test_a_picture_has_messages_of_its_run_in_their_order(id: str) -> None:
    picture = topics()[id].picture
    events = run_scenario(shipped_scenario(picture.run).config).events
    delivered = {ended_by(it) for it in events if it.kind == "deliver"}
    sent = {
        it.seq: (it.node, Sent(*it.body).dst, Sent(*it.body).type, it.seq not in delivered)
        for it in events
        if it.kind == "send"
    }
    begun = 0
    for step in picture.steps:
        wanted = [(*arrow, step.message, step.lost) for arrow in step.arrows]
        begun = min(next((seq for seq in sent if seq > begun and sent[seq] == it), 0) for it in wanted)
        assert begun, step.text["en"]


def test_a_topic_names_lessons_and_skills_that_exist() -> None:
    for topic in topics().values():
        assert [name for name in topic.lessons if not (LESSONS / name).is_dir()] == []
        assert set(topic.skills) <= set(KINDS)


def test_a_comparison_fills_each_column_and_shows_its_crash() -> None:
    for it in comparisons().values():
        assert {len(row.cells) for row in it.row.values()} == {len(it.columns)}
        for column in it.columns:
            config = shipped_scenario(column.run).config
            assert set(config.services) <= set(topics()[column.topic].protocols)
            assert any(event.kind == "crash" for event in run_scenario(config).events)


@pytest.mark.parametrize("lang", LANGS)
def test_each_page_has_its_title_and_texts_without_scripts(served: Served, lang: Lang) -> None:
    pages = {it.id: html.unescape(served.http.get(f"{it.address}?lang={lang}").text) for it in summaries()}
    for it in summaries():
        assert f"<title>{it.title[lang]} · " in pages[it.id]
    for id, topic in topics().items():
        assert all(f">{it.text[lang]}<" in pages[id] for it in topic.statements)
        assert all(f'href="/open?scenario={it.run}"' in pages[id] for it in topic.rule.values())


@pytest.mark.parametrize("address", ["/topics", "/lessons"])
def test_a_list_leads_to_every_page(served: Served, address: str) -> None:
    page = served.http.get(address).text
    assert [it.id for it in summaries() if f'href="{it.address}"' not in page] == []


def test_the_address_of_a_replaced_card_leads_to_the_page(served: Served) -> None:
    page = served.http.get("/compare").text
    for protocol, address in addresses_by_protocol().items():
        card = page.partition(f'<article id="{protocol}"')[2].partition("</article>")[0]
        assert f'href="{address}"' in card


def test_an_unknown_topic_is_not_found(served: Served) -> None:
    assert served.http.get("/topics/gossip").status_code == 404
