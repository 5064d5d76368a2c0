"""Opens and closes accounts for the subscription saga. Commands arrive by webhook; replies go to the event endpoint."""

import base64
import hmac
import json
import os
import sqlite3
import time
import uuid
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import urlsplit
from urllib.request import Request, urlopen

KEY = base64.b64decode(os.environ["ACCOUNTS_SECRET"].removeprefix("whsec_"))
db = sqlite3.connect("accounts.db", isolation_level=None)
db.execute("CREATE TABLE IF NOT EXISTS account (request TEXT PRIMARY KEY, email TEXT, status TEXT)")


def is_signed(headers, body):
    timestamp = headers.get("webhook-timestamp", "")
    digest = hmac.digest(KEY, f"{headers['webhook-id']}.{timestamp}.".encode() + body, "sha256")
    signatures = headers.get("webhook-signature", "").encode().split()
    is_authentic = any(hmac.compare_digest(b"v1," + base64.b64encode(digest), s) for s in signatures)
    return is_authentic and abs(time.time() - int(timestamp)) < 300


def apply(command):
    """Returns the type of the reply. A repeated command changes nothing."""
    if command["type"] == "account.open":
        row = (command["requestid"], command["data"]["email"])
        db.execute("INSERT OR IGNORE INTO account VALUES (?, ?, 'open')", row)
        return "account.opened"
    db.execute("UPDATE account SET status = 'closed' WHERE request = ?", (command["compensates"],))
    return "account.closed"


def reply(command, reply_type):
    event = {"specversion": "1.0", "id": str(uuid.uuid4()), "source": "accounts", "type": reply_type}
    event |= {"subject": command["subject"], "requestid": command["requestid"], "data": {}}
    headers = {
        "authorization": f"Bearer {os.environ['ACCOUNTS_TOKEN']}",
        "content-type": "application/cloudevents+json",
    }
    url = f"{os.environ['SAGASCOPE_URL']}/api/events/billing.commands"
    urlopen(Request(url, json.dumps(event).encode(), headers), timeout=5).close()


class Commands(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["content-length"]))
        if not is_signed(self.headers, body):
            return self.send_error(401)
        command = json.loads(body)
        reply(command, apply(command))  # if this raises, the feed delivers the command again
        self.send_response(204)
        self.end_headers()


server = HTTPServer(("127.0.0.1", urlsplit(os.environ["ACCOUNTS_URL"]).port), Commands)
print("accounts listening", flush=True)
server.serve_forever()
