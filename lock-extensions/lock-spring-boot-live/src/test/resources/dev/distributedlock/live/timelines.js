// Stops the clocks of the live page and replaces the responses of two instances, "here" and "there", with one history for each lock.
// timeline(lock) describes what the page has drawn.
{
	const wall = Date.now(), monotonic = performance.now(), duration = (ms) => `PT${ms / 1000}S`;
	Date.now = () => wall;
	performance.now = () => monotonic;
	const instance = (name, offset) => ({ name, time: (ms) => new Date(wall + offset + ms).toISOString(), events: [], held: [] });
	const here = instance("here", 0), there = instance("there", -3_600_000);
	let token = 8; // Passes 10, 100 and 1000, where the order of strings is not that of numbers.

	// Times are milliseconds relative to now. A hold without an end is still open.
	const hold = (holder, name, from, { to, lost, listed }) => {
		const lock = { name, key: name, token: ++token };
		const event = (type, at, more) => holder.events.push({ number: holder.events.length + 1, type, at: holder.time(at), ...lock, ...more });
		event("acquired", from);
		if (lost) event("lost", lost);
		if (to) event("released", to, { held: duration(to - from) });
		if (listed) holder.held.push({ ...lock, heldFor: duration(-from), mode: "exclusive", state: lost ? "LOST" : "HELD" });
	};

	// Far more holds than pixels. As in a hand-over, each release is reported after the next acquisition.
	for (let i = 0; i < 1000; i++) hold(here, "dense", i - 5000, { to: i - 4995 });
	hold(here, "slow-release", -8000, { to: -2000 });
	hold(here, "slow-release", -7000, { to: -6000 });
	// The estimate of the other clock is off by more than the length of a hold.
	for (let i = 0; i < 400; i++) hold(i % 2 ? there : here, "skewed", 9 * i - 6000 - i % 2 * 40, { to: 9 * i - 5990 - i % 2 * 40 });
	// The release of the first hold is missing, and the last one is still running.
	hold(here, "open", -6000, {});
	hold(there, "open", -4000, { to: -1900 });
	hold(here, "open", -2000, { listed: true });
	// The lock also has readers, and events do not contain the mode.
	for (let i = 0; i < 50; i++) hold(here, "writers", 30 * i - 5000, { to: 30 * i - 4960 });
	for (let i = 0; i < 3; i++) hold(here, "permits", 10 * i - 5000, { to: 10 * i - 4900 });
	// The store has lost its data. One holder detects that after its successor has finished, the other one has not detected it yet.
	hold(here, "lost", -8000, { lost: -2000 });
	hold(there, "lost", -6000, { to: -5000 });
	hold(here, "unaware", -8000, { listed: true });
	hold(there, "unaware", -6000, { to: -5000 });

	const definitions = [["writers", "shared"], ["writers", "exclusive"], ["permits", "permits=3"]].map(([name, mode]) => ({ name, mode, key: "", options: {}, configured: {}, declared: {} }));
	window.fetch = async (path) => {
		peers.filter((peer) => peer.due < Infinity).forEach((peer) => peer.due = 0); // With the clock stopped, a retry would never be due.
		const { name, time, events, held } = /^http/.test(path) ? there : here;
		return Response.json(/lockevents/.test(path) ? { instance: name, time: time(0), last: events.length, events } : { instance: name, definitions, held, waiting: [], stored: [] });
	};

	window.timeline = (lock) => {
		const card = [...document.querySelectorAll("#lanes .card")].find((card) => card.querySelector("b").textContent === lock);
		const bars = [...card.querySelectorAll("rect.hold")], boxes = bars.map((bar) => bar.getBBox());
		const overlap = (a, b) => a !== b && a.x < b.x + b.width && b.x < a.x + a.width;
		const inTurn = boxes.every((a) => a.y === boxes[0].y && !boxes.some((b) => overlap(a, b)));
		const hatched = [...card.querySelectorAll("rect.lost")].map((bar) => overlap(bar.getBBox(), boxes.at(-1)) ? ", hatched below the next holder" : ", hatched");
		return `${boxes.length < 2 ? "too few bars" : inTurn ? "in turn" : "stacked"}, ${new Set(bars.map((bar) => bar.getAttribute("class"))).size} colors${hatched.join("")}`;
	};
}
