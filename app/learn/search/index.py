"""All that the search covers, in the three parts that a browser fetches one after the other."""

from collections.abc import Sequence

from app.learn.glossary.entries import glossary
from app.learn.lessons.shelf import Shelf
from app.learn.search import course, practice, reference, runs
from app.learn.search.document import Document
from app.learn.search.pages import page_documents
from app.learn.search.phrasings import phrasings
from app.rendering.navigation import Page


def term_documents(shelf: Shelf) -> list[Document]:
    return _with_phrasings([course.term_document(term) for term in glossary(shelf)])


def question_documents(shelf: Shelf) -> list[Document]:
    terms = glossary(shelf)
    questions = [course.question_document(it, term) for term in terms for it in term["questions"]]
    claims = [course.claim_document(it, term) for term in terms for it in term["claims"]]
    return _with_phrasings(questions) + claims


def other_documents(shelf: Shelf, pages: Sequence[Page]) -> list[Document]:
    return _with_phrasings(
        [
            *course.summary_documents(),
            *course.chapter_documents(),
            *course.lessons(shelf),
            *practice.skills(),
            *practice.rule_levels(shelf),
            *runs.runs(),
            *reference.commands(),
            *reference.manual(),
            *(it for page in pages for it in page_documents(page)),
        ]
    )


def _with_phrasings(documents: list[Document]) -> list[Document]:
    for document in documents:
        document.phrasings = phrasings().get(document.href, [])
    return documents
