"""Renders the pages as GitHub does.

The parser of MkDocs predates CommonMark, and differs in lists, tables, headings and code blocks. This hook replaces it with
markdown-it. MkDocs still builds the table of contents and checks the links, because it does both on the parsed tree.
"""
import logging
import re
from collections import Counter
from pathlib import Path
from urllib.parse import quote, unquote, urlsplit
from xml.etree import ElementTree

from markdown import Extension
from markdown_it import MarkdownIt
from pymdownx.highlight import Highlight

log = logging.getLogger("mkdocs.hooks")


def on_config(config):
    config.markdown_extensions.append(extension)


def on_page_markdown(markdown, page, config, files):
    extension.page, extension.site = Path(config.docs_dir, page.file.src_uri), config


class GitHubMarkdown(Extension):

    def extendMarkdown(self, md):
        for name in ("fenced_code_block", "html_block"):
            md.preprocessors.deregister(name)
        md.treeprocessors.deregister("inline")
        md.parser.parseDocument = lambda lines: self.render("\n".join(lines))

    def render(self, markdown):
        tree = parse(markdown)
        for link in tree.iterfind(".//a[@href]"):
            link.set("href", self.resolve(link.get("href")))
        for alert in tree.iterfind(".//p[@class='markdown-alert-title']/.."):
            kind = alert[0].text.lower()
            alert.set("class", "admonition " + {"important": "info", "caution": "danger"}.get(kind, kind))
            alert[0].set("class", "admonition-title")
        # The serializer does not escape text that looks like an entity.
        for element in tree.iter():
            element.text, element.tail = (text and text.replace("&", "&amp;") for text in (element.text, element.tail))
        return tree

    def resolve(self, link):
        """Leaves pages and images to MkDocs. Checks other files and folders, and links to them in the repository."""
        url = urlsplit(link)
        if url.scheme or link.startswith("/"):
            return link
        docs = Path(self.site.docs_dir)
        target = (self.page.parent / unquote(url.path)).resolve() if url.path else self.page
        url = url._replace(fragment=unquote(url.fragment))
        if target.is_relative_to(docs):
            if target.suffix in (".md", ".png", ".svg"):
                return url.geturl()
            if (target / "README.md").exists():
                return url._replace(path=url.path + "/README.md").geturl()
        if not target.is_relative_to(docs.parent) or not exists(target, url.fragment):
            log.warning("Doc file '%s' links to '%s', which does not exist.", self.page.relative_to(docs), link)
            return "#"
        view = "tree" if target.is_dir() else "blob"
        path = quote(target.relative_to(docs.parent).as_posix())
        return f"{self.site.extra['repository']}/{view}/main/{url._replace(path=path).geturl()}"


def exists(file, anchor):
    if anchor and file.suffix == ".md" and file.exists():
        return any(element.get("id") == anchor for element in parse(file.read_text("utf-8")).iter())
    return file.exists()


def parse(markdown):
    """Returns the tree of a page, with GitHub's anchors."""
    parser = MarkdownIt("gfm-like2")
    # Otherwise, a file name such as README.md is taken for a domain.
    parser.linkify.set({"fuzzy_link": False})
    rules = parser.renderer.rules
    rules["html_block"] = rules["html_inline"] = lambda tokens, i, *_: as_xml(tokens[i].content)
    rules["fence"] = lambda tokens, i, *_: Highlight().highlight(tokens[i].content, tokens[i].info)
    root = ElementTree.fromstring(f"<div>{parser.render(markdown)}</div>")
    seen = Counter()
    for element in root.iter():
        if re.fullmatch("h[1-6]", element.tag):
            anchor = re.sub(r"[^\w -]", "", "".join(element.itertext()).lower()).replace(" ", "-")
            element.set("id", f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor)
            seen[anchor] += 1
    return ElementTree.ElementTree(root)


def as_xml(html):
    """Removes comments, and closes void elements. Any other unclosed tag, such as List<String> without backticks, fails the build."""
    return re.sub(r"<((?:br|hr|img|source)\b[^>]*?)/?>", r"<\1/>", re.sub("(?s)<!--.*?-->", "", html))


extension = GitHubMarkdown()
