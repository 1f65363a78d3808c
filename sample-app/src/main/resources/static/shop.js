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

async function json(url, options) {
	const response = await fetch(url, options);
	const body = (response.status === 204) ? {} : await response.json();
	if (!response.ok && !url.endsWith("/health")) {
		throw new Error(body.detail || body.error || response.status);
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

function raceRow(race) {
	const { stock } = race;
	return element("tr", {},
		cell(new Date().toLocaleTimeString("en-GB")),
		cell(race.locked ? "yes" : "no"),
		cell(race.purchases, "n"),
		cell(stock.sold, "n"),
		cell(stock.oversold, `n ${stock.oversold > 0 ? "wrong" : "right"}`),
		cell(stock.remaining, "n"),
		cell(race.rejected, "n"),
		cell(race.failed, race.failed > 0 ? "n wrong" : "n"),
		cell(`${(race.millis / 1000).toFixed(1)} s`, "n"),
		cell(race.instances.map((instance) => new URL(instance).port).join(", ")));
}

const post = (path) => json(`api/${path}`, { method: "POST" });
const buy = (options) => post(`products/${SKU}/purchases${options ?? ""}`);

async function race(locked) {
	const result = await post(`products/${SKU}/races?purchases=${BUYERS}&locked=${locked}`);
	byId("races").querySelector(".empty")?.remove();
	byId("races").prepend(raceRow(result));
	label(byId("races"));
	return element("strong", { className: result.stock.oversold > 0 ? "wrong" : "right" },
		`${result.stock.sold} sold, ${result.stock.oversold} oversold.`);
}

const quote = (text) => `“${text.split(". ")[0]}.”`;

/** Describes the outcome of a purchase. */
function outcome(purchase) {
	return purchase.then((sale) => `sold, ${sale.left} left.`, (problem) => quote(problem.message));
}

/** Waits until the lock is held on any instance, or the holder's request has completed. */
async function held(holder) {
	const finished = holder.then(() => true);
	while (!await Promise.race([finished, json(`actuator/locks/stock?key=${SKU}`).then((lock) => lock.held)])) {
		await new Promise((resolve) => setTimeout(resolve, 100));
	}
}

async function buyerHere() {
	const start = performance.now();
	const answer = await outcome(buy());
	return `The buyer on this instance, after ${((performance.now() - start) / 1000).toFixed(1)} s: ${answer}`;
}

async function accident(kind) {
	const holder = post(`products/${SKU}/accidents?kind=${kind}`);
	await held(holder);
	return `${await buyerHere()} The holder: ${quote((await holder).detail)}`;
}

const scenes = {
	locked: () => race(true),
	unlocked: () => race(false),
	twice: async () => {
		const click = { method: "POST", headers: { "Idempotency-Key": crypto.randomUUID() } };
		const receipts = await Promise.all([click, click].map((each) => json(`api/products/${SKU}/purchases`, each)));
		const { sold } = await json(`api/products/${SKU}`);
		return `${sold} sold. Receipts: ${receipts.map((sale) => `${sale.left} left, token ${sale.token}`).join("; ")}.`;
	},
	hold: async () => {
		await held(outcome(buy("?holdFor=5s")));
		return buyerHere();
	},
	deadlock: async () => {
		const start = performance.now();
		const transfers = await post("transfers/opposite");
		const outcomes = transfers.map((each) => `${each.from} to ${each.to} on ${each.instance}: ${quote(each.detail)}`);
		return `After ${((performance.now() - start) / 1000).toFixed(1)} s: ${outcomes.join(" ")}`;
	},
	pause: () => accident("PAUSE"),
	kill: () => accident("KILL"),
	outage: async () => {
		const holder = outcome(buy("?holdFor=7s"));
		await held(holder);
		const [, buyer] = await Promise.all([post("store/outages"), buyerHere()]);
		return `${buyer} The holder: ${await holder}`;
	},
};

async function play(scene) {
	const buttons = document.querySelectorAll("[data-scene]");
	const status = document.querySelector(`[data-scene=${scene}] ~ [role=status]`);
	buttons.forEach((button) => { button.disabled = true; });
	status.textContent = "Running…";
	try {
		await post(`products/${SKU}/reset`);
		status.replaceChildren(await scenes[scene]());
	}
	catch (problem) {
		status.textContent = problem.message;
	}
	finally {
		buttons.forEach((button) => { button.disabled = false; });
		refreshStock();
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
poll(refreshStock, 1000, () => {});
poll(refreshHealth, 3000, () => {
	byId("health").textContent = "not responding";
	byId("health").className = "pill down";
});

// index.html?scene=locked,unlocked runs these scenarios when the page loads, which is useful for links and screenshots.
(async () => {
	for (const scene of (new URLSearchParams(location.search).get("scene") ?? "").split(",")) {
		if (scene in scenes) {
			await play(scene);
		}
	}
})();
