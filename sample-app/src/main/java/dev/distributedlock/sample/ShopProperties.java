package dev.distributedlock.sample;

import java.net.URI;
import java.time.Duration;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the shop.
 *
 * @param instance the name of this instance
 * @param workTime how long the price calculation and the payment provider take
 * @param instances the other instances that may take part in a race
 */
@ConfigurationProperties("shop")
public record ShopProperties(@DefaultValue("shop") String instance, @DefaultValue("50ms") Duration workTime,
		@DefaultValue List<URI> instances) {
}
