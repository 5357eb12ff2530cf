"""One leader a term, and one vote a term: what logs can show to be broken, and when they show nothing."""

from __future__ import annotations

from pathlib import Path

from app.operate.logs.story import Story
from app.operate.logs.wording import write_sentence
from tests.operate.logs.judging import CLUSTERS, read_cluster, tell_files
from tests.operate.logs.wrappings import plain_files
from tests.sweeping import for_each

LEADS = "2026-01-01 10:00:0{second}.000000 I | raft: aaaaaaa{server} became leader at term {term}\n"
VOTES = (
    "2026-01-01 10:00:0{second}.000000 I | raft: aaaaaaa1 [logterm: 1, index: 9, vote: 0] cast MsgVote for "
    "aaaaaaa{server} [logterm: 1, index: 9] at term {term}\n"
)


def _tell(*servers: str) -> Story:
    return tell_files({f"{number}.log": text.encode() for number, text in enumerate(servers, 1)})


def _say(story: Story) -> str:
    return " ".join(write_sentence(said, story) for said in story.sentences)


def test_two_leaders_of_one_term() -> None:
    story = _tell(
        LEADS.format(second=1, server=1, term=4),
        LEADS.format(second=3, server=2, term=4),
    )
    assert "were both leaders in term 4" in _say(story)
    (said,) = [it for it in story.sentences if it.key == "logs.law.leaders"]
    assert [story.lines[place].file for place in said.lines] == ["1.log", "2.log"]


def test_two_votes_in_one_term() -> None:
    votes = VOTES.format(second=1, server=2, term=4) + VOTES.format(second=2, server=3, term=4)
    assert "voted for both aaaaaaa2 and aaaaaaa3 in term 4" in _say(_tell(votes))


def test_a_vote_that_is_given_again_is_one_vote() -> None:
    votes = VOTES.format(second=1, server=2, term=4) + VOTES.format(second=2, server=2, term=4)
    assert "votes once" not in _say(_tell(votes))


def test_terms_that_begin_anew_are_another_clusters() -> None:
    """As after a restore from a backup."""
    story = _tell(
        LEADS.format(second=1, server=1, term=4) + LEADS.format(second=2, server=1, term=2),
        LEADS.format(second=3, server=2, term=4),
    )
    assert "both leader" not in _say(story)
    assert not story.laws


@for_each("folder", sorted(path for path in CLUSTERS.iterdir() if path.is_dir()), sample=6)
def test_in_real_clusters_the_rules_held(folder: Path) -> None:
    story = tell_files(plain_files(read_cluster(folder)))
    assert story.laws["leaders"]
    assert not [said for said in story.sentences if said.key.startswith("logs.law.")]
