package com.example.shop.recipes;

import com.example.shop.recipes.Donations.Donation;
import com.example.shop.recipes.Donations.Thanks;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

@RestController
class DonationController {

	private final Donations donations;

	DonationController(Donations donations) {
		this.donations = donations;
	}

	@PostMapping("/donations")
	Thanks donate(@RequestHeader("Idempotency-Key") String key, @RequestBody Donation donation) {
		return this.donations.donate(key, donation);
	}

}
