package dev.distributedlock.sample;

import java.time.Duration;
import java.util.concurrent.CancellationException;

import org.springframework.stereotype.Component;

/**
 * Simulates the work of a purchase between reading and writing, such as a price
 * calculation or a call to a payment provider. During this time, another buyer can
 * interfere.
 */
@Component
public final class Work {

	private final Duration usual;

	Work(ShopProperties properties) {
		this.usual = properties.workTime();
	}

	/** Works for the configured time. */
	public void perform() {
		perform(this.usual);
	}

	/**
	 * Works for a given time.
	 * @param time how long
	 * @throws CancellationException if the thread is interrupted; its interrupt flag
	 * stays set
	 */
	public void perform(Duration time) {
		try {
			Thread.sleep(time.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CancellationException("Interrupted while working");
		}
	}

}
