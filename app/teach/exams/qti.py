"""An exam as a QTI 1.2 package for Canvas: a quiz that picks one variant from the group of each question."""

from __future__ import annotations

from typing import Any
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from app.teach.exams.banks import groups_of, identity_of, name_of_bank
from app.teach.exams.blanks import spellings
from app.teach.exams.choices import choices_of
from app.teach.exams.diagrams import images_of
from app.teach.exams.items import Exam, Item, Options
from app.teach.exams.markup import macros

QTI = "http://www.imsglobal.org/xsd/ims_qtiasiv1p2"
PACKAGE = "http://www.imsglobal.org/xsd/imscp_v1p1"
RESPONSE = "response1"
IMAGES = "images"


def qti_files(exam: Exam, options: Options) -> dict[str, bytes]:
    # Canvas replaces what has the same identifier, so that of another exam must differ.
    ident = f"q{identity_of(exam, options)}"
    path = f"{ident}/{ident}.xml"
    drawn = (images_of(item.question, options.lang) for items in exam for item in items)
    images = {f"{IMAGES}/{name}": content for files in drawn for name, content in files.items()}
    manifest = _manifest(ident, path, [*images])
    return {"imsmanifest.xml": _xml(manifest), path: _xml(_quiz(ident, exam, options)), **images}


def _manifest(ident: str, path: str, images: list[str]) -> Element:
    manifest = Element("manifest", identifier=f"{ident}-manifest", xmlns=PACKAGE)
    SubElement(manifest, "organizations")
    resources = SubElement(manifest, "resources")
    files = [
        (ident, "imsqti_xmlv1p2", path),
        *((f"{ident}-{n}", "webcontent", it) for n, it in enumerate(images)),
    ]
    for name, kind, file in files:
        SubElement(
            SubElement(resources, "resource", identifier=name, type=kind, href=file), "file", href=file
        )
    return manifest


def _quiz(ident: str, exam: Exam, options: Options) -> Element:
    root, html = Element("questestinterop", xmlns=QTI), macros(options, IMAGES)
    assessment = SubElement(root, "assessment", ident=ident, title=name_of_bank(exam, options))
    sections = SubElement(assessment, "section", ident="root_section")
    for number, (name, items) in enumerate(groups_of(exam, options), 1):
        group = SubElement(sections, "section", ident=f"{ident}_{number}", title=name)
        selection = _add_path(group, "selection_ordering/selection")
        SubElement(selection, "selection_number").text = "1"
        _add_path(selection, "selection_extension/points_per_item").text = f"{items['A'].points:g}"
        for variant, item in items.items():
            names = {"ident": f"{ident}_{number}_{variant}", "title": f"{name} ({variant})"}
            fields = item.question.fields
            fill = (
                (_fill_blanks if all(it.numbers for it in fields) else _fill_choice)
                if fields
                else _fill_essay
            )
            fill(SubElement(group, "item", names), item, html)
    return root


def _add_metadata(element: Element, item: Item, question_type: str) -> None:
    metadata = _add_path(element, "itemmetadata/qtimetadata")
    for name, entry in {"question_type": question_type, "points_possible": f"{item.points:g}"}.items():
        field = SubElement(metadata, "qtimetadatafield")
        SubElement(field, "fieldlabel").text = name
        SubElement(field, "fieldentry").text = entry


def _fill_essay(element: Element, item: Item, html: Any) -> None:
    _add_metadata(element, item, "essay_question")
    presentation = SubElement(element, "presentation")
    _add_html(presentation, html.stem(item))
    response = SubElement(presentation, "response_str", ident=RESPONSE, rcardinality="Single")
    _add_path(response, "render_fib/response_label", ident="answer1", rshuffle="No")
    element.append(_processing(None, []))
    _add_feedback(element, "general", html.solution(item))


