"""Runs the search of the built site in Chromium, because search.js depends on internals of the theme."""
import json
import re
import subprocess
import sys
from pathlib import Path

# Each section must be among the first three results.
EXPECTED = {
    "Why is my job running twice?": "production/troubleshooting/#a-job-ran-twice",
    "How do I test a scheduled job?": "guides/testing/#test-a-scheduled-job",
    "The annotation is ignored on a call from the same class": "guides/annotation/#call-a-locked-method-from-the-same-class",
    "self-invocation": "guides/annotation/#call-a-locked-method-from-the-same-class",
    "a lock for each signed-in user": "guides/annotation/#lock-for-each-signed-in-user",
    "lock per logged in user": "guides/annotation/#lock-for-each-signed-in-user",
    "Does it work with virtual threads?": "guides/asynchronous/#use-virtual-threads",
    "Redis with a password and SSL": "getting-started/redis/#connect-with-a-password-and-ssl-tls",
    "changing the key prefix": "production/changing-stores/#change-the-key-prefix",
    "environment variables": "reference/properties/#environment-variables",
    "isLocked": "migration/own-aspect/#check-or-force-unlock-a-lock",
    "uber jar": "production/troubleshooting/#does-it-work-in-a-shaded-jar-or-uber-jar",
    "retrying": "guides/other-libraries/#retries-and-circuit-breakers",
    "semaphores": "guides/annotation/#limit-concurrency-with-a-semaphore",
    "liquib": "getting-started/jdbc/#with-liquibase",
    "monitorin": "production/monitoring/",
    "fixedDelay": "guides/jobs/#use-fixeddelay-or-fixedrate",
    "distributed-lock.revocation.enabled": "production/monitoring/#allow-operators-to-release-locks",
    '"no longer held"': "production/troubleshooting/#a-lock-was-lost",
    "如何让定时任务只执行一次": "guides/jobs.zh-CN/#多个实例只运行一次任务",
}

# The worker runs as a script of the page, so it has finished when Chromium prints the page. Type 0 sets it up, and type 2 is a query.
PAGE = """<meta charset="utf-8"><body>
<script>let send, reply; addEventListener = (type, listener) => send = listener; postMessage = (message) => reply = message;</script>
<script src="%s"></script>
<script type="module">
  await send({ data: { type: 0, data: { ...%s, options: {} } } });
  const found = {};
  for (const query of %s) {
    await send({ data: { type: 2, data: query } });
    found[query] = reply.data.items.slice(0, 3).map((sections) => sections[0].location);
  }
  document.body.textContent = JSON.stringify(found);
</script>"""


def browse(url):
    command = ["chromium", "--headless", "--no-sandbox", "--disable-gpu", "--dump-dom", url]
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=True, timeout=180).stdout


try:
    browse("about:blank")
except (OSError, subprocess.SubprocessError):
    print("No Chromium runs here, so the search was NOT checked.")
    sys.exit()

site = Path("target/site").resolve()
[worker] = site.glob("assets/javascripts/workers/search.*.min.js")
index = (site / "search/search_index.json").read_text("utf-8").replace("<", r"\u003c")
page = site.with_name("check-search.html")
page.write_text(PAGE % (worker.as_uri(), index, json.dumps(list(EXPECTED))), "utf-8")
output = re.search(r"<body>(\{.*\})", browse(page.as_uri()))
if not output:
    sys.exit(f"The search has failed. To see the error, open {page} with the console of a browser.")
found = json.loads(output[1])
misses = [f"The search for '{query}' finds {found[query]}, but not {section}." for query, section in EXPECTED.items() if section not in found[query]]
if misses:
    sys.exit("\n".join([*misses, f"If a section has moved, update {__file__}."]))
