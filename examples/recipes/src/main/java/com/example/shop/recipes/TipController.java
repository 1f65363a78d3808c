package com.example.shop.recipes;

import java.net.URI;
import java.time.Instant;
import java.util.UUID;

import dev.distributedlock.idempotency.Idempotent;

import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class TipController {

	private final JdbcClient jdbc;

	TipController(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	// tag::entity[]
	@PostMapping("/tips")
	@Transactional
	@Idempotent(name = "tips", key = "#key")
	public ResponseEntity<Receipt> tip(@RequestHeader("Idempotency-Key") String key, @RequestBody Tip tip) {
		Receipt receipt = save(tip);
		return ResponseEntity.created(URI.create("/tips/" + receipt.id())).body(receipt);
	}
	// end::entity[]

	// tag::optional[]
	@PostMapping("/quick-tips")
	@Transactional
	@Idempotent(name = "quick-tips", key = "#key ?: T(java.util.UUID).randomUUID()")
	public Receipt quickTip(@RequestHeader(name = "Idempotency-Key", required = false) String key, @RequestBody Tip tip) {
		return save(tip);
	}
	// end::optional[]

	// tag::ignore[]
	@PostMapping("/traced-tips")
	@Transactional
	@Idempotent(name = "traced-tips", key = "#key", ignore = { "tip.received", "traceId" })
	public Receipt tracedTip(@RequestHeader("Idempotency-Key") String key, @RequestBody TimedTip tip,
			@RequestHeader("X-Trace-Id") String traceId) {
		return save(new Tip(tip.cents));
	}

	public static class TimedTip {

		public long cents;

		public Instant received = Instant.now();

	}
	// end::ignore[]

	// tag::own[]
	@PostMapping("/table-tips")
	@NoRepeatSubmit("table-tips")
	public Receipt tableTip(@RequestBody Tip tip) {
		return save(tip);
	}
	// end::own[]

	private Receipt save(Tip tip) {
		UUID id = UUID.randomUUID();
		this.jdbc.sql("insert into tip (id, cents) values (?, ?)").params(id, tip.cents()).update();
		return new Receipt(id);
	}

	public record Tip(long cents) {
	}

	public record Receipt(UUID id) {
	}

}
