"""Texts as editors save them, and what is read of each: the same at every door."""

from __future__ import annotations

CHINESE = 'title = "选主"\n# 宕机的节点不投票，“旧”领导者退位\n'
FRENCH = 'title = "clé"\n# Le nœud élu a crée l’entrée n° 2\n'
GERMAN = 'title = "WÄHLER müssen größer wählen"\n'
TRADITIONAL = 'title = "選舉"\n# 領導者當機之後，其他節點重新投票\n'
KOREAN = 'title = "리더 선출"\n# 리더가 죽으면 다른 노드가 선거를 시작한다\n'
JAPANESE = 'title = "リーダー選出"\n# ノードが停止すると、投票をやり直す\n'
RUSSIAN = 'title = "Выборы лидера"\n# Узел голосует один раз\n'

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
}
"""Files that are read, by what they are."""

WHOLE = {
    "gbk": CHINESE,
    "gbk, a rare character": 'title = "宕机"\n',
    "gbk, punctuation alone": 'title = "Raft"  # “Raft”……\n',
}
"""Their texts, where it is not both."""

REFUSED = {
    "windows-1252": (FRENCH.encode("cp1252"), "file-encoding", "Windows-1252"),
    "windows-1252, German": (GERMAN.encode("cp1252"), "file-encoding", "Windows-1252"),
    "windows-1251": (RUSSIAN.encode("cp1251"), "file-encoding", "Windows-1252"),
    "big5": (TRADITIONAL.encode("big5"), "file-encoding", "Big5"),
    "euc-kr": (KOREAN.encode("cp949"), "file-encoding", "EUC-KR"),
    "euc-jp": (JAPANESE.encode("euc-jp"), "file-encoding", "EUC-JP"),
    "shift_jis": (JAPANESE.encode("cp932"), "file-encoding", "Shift_JIS"),
    "utf-8 with one line of gbk": (CHINESE.encode() + '# "选主"\n'.encode("gbk"), "file-damaged", 3),
    "a picture": (b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR", "file-binary", None),
}
"""Files that are not, with the refusal and what it names."""


def text_of(name: str) -> str:
    """What is read of the file READ[name]."""
    return WHOLE.get(name, CHINESE + FRENCH)
