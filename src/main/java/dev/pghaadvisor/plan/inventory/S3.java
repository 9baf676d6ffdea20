package dev.pghaadvisor.plan.inventory;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;

/** The endpoint, bucket and region types for S3-compatible storage. */
public final class S3 {

	private S3() {
	}

	/**
	 * An HTTPS endpoint. HTTPS is the only protocol that pgBackRest uses for S3.
	 *
	 * @param host a host name or IPv4 address
	 * @param port the TCP port, from 1 to 65535
	 */
	public record Endpoint(String host, int port) {

		static final String VALID = "a host name with an optional port but no bucket name, such as s3.example.org:9000";

		private static final int HTTPS = 443;

		private static final Pattern HOST = Pattern.compile("(?!.*[.][.])[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");

		private static final Pattern URL = Pattern.compile("(?:https://)?([^:/]+)(?::([0-9]{1,5}))?/?");

		private static final Pattern REGIONAL = Pattern
			.compile("s3[.-](?:dualstack[.])?([a-z]{2}(?:-[a-z]{1,12}){1,2}-[0-9]{1,3})[.]");

		public Endpoint {
			if (!HOST.matcher(host).matches() || port < 1 || port > 0xFFFF) {
				throw new IllegalArgumentException(Shown.of(host + ":" + port) + " is not a valid S3 endpoint");
			}
		}

		static Endpoint parse(String text) {
			String lower = text.toLowerCase(Locale.ROOT);
			Matcher url = URL.matcher(lower);
			if (!url.matches()) {
				throw new IllegalArgumentException(lower.startsWith("http://") ? "pgBackRest only supports HTTPS"
						: Shown.of(text) + " is not a valid S3 endpoint");
			}
			return new Endpoint(url.group(1), (url.group(2) != null) ? Integer.parseInt(url.group(2)) : HTTPS);
		}

		/**
		 * Extracts the region from a host name such as s3.eu-central-1.amazonaws.com.
		 * Storage without regions usually accepts us-east-1.
		 */
		Region region() {
			Matcher name = REGIONAL.matcher(this.host);
			return new Region(name.lookingAt() ? name.group(1) : "us-east-1");
		}

		@Override
		public String toString() {
			return this.host + ((this.port == HTTPS) ? "" : ":" + this.port);
		}

	}

	/**
	 * An S3 bucket name. Some providers allow upper-case letters and underscores,
	 * although AWS doesn't.
	 */
	public record Bucket(String value) {

		static final String VALID = "a bucket name of 3 to 63 letters, digits, dots or hyphens, without a path";

		public Bucket {
			if (!value.matches("(?!.*[.][.])[A-Za-z0-9][A-Za-z0-9._-]{1,61}[A-Za-z0-9]")) {
				throw new IllegalArgumentException(Shown.of(value) + " is not a valid bucket name");
			}
		}

		/** Parses a bucket name, or a URI or ARN copied from a provider's console. */
		static Bucket parse(String text) {
			return new Bucket(text.replaceAll("^(s3://|arn:aws:s3:::)|/$", ""));
		}

		@Override
		public String toString() {
			return this.value;
		}

	}

	/** The region that requests are signed for. */
	public record Region(String value) {

		static final String VALID = "a region code, such as eu-central-1";

		public Region {
			if (!value.matches("[A-Za-z][A-Za-z0-9_-]{0,62}")) {
				throw new IllegalArgumentException(Shown.of(value) + " is not a valid region");
			}
		}

		@Override
		public String toString() {
			return this.value;
		}

	}

}
