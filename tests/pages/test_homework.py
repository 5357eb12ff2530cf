"""Practice as homework: from the front page to a link, on two devices, and after a class."""

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.challenge import challenge_id
from app.teach.classes.events import Attempted
from tests.browser.sizes import PHONE
from tests.people.practising import answer
from tests.people.teaching import Visitor
from tests.simulated.expect import expect
from tests.teach.classes.homework import ELECT, exercise_of, tomorrow


def join(page, name):
    page.get_by_label("Your name").fill(name)
    page.get_by_role("button", name="Start").click()


def answer_first(page, served, id, right=True):
    """As the first student. A wrong answer is that of the first misconception."""
    page.get_by_role("button", name="Check").wait_for()
    key = exercise_of(served, id, "p1", ELECT).key
    answer(page, key.response if right else key.mistakes[0].response)


def test_from_the_front_page_to_a_link_and_to_results(open_page, served):
    teacher = open_page("/", ready=False)
    teacher.get_by_role("link", name="Teach", exact=True).first.click()
    teacher.locator(".top-near").get_by_role("link", name="Set homework").click()
    expect(teacher.get_by_text("This is practice, not a proctored test.")).to_be_visible()
    teacher.get_by_text("Who can be elected?").click()
    teacher.get_by_role("button", name="Get the link").click()
    path = teacher.get_by_label("Link for students").input_value()
    id = path.split("/")[4]

    phone = open_page(path, PHONE, ready=False)
    join(phone, "Ada")
    answer_first(phone, served, id, right=False)
    expect(phone.locator(".pq-diagnosis").first).to_contain_text("lengths of the logs")
    phone.get_by_role("button", name="See this rule fail").first.click()
    phone.locator(".pq-run .board-cell").first.wait_for()
    phone.get_by_role("button", name="Back to the question").click()
    phone.get_by_role("button", name="Continue on another device").click()
    personal = phone.get_by_label("Personal link", exact=True).input_value()

    laptop = open_page(personal, ready=False)
    for _ in range(40):
        answer_first(laptop, served, id)
        label = laptop.locator("#next").inner_text()
        laptop.locator("#next").click()
        if "Finish" in label:
            break
    expect(laptop.get_by_text("All skills are complete.")).to_be_visible()

    teacher.reload()
    expect(teacher.locator("#misconceptions")).to_contain_text("The longer log wins")
    expect(teacher.get_by_role("row", name="Ada")).to_contain_text("✓ Complete")


def test_an_answer_whose_reply_is_lost_is_sent_again_and_counts_once(open_page, served):
    async def lose_reply(respond):
        await respond()

    teacher = Visitor(served)
    id = teacher.post("homework", skills=[ELECT], due=tomorrow())["id"]
    page = open_page(f"/class/{id}", ready=False)
    join(page, "Ada")
    with page.routed("/answer", lose_reply):
        answer_first(page, served, id)
        page.get_by_text("The server did not respond.").wait_for()
    page.get_by_role("button", name="Check").click()
    page.locator(".pq-verdict.right").wait_for()
    (ada,) = teacher.http.get(f"/api/classes/{id}/homework/results").json()["students"]
    assert ada["progress"][ELECT]["answered"] == 1


def test_after_a_class_an_absent_student_joins_with_its_code(open_page, served):
    opener = Visitor(served)
    made = opener.post("classes", lesson="raft-election")
    with opener.talk(made["id"], "lead") as talk:
        opener.post(f"classes/{made['id']}/practice", 204, skill="quorum")
        talk.does("end")
        talk.does("homework", days=3)
    lead = open_page(f"{made['url']}/lead#lead={made['token']}", ready=False)
    lead.get_by_role("link", name="Set practice questions as homework").click()
    expect(lead.get_by_label("Who can be elected?")).to_be_checked()
    expect(lead.locator("[name=skill][value=quorum]")).to_be_checked()
    lead.locator("[name=skill][value=quorum]").uncheck()
    assert lead.locator("[name=due]").input_value().endswith("T23:59")
    lead.get_by_role("button", name="Get the link").click()
    expect(lead.locator("#share")).to_contain_text(made["code"])

    absent = open_page(f"/join?code={made['code']}", PHONE, ready=False)
    absent.get_by_role("button", name="Join", exact=True).click()
    expect(absent.get_by_role("heading", name="Homework")).to_have_count(1)
    absent.get_by_role("link", name="Open the homework").click()
    answer_first(absent, served, made["id"])
    expect(absent.locator(".a-now")).to_contain_text("1 of 5 points")
    expect(absent.locator("#challenges")).to_have_count(0)
    lead.reload()
    expect(lead.locator(".a-table tbody td").first).to_have_text("0 / 1")
    lead.get_by_role("button", name="Change skills or deadline").click()
    lead.get_by_label("Also count the challenge").check()
    lead.locator("#save").click()
    expect(lead.locator(".a-table")).to_contain_text("0 of 1 solved")
    absent.reload()
    absent.locator("#challenges").get_by_role("button", name="Challenge").click()
    absent.wait_for_url(f"**/*class={made['id']}*")
    (challenge,) = opener.http.get(f"/api/classes/{made['id']}/homework/results").json()["challenges"]
    session = served.classes.sessions[made["id"]]
    solved = Attempt(challenge_id(challenge["lesson"], challenge["step"]), 0, True, True)
    served.inside(lambda: session.say("p1", Attempted(solved)))
    lead.reload()
    expect(lead.locator(".a-table tbody")).to_contain_text("1 of 1 solved")
    expect(lead.locator(".a-table tbody td").first).to_have_text("1 / 2")
