package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Service;

@Service
public class Catalogs {

	private final Path shared;

	Catalogs(@Value("${shop.shared-directory}") Path shared) {
		this.shared = shared;
	}

	// tag::methods[]
	/** Readers run concurrently and never see new names with old prices. */
	@DistributedLock(mode = LockMode.SHARED, name = "catalogs", key = "#catalog")
	public String read(long catalog) throws IOException {
		return Files.readString(this.shared.resolve(catalog + ".names"))
				+ Files.readString(this.shared.resolve(catalog + ".prices"));
	}

	@DistributedLock(mode = LockMode.EXCLUSIVE, name = "catalogs", key = "#catalog", waitTime = "30s")
	public void replace(long catalog, String names, String prices) throws IOException {
		Files.writeString(this.shared.resolve(catalog + ".names"), names);
		Files.writeString(this.shared.resolve(catalog + ".prices"), prices);
	}
	// end::methods[]

}
