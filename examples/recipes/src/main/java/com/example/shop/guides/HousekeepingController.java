package com.example.shop.guides;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class HousekeepingController {

	private final Housekeeping housekeeping;

	HousekeepingController(Housekeeping housekeeping) {
		this.housekeeping = housekeeping;
	}

	// tag::now[]
	@PostMapping("/admin/inventory")
	String runNow() {
		return this.housekeeping.takeInventory() ? "Done" : "Already running";
	}
	// end::now[]

}