def _fill_blanks(element: Element, item: Item, html: Any) -> None:
    """Canvas has no question with both blanks and options, so that one is a choice among whole answers."""
    _add_metadata(element, item, "fill_in_multiple_blanks_question")
    blanks = {f"blank{number}": it for number, it in enumerate(item.question.fields, 1)}
    presentation, processing = SubElement(element, "presentation"), _showing([])
    _add_html(presentation, html.with_blanks(item, [f"[{name}]" for name in blanks]))
    for number, (name, field) in enumerate(blanks.items(), 1):
        response = SubElement(presentation, "response_lid", ident=f"response_{name}")
        _add_path(response, "material/mattext").text = name
        labels = SubElement(response, "render_choice")
        for ident, text in enumerate(spellings(field, item.key.response), 100 * number):
            label = SubElement(labels, "response_label", ident=str(ident))
            _add_path(label, "material/mattext", texttype="text/plain").text = text
        condition = SubElement(processing, "respcondition")
        _add_path(condition, "conditionvar/varequal", respident=f"response_{name}").text = str(100 * number)
        SubElement(condition, "setvar", varname="SCORE", action="Add").text = f"{100 / len(blanks):.2f}"
    element.append(processing)
    _add_feedback(element, "general", html.solution(item))


def _fill_choice(element: Element, item: Item, html: Any) -> None:
    _add_metadata(element, item, "multiple_choice_question")
    choices = {str(number): choice for number, choice in enumerate(choices_of(item), 1)}
    presentation = SubElement(element, "presentation")
    _add_html(presentation, html.stem(item))
    response = SubElement(presentation, "response_lid", ident=RESPONSE, rcardinality="Single")
    labels = SubElement(response, "render_choice")
    for ident, choice in choices.items():
        label = SubElement(labels, "response_label", ident=ident)
        _add_html(label, html.response(item.question, choice.response))

    diagnoses = {ident: html.diagnoses(it.mistakes) for ident, it in choices.items() if it.mistakes}
    (right,) = (ident for ident, choice in choices.items() if choice.is_right)
    element.append(_processing(right, list(diagnoses)))
    for name, text in ({"general": html.solution(item)} | diagnoses).items():
        _add_feedback(element, name, text)


def _add_feedback(element: Element, name: str, text: str) -> None:
    _add_html(SubElement(SubElement(element, "itemfeedback", ident=f"{name}_fb"), "flow_mat"), text)


def _showing(diagnosed: list[str]) -> Element:
    """Return the rules that show an answer's diagnosis, and then the solution."""
    processing = Element("resprocessing")
    _add_path(processing, "outcomes/decvar", varname="SCORE", vartype="Decimal", minvalue="0", maxvalue="100")
    for choice in (*diagnosed, None):
        condition = _add_condition(processing, choice, is_last=False)
        SubElement(
            condition, "displayfeedback", feedbacktype="Response", linkrefid=f"{choice or 'general'}_fb"
        )
    return processing


def _processing(right: str | None, diagnosed: list[str]) -> Element:
    """Return the same, and the rule that gives the score."""
    processing = _showing(diagnosed)
    scoring = _add_condition(processing, right, is_last=True)
    if right is not None:
        SubElement(scoring, "setvar", action="Set", varname="SCORE").text = "100"
    return processing


def _add_condition(processing: Element, choice: str | None, is_last: bool) -> Element:
    """Add a rule that applies to a choice, or to any answer."""
    condition = SubElement(processing, "respcondition", {"continue": "No" if is_last else "Yes"})
    if choice is None:
        _add_path(condition, "conditionvar/other")
    else:
        _add_path(condition, "conditionvar/varequal", respident=RESPONSE).text = choice
    return condition


def _add_html(parent: Element, text: str) -> None:
    _add_path(parent, "material/mattext", texttype="text/html").text = f"<div>{text.strip()}</div>"


def _add_path(parent: Element, path: str, **attributes: str) -> Element:
    """Add nested elements, and return the innermost, which gets the attributes."""
    for tag in path.split("/"):
        parent = SubElement(parent, tag)
    parent.attrib.update(attributes)
    return parent


def _xml(root: Element) -> bytes:
    indent(root)
    return bytes(tostring(root, "UTF-8", xml_declaration=True))
