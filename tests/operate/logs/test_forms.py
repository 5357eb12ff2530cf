"""The same logs in any form give the same facts, and a broken file gets a sentence."""

import gzip
import io
import lzma
import random
import zipfile
from collections import Counter

import pytest

from app.operate.logs import unpacking
from app.operate.logs.replay.desk import tell
from app.operate.logs.wording import write_story
from app.sim.errors import Refused
from tests.operate.logs.judging import CLUSTERS, FAULTS, find_facts, read_cluster, read_fault, tell_files
from tests.operate.logs.wrappings import WRAPPINGS, find_lossless, plain_files
from tests.sweeping import sampled

RECORDED = {path.name: path for path in sorted([*CLUSTERS.iterdir(), *FAULTS.iterdir()])}
ETCD = read_cluster(CLUSTERS / "etcd34zap-pause")


@pytest.mark.ci
@pytest.mark.parametrize("name", sampled(RECORDED, 5))
def test_any_form_gives_the_same_facts(name):
    """A sample of the forms for each cluster: `python -m benchmarks.logs` takes all."""
    path = RECORDED[name]
    texts = read_cluster(path) if path.is_dir() else read_fault(path)
    expected = find_facts(tell_files(plain_files(texts)))
    for form in random.Random(name).sample(find_lossless(texts), 3):
        assert find_facts(tell_files(WRAPPINGS[form](texts))) == expected, form


def _say(files):
    return "\n".join(write_story(tell_files(files)))


@pytest.mark.parametrize("form", ["gzip, several members", "tar"])
def test_the_beginning_of_a_cut_file_is_read_and_the_cut_is_reported(form):
    files = {name: data[: len(data) * 4 // 5] for name, data in WRAPPINGS[form](ETCD).items()}
    said = _say(files)
    assert "because the data is truncated" in said
    assert "voted for etcd2 in term 2" in said


def test_a_damaged_file_is_left_out_and_named():
    files = {f"{name}.gz": bytearray(gzip.compress(data)) for name, data in plain_files(ETCD).items()}
    files["etcd1.log.gz"][-6] ^= 1  # its checksum
    said = _say({name: bytes(data) for name, data in files.items()})
    assert "Skipped etcd1.log.gz because the data is damaged" in said
    assert "logs from etcd2, etcd3." in said


@pytest.mark.ci
def test_no_damage_to_an_archive_ends_in_a_traceback():
    chance, outcomes = random.Random(1), Counter()
    packed = [*WRAPPINGS["zip"](ETCD).values(), *WRAPPINGS["tar"](ETCD).values()]
    packed += [lzma.compress(ETCD["etcd1"].encode()), gzip.decompress(packed[1])]
    for _ in range(120):
        data = bytearray(chance.choice(packed))
        at = chance.choice([chance.randrange(len(data)), -chance.randrange(2, 300), chance.randrange(600)])
        data[at : chance.choice([None, at + 1])] = chance.randbytes(1)
        try:
            outcomes[tell_files({"logs": bytes(data)}).product] += 1
        except Refused as refused:
            outcomes[refused.code] += 1
    assert outcomes["etcd"]
    assert outcomes["logs-damaged"]


@pytest.mark.parametrize("excerpts", sampled([30, 150], 1))
def test_any_excerpt_with_cut_lines_gives_a_story_or_a_refusal(excerpts):
    chance, outcomes = random.Random(2), Counter()
    clusters = [
        ETCD,
        *(read_cluster(CLUSTERS / name) for name in ("etcd34-crash", "consul17-crash", "zk38-crash")),
    ]
    for _ in range(excerpts):
        lines = chance.choice([*chance.choice(clusters).values()]).splitlines()
        start = chance.randrange(len(lines))
        excerpt = "\n".join(line[: chance.choice([None, None, 130])] for line in lines[start : start + 30])
        try:
            outcomes["told"] += bool(tell(tell_files({"a": excerpt.encode()}))["sentences"])
        except Refused:
            outcomes["refused"] += 1
    assert outcomes["told"] > outcomes["refused"]


def _nest(data, depth):
    return _nest(gzip.compress(data), depth - 1) if depth else data


def _many_files():
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        for number in range(2001):
            archive.writestr(f"{number}.log", "")
    return out.getvalue()


@pytest.mark.ci
@pytest.mark.parametrize(
    ("make", "code"),
    [
        (lambda: b"\x28\xb5\x2f\xfd" + bytes(99), "logs-packing"),
        (lambda: _nest(b"text", 6), "logs-nested"),
        (lambda: gzip.compress(bytes(3_000_000)), "logs-too-dense"),
        (_many_files, "logs-too-many-files"),
        (lambda: b"", "logs-empty"),
        (lambda: b"[INFO]  storage.raft: entering leader state\n", "logs-no-times"),
        (lambda: b"3.4.25 um 10:00:01 storage.raft: entering leader state\n", "logs-wrapping"),
    ],
)
def test_a_refusal_names_its_reason(make, code, monkeypatch):
    monkeypatch.setattr(unpacking, "RATIO_FROM_BYTES", 1_000_000)
    with pytest.raises(Refused) as refused:
        tell_files({"file": make()})
    assert refused.value.code == code
    assert "{" not in refused.value.message("en") + refused.value.message("zh")
