"""Texts as editors save them, and what is read of each: the same at every door."""

from __future__ import annotations

CHINESE = 'title = "选主"\n# 宕机的节点不投票，“旧”领导者退位\n'
FRENCH = 'title = "clé"\n# Le nœud élu a crée l’entrée n° 2\n'
GERMAN = 'title = "WÄHLER müssen größer wählen"\n'
DECLARED = "# coding: gbk\n" + CHINESE
LONG = "# MZ Smith, ID3\n" * 20_000 + CHINESE

READ = {
    "utf-8": (CHINESE + FRENCH).encode(),
    "utf-8 with a mark": (CHINESE + FRENCH).encode("utf-8-sig"),
    "utf-16 with a mark": (CHINESE + FRENCH).encode("utf-16"),
    "utf-16, big end first": b"\xfe\xff" + (CHINESE + FRENCH).encode("utf-16-be"),
    "utf-16 without a mark": (CHINESE + FRENCH).encode("utf-16-le"),
    "utf-16 without a mark, big end first": (CHINESE + FRENCH).encode("utf-16-be"),
    "gbk": CHINESE.encode("gbk"),
    "gb18030, mixed": (CHINESE + FRENCH).encode("gb18030"),
    "gbk, a rare character": 'title = "宕机"\n'.encode("gbk"),
    "gbk, punctuation alone": 'title = "Raft"  # “Raft”……\n'.encode("gbk"),
    "windows-1252": FRENCH.encode("cp1252"),
    "windows-1252, German": GERMAN.encode("cp1252"),
    "utf-8 that names another encoding": DECLARED.encode(),
    "utf-8 after a long stretch of ASCII": LONG.encode(),
    "empty": b"",
}
"""Files that are read, by what they are."""

WHOLE = {
    "gbk": CHINESE,
    "gbk, a rare character": 'title = "宕机"\n',
    "gbk, punctuation alone": 'title = "Raft"  # “Raft”……\n',
    "windows-1252": FRENCH,
    "windows-1252, German": GERMAN,
    "utf-8 that names another encoding": DECLARED,
    "utf-8 after a long stretch of ASCII": LONG,
    "empty": "",
}
"""Their texts, where it is not both."""

REFUSED = {
    "utf-8 that is cut within a character": (CHINESE.encode()[:-2], "file-encoding"),
    "gbk after a long stretch of ASCII": (LONG.encode("gbk"), "file-encoding"),
    "a picture": (b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR", "file-binary"),
}
"""Files that are not, with the refusal."""


def text_of(name: str) -> str:
    """What is read of the file READ[name]."""
    return WHOLE.get(name, CHINESE + FRENCH)
