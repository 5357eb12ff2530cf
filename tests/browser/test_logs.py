"""The page that tells what happened to a cluster: its logs are read in the browser, and go nowhere."""

import re
from urllib.parse import unquote

from playwright.sync_api import expect

from app.resources import STATIC
from tests.browser.sizes import PHONE, viewport
from tests.operate.logs.judging import FAULTS

LOGS = sorted((STATIC / "logs").glob("*.log"))
PICKER = ".l-drop input[type=file]"
PASTE_TWO_AND_DROP_ONE = """([first, second, third]) => {
  const give = (type, field, fill) => {
    const data = new DataTransfer();
    fill(data);
    document.body.dispatchEvent(Object.assign(new Event(type, {bubbles: true}), {[field]: data}));
  };
  for (const text of [first, second]) give('paste', 'clipboardData', it => it.setData('text', text));
  give('drop', 'dataTransfer', it => it.items.add(new File([third], 'third.log')));
}"""
STORED_HAS = """async text => {
  for (let tries = 0; tries < 600; tries++) {
    const cache = await caches.open('quorumscope-module');
    const [request] = await cache.keys();
    if (request) return (await (await cache.match(request)).text()).includes(text);
    await new Promise(done => setTimeout(done, 200));
  }
  throw new Error('no snapshot was stored');
}"""


def what_cannot_be_read_gets_a_sentence(page, archive):
    page.get_by_text("Or paste lines", exact=True).click()
    page.locator(".l-drop textarea").fill("eggs\nmilk")
    page.get_by_role("button", name="Read these lines").click()
    expect(page.locator("#problem")).to_contain_text("None of these lines was recognised")
    expect(page.locator(".l-drop h2")).to_be_visible()
    damaged = archive.read_bytes()[:40] + bytes(900)
    page.locator(PICKER).set_input_files({"name": "a.xz", "mimeType": "application/x-xz", "buffer": damaged})
    expect(page.locator("#problem")).to_contain_text("a.xz is damaged")


def the_diagnosis_comes_first_and_no_log_is_stored(page, archive):
    page.locator(PICKER).set_input_files(archive)
    expect(page.locator(".l-cause .l-answer")).to_contain_text("a certificate has expired")
    expect(page.locator(".l-cause .l-lines")).to_contain_text("x509: certificate has expired")
    expect(page.locator(".l-cause .l-check")).to_contain_text("openssl x509")
    expect(page.locator(".l-reasons text").first).to_have_text("certificate expired")
    assert "7089e8e9b55d958" in page.locator(".l-result").text_content()
    assert not page.evaluate(STORED_HAS, "7089e8e9b55d958")


def test_logs_become_a_story_and_are_neither_uploaded_nor_stored(open_page):
    """The second visit starts from a stored reader, and gives its logs while that starts."""
    page, sent = open_page("/logs", ready=False), []
    page.on("request", lambda request: request.method != "GET" and sent.append(request.url))
    archive = FAULTS / "etcd-expired.tar.xz"
    what_cannot_be_read_gets_a_sentence(page, archive)
    the_diagnosis_comes_first_and_no_log_is_stored(page, archive)

    page.reload()
    expect(page.locator(".l-drop h2")).to_be_visible()
    page.evaluate(PASTE_TWO_AND_DROP_ONE, [file.read_text() for file in LOGS])
    expect(page.locator(".l-result")).to_contain_text("logs from etcd1, etcd2, etcd3")
    expect(page.locator(".l-answer")).to_contain_text("etcd2, froze.")
    cluster = page.get_by_role("link", name="Try them on this cluster").get_attribute("href")
    assert '"electionTimeout":"1000ms..1900ms"' in unquote(cluster)
    expect(page.locator('.l-next a[href$="/museum#24-namenode-pauses"]')).to_be_visible()
    page.get_by_role("button", name="etcd3 became leader in term 3").click()
    expect(page.locator(".l-clock")).to_contain_text("12:38:33.1")
    expect(page.locator(".l-story .now")).to_contain_text("etcd3 became leader in term 3")
    expect(page.locator(".l-stage .e-words")).to_contain_text("etcd3 became leader in term 3")
    page.locator(".l-story .now summary").click()
    expect(page.locator(".l-story .now .l-lines")).to_contain_text("became leader at term 3")
    page.get_by_label("Hide names").check()
    expect(page.locator(".l-answer")).to_contain_text(re.compile(r"n\d, froze"))
    page.set_viewport_size(viewport(PHONE))
    page.locator(".l-story button").last.click()
    expect(page.locator(".l-stage .e-words"), "what one has asked for is in sight").to_be_in_viewport()
    assert not sent
