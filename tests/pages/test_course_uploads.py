"""A roster and marks from a Korean Windows, on a page in English."""

from tests.people.term import Term
from tests.simulated.expect import expect


def press(within, name):
    within.get_by_role("button", name=name).first.click()


def go_to(page, view):
    page.locator(".tc-tabs").get_by_role("link", name=view).click()


def upload(page, where, text):
    file = {"name": "a.csv", "mimeType": "text/csv", "buffer": text.encode("cp949")}
    page.locator(f"{where} [type=file]").set_input_files(file)


def test_the_letters_are_right_and_what_is_not_read_is_listed(open_page, served):
    term = Term(served, students=1, assignments=1)
    page = term.enter(open_page(term.link, ready=False, locale="ko-KR"))
    go_to(page, "Students")
    upload(page, "#roster", "이름,학번\n김민준,2027001\n이서연,2027002\n합계,2")
    press(page, "Import")
    expect(page.locator("#roster")).to_contain_text("2 students were added")
    upload(page, "#roster", "Student number,E-mail\n2027001,kim@example.edu\n2027003,park@example.edu")
    expect(page.locator("#roster")).to_contain_text("No column has names")
    press(page, "Import")
    expect(page.locator("#roster")).to_contain_text("1 student was added. 1 was corrected.")

    go_to(page, "Marks")
    press(page, "Add marks from elsewhere")
    upload(page, "#outside", "이름,점수\n김민준,88\n이서연,54*")
    expect(page.locator("#outside")).to_contain_text("was not imported: 이서연 “54*”")
    expect(page.get_by_label("김민준")).to_have_value("88")
    expect(page.get_by_label("In the file: “54*”")).to_have_value("")
