"use strict";

const SKU = "espresso-machine";
const BUYERS = 200;
const byId = (id) => document.getElementById(id);

// To prevent XSS, strings are only inserted as text: keys and names come from requests.
function element(tag, attributes, ...children) {
	const made = Object.assign(document.createElement(tag), attributes);
	made.append(...children.map((child) => (child instanceof Node) ? child : String(child)));
	return made;
}

function cell(value, className) {
	return element("td", { className: className || "" }, (value ?? "") === "" ? "–" : value);
}

// A poll must not wait for a paused instance, or the page would keep showing its last numbers.
const POLL_TIMEOUT = 10_000;

async function json(url, options = { signal: AbortSignal.timeout(POLL_TIMEOUT) }) {
	const response = await fetch(url, options).catch((cause) => {
		throw new Error(`The instance at ${location.host} does not respond, so there is no result. Start it again if it has ended.`, { cause });
	});
	const body = await response.json().catch(() => null);
	if (!body || (!response.ok && !url.endsWith("/health"))) {
		throw new Error(body?.detail ?? `The instance at ${location.host} responded with status ${response.status}. Its log has the reason.`);
	}
	return body;
}

function card(level) {
	const figure = (value, label, className) =>
		element("div", {}, element("b", { className: className || "" }, value), element("span", {}, label));
	const fill = element("i", { className: level.oversold > 0 ? "wrong" : "" });
	fill.style.width = level.oversold > 0 ? "100%" : `${Math.max(0, 100 * level.remaining / level.initialStock)}%`;
	return element("article", { className: "card" },
		element("h3", {}, level.name),
		element("div", { className: "figures" },
			figure(level.remaining, `left of ${level.initialStock}`),
			figure(level.sold, "sold"),
			figure(level.oversold, "oversold", level.oversold > 0 ? "wrong" : "")),
		element("div", { className: "bar" }, fill));
}

// Only a race that has served every buyer shows that the lock works.
function verdict({ locked, bought, failed, stock }) {
	if (stock.oversold > 0 || failed > 0 || stock.sold !== bought) {
		return "wrong";
	}
	return locked ? "right" : "";
}

function raceRow(race) {
	const { stock } = race;
	return element("tr", {},
		cell(new Date().toLocaleTimeString("en-GB")),
		cell(race.locked ? "yes" : "no"),
		cell(race.purchases, "n"),
		cell(stock.sold, "n"),
		cell(stock.oversold, (stock.oversold > 0) ? "n wrong" : (verdict(race) === "right") ? "n right" : "n"),
		cell(stock.remaining, "n"),
		cell(race.rejected, "n"),
		cell(race.failed, race.failed > 0 ? "n wrong" : "n"),
		cell(`${(race.millis / 1000).toFixed(1)} s`, "n"),
		cell(race.instances.map((instance) => new URL(instance).port).join(", ")));
}

const post = (path) => json(`api/products/${SKU}/${path}`, { method: "POST" });

async function race(locked) {
	const result = await post(`races?purchases=${BUYERS}&locked=${locked}`);
	const { stock, bought, failed, failures, purchases } = result;
	byId("races").querySelector(".empty")?.remove();
	byId("races").prepend(raceRow(result));
	label(byId("races"));
	const reasons = Object.entries(failures).map(([reason, count]) => `${count} ${reason}`).join("; ");
	return [element("strong", { className: verdict(result) }, `${stock.sold} sold, ${stock.oversold} oversold.`),
		(failed > 0) ? ` ${failed} of ${purchases} buyers failed. ${reasons}.` : "",
		(stock.sold !== bought) ? ` The buyers of this race got ${bought} receipts, so a response was lost or another client changed the stock.` : ""];
}

// The instance runs each scenario under a lock, so that scenarios do not overlap in any tab or instance.
async function run(scene) {
	if (scene === "locked" || scene === "unlocked") {
		return race(scene === "locked");
	}
	const { asDescribed, text } = await post(`scenarios/${scene.toUpperCase()}`);
	return asDescribed ? [text] : [element("span", { className: "wrong" }, "This did not go as described."), ` ${text}`];
}

const buttons = [...document.querySelectorAll("[data-scene]")];

async function play(scene) {
	const status = document.querySelector(`[data-scene=${scene}] ~ [role=status]`);
	buttons.forEach((button) => { button.disabled = true; });
	status.textContent = "Running…";
	try {
		status.replaceChildren(...await run(scene));
	}
	catch (problem) {
		status.replaceChildren(element("span", { className: "wrong" }, problem.message));
	}
	finally {
		buttons.forEach((button) => { button.disabled = false; });
	}
}

async function refreshStock() {
	const levels = await json("api/products");
	byId("stock").replaceChildren(...levels.map(card));
}

async function refreshHealth() {
	const health = await json("actuator/health");
	const lock = health.components?.distributedLock;
	byId("health").textContent = lock ? `lock store ${lock.status}` : `health ${health.status}`;
	byId("health").className = `pill ${(lock || health).status === "UP" ? "up" : "down"}`;
}

/** Labels each cell for the phone layout, which hides the column headers. */
function label(body) {
	const heads = body.parentNode.tHead.rows[0].cells;
	for (const row of body.rows) {
		[...row.cells].forEach((cell, i) => { cell.dataset.label = cell.colSpan > 1 ? "" : heads[i].textContent; });
	}
}

function poll(refresh, millis, onError) {
	const again = () => refresh().catch(onError).finally(() => setTimeout(again, millis));
	again();
}

byId("scenes").addEventListener("click", ({ target }) => target.dataset.scene && play(target.dataset.scene));
json("actuator/info").then(({ shop }) => {
	byId("without-redis").textContent = shop["without-redis"];
	byId("without-redis").hidden = !shop["without-redis"];
});
poll(refreshStock, 1000, () => byId("stock").replaceChildren(
	element("p", { className: "card wrong" }, `The stock is unknown, because the instance at ${location.host} or its database does not respond.`)));
poll(refreshHealth, 3000, () => {
	byId("health").textContent = "instance not responding";
	byId("health").className = "pill down";
});

// index.html?scene=locked,unlocked runs these scenarios when the page loads, which is useful for links and screenshots.
(async () => {
	for (const scene of (new URLSearchParams(location.search).get("scene") ?? "").split(",")) {
		if (buttons.some((button) => button.dataset.scene === scene)) {
			await play(scene);
		}
	}
})();
