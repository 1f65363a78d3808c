package dev.distributedlock.sample.order;

import java.util.List;
import java.util.Optional;

import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * The charges in the database. Each step checks the fencing token of the caller's lock:
 * once a later holder has read the charges, an earlier one can no longer charge.
 */
@Service
class ChargeBook {

	private final Charges charges;

	private final JdbcFencingGuard guard;

	ChargeBook(Charges charges, JdbcFencingGuard guard) {
		this.charges = charges;
		this.guard = guard;
	}

	/**
	 * Returns the charge of an order, if there is one. Must be called while holding the
	 * order's lock.
	 */
	@Transactional
	public Optional<Charge> look(long orderId) {
		this.guard.check();
		return all(orderId).stream().findFirst();
	}

	/** Writes a charge. Must be called while holding the order's lock. */
	@Transactional
	public Charge write(Charge charge) {
		this.guard.check();
		return this.charges.save(charge);
	}

	/** Returns the charges of an order, with or without a lock. */
	public List<Charge> all(long orderId) {
		return this.charges.findByOrderIdOrderById(orderId);
	}

}
