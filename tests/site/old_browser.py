#!/usr/bin/python3
"""A page in Debian's Qt 6.4, which contains Chromium 102. Playwright cannot drive that engine.

Each line of input is a JSON string with a URL or a script, and gets a line with its result.
The argument is a directory for downloads.
"""
import json
import os
import sys

from PyQt6.QtCore import QSocketNotifier, QUrl
from PyQt6.QtWebEngineCore import QWebEngineDownloadRequest, QWebEnginePage
from PyQt6.QtWebEngineWidgets import QWebEngineView
from PyQt6.QtWidgets import QApplication


class Page(QWebEnginePage):
    errors: list[str] = []

    def javaScriptConsoleMessage(self, _level: object, message: str, *_: object) -> None:
        if message.startswith("Uncaught"):
            self.errors.append(message)

    def answer(self, result: object = None) -> None:
        print(json.dumps({"result": result, "errors": self.errors}), flush=True)


def obey() -> None:
    if not (line := sys.stdin.readline()):
        return application.quit()
    script = json.loads(line)
    if script.startswith(("https:", "file:")):
        page.load(QUrl(script))
        return page.answer()
    page.runJavaScript(script, page.answer)


def save(download: QWebEngineDownloadRequest) -> None:
    download.setDownloadDirectory(sys.argv[1])
    download.accept()


os.environ |= {
    "QT_QPA_PLATFORM": "offscreen",
    "QT_QUICK_BACKEND": "software",
    "QTWEBENGINE_CHROMIUM_FLAGS": "--no-sandbox --disable-gpu --no-proxy-server --ignore-certificate-errors",
}
application = QApplication(sys.argv)
view = QWebEngineView()
view.setPage(page := Page(view))
view.show()
page.profile().downloadRequested.connect(save)
commands = QSocketNotifier(0, QSocketNotifier.Type.Read)
commands.activated.connect(obey)
application.exec()
