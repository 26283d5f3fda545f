"""Headless Chromium, driven by the DevTools protocol over two pipes. It resolves no host name and opens no port."""
import base64
import json
import os
import select
import shutil
import subprocess
import tempfile

TIMEOUT_SECONDS = 300
KEY_CODES = {"Tab": 9, "Enter": 13, "Escape": 27}


def chromium_command(profile):
    browser = shutil.which("chromium")
    assert browser, "chromium is not on the PATH"
    return [browser, "--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-sync",
            "--disable-background-networking", "--disable-component-update", "--host-resolver-rules=MAP * ~NOTFOUND",
            f"--user-data-dir={profile}"] + (["--no-sandbox"] if os.geteuid() == 0 else [])


class Chromium:
    def __init__(self):
        self.profile = tempfile.TemporaryDirectory(prefix="kelpie-chromium-", ignore_cleanup_errors=True)
        # Chromium reads descriptor 3 and writes descriptor 4.
        command = ["sh", "-c", 'exec "$@" 3<&0 4>&1 1>&2', "sh", *chromium_command(self.profile.name),
                   "--remote-debugging-pipe", "about:blank"]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                        stderr=subprocess.DEVNULL, bufsize=0)
        self.buffer, self.events, self.session, self.count = b"", [], {}, 0
        target = self.call("Target.createTarget", url="about:blank")
        self.session = self.call("Target.attachToTarget", flatten=True, **target)
        for domain in "Page", "Runtime", "Network":
            self.call(domain + ".enable")
        self.call("Emulation.setFocusEmulationEnabled", enabled=True)

    def close(self):
        try:
            self.process.communicate(timeout=60)  # the end of its input ends the browser
        finally:
            self.process.kill()
            self.profile.cleanup()

    def receive(self):
        while b"\0" not in self.buffer:
            assert select.select([self.process.stdout], [], [], TIMEOUT_SECONDS)[0], "Chromium does not answer"
            data = self.process.stdout.read(1 << 20)
            assert data, "Chromium has ended"
            self.buffer += data
        text, self.buffer = self.buffer.split(b"\0", 1)
        self.events.append(json.loads(text))
        return self.events[-1]

    def call(self, method, **params):
        self.count += 1
        request = {"id": self.count, "method": method, "params": params, **self.session}
        self.process.stdin.write(json.dumps(request).encode() + b"\0")
        while (answer := self.receive()).get("id") != self.count:
            pass
        assert "error" not in answer, answer
        return answer["result"]

    def events_of(self, method):
        """Since the page was opened."""
        return [event["params"] for event in self.events if event.get("method") == method]

    def evaluate(self, expression):
        answer = self.call("Runtime.evaluate", expression=expression, returnByValue=True, awaitPromise=True)
        errors = answer.get("exceptionDetails") or self.events_of("Runtime.exceptionThrown")
        assert not errors, errors
        return answer["result"].get("value")

    def wait_for(self, condition):
        for _ in range(TIMEOUT_SECONDS * 10):
            if self.evaluate(f"new Promise(requestAnimationFrame).then(() => Boolean({condition}))"):
                return
        raise AssertionError("never true: " + condition)

    def open(self, url, width=1280, height=800, scheme="light"):
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=False)
        self.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
        self.events.clear()
        # The query makes it a new document, also if only the fragment differs.
        address, mark, fragment = url.partition("#")
        self.call("Page.navigate", url=f"{address}?{self.count}{mark}{fragment}")
        while not self.events_of("Page.loadEventFired"):
            self.receive()
        self.wait_for("!document.querySelector('details[open] .explorer:not([aria-busy=false])')")

    def press(self, *keys):
        for key in keys:
            text = "\r" if key == "Enter" else key if len(key) == 1 else ""
            self.call("Input.dispatchKeyEvent", type="keyDown", key=key, text=text,
                      windowsVirtualKeyCode=KEY_CODES.get(key, 0))
            self.call("Input.dispatchKeyEvent", type="keyUp", key=key)

    def click(self, selector, text=""):
        """Clicks with the mouse on the first element that has the text."""
        x, y = self.evaluate(f"""{{
            const target = [...document.querySelectorAll({json.dumps(selector)})]
              .find(one => one.textContent.includes({json.dumps(text)}));
            target.scrollIntoView({{block: "nearest"}});
            const box = target.getBoundingClientRect();
            [box.x + box.width / 2, box.y + box.height / 2] }}""")
        for kind in "mousePressed", "mouseReleased":
            self.call("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)

    def texts(self, selector):
        return self.evaluate(f"[...document.querySelectorAll({json.dumps(selector)})].map(one => one.textContent)")

    def screenshot(self, **options):
        return base64.b64decode(self.call("Page.captureScreenshot", **options)["data"])
