package dev.pghaadvisor.plan.inventory;

import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/** The endpoint, bucket and region types for S3-compatible storage. */
public final class S3 {

	private S3() {
	}

	/**
	 * An HTTPS endpoint. The generated files always use TLS for S3.
	 *
	 * @param host a host name or IPv4 address
	 * @param port the TCP port, from 1 to 65535
	 */
	public record Endpoint(String host, int port) {

		static final Message VALID = Message.of("valid.s3-endpoint");

		private static final int HTTPS = 443;

		private static final Pattern HOST = Pattern.compile("(?!.*[.][.])[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");

		private static final Pattern URL = Pattern.compile("(?:https://)?([^:/]+)(?::([0-9]{1,5}))?/?");

		/** Host names that contain a region: AWS's form, then other providers' forms. */
		private static final List<Pattern> REGIONAL = Stream
			.of("(?:.*[.])?s3(?:-fips)?[.-](?:dualstack[.])?([a-z]{2}(?:-[a-z]{1,12}){1,2}-[0-9]{1,3})[.].*",
					"s3[.]([a-z][a-z0-9-]{1,30})[.](?:scw[.]cloud|(?:io[.]|perf[.])?cloud[.]ovh[.]net)",
					"([a-z][a-z0-9-]{1,30})[.](?:your-objectstorage|linodeobjects|digitaloceanspaces)[.]com",
					"sos-([a-z][a-z0-9-]{1,30})[.]exo[.]io")
			.map(Pattern::compile)
			.toList();

		private static final Pattern BUCKET_AT_AWS = Pattern.compile("(?!.*vpce).+?[.](s3[.-].*amazonaws[.]com)");

		private static final Pattern NUMERIC = Pattern.compile("[0-9.]+");

		public Endpoint {
			boolean impossible = NUMERIC.matcher(host).matches() && !Ipv4Address.isOne(host);
			if (!HOST.matcher(host).matches() || impossible || port < 1 || port > 0xFFFF) {
				throw new InvalidInputException(Message.of("invalid.s3-endpoint", Shown.of(host + ":" + port)));
			}
		}

		static Endpoint parse(String text) {
			String lower = text.toLowerCase(Locale.ROOT);
			Matcher url = URL.matcher(lower);
			if (!url.matches()) {
				throw new InvalidInputException(lower.startsWith("http://") ? Message.of("s3.needs-https")
						: Message.of("invalid.s3-endpoint", Shown.of(text)));
			}
			return new Endpoint(url.group(1), (url.group(2) != null) ? Integer.parseInt(url.group(2)) : HTTPS);
		}

		/**
		 * Extracts the region from a host name such as s3.eu-central-1.amazonaws.com.
		 * Storage without regions usually accepts us-east-1.
		 */
		Region region() {
			return new Region(REGIONAL.stream()
				.map((form) -> form.matcher(this.host))
				.filter(Matcher::matches)
				.map((name) -> name.group(1))
				.findFirst()
				.orElse("us-east-1"));
		}

		/**
		 * Returns the provider's endpoint if this is a bucket's own address. A private
		 * server that is merely named like the bucket doesn't count.
		 */
		Optional<Endpoint> without(Bucket bucket) {
			Matcher aws = BUCKET_AT_AWS.matcher(this.host);
			if (aws.matches()) {
				return Optional.of(new Endpoint(aws.group(1), this.port));
			}
			String prefix = bucket.value().toLowerCase(Locale.ROOT) + ".";
			String rest = this.host.startsWith(prefix) ? this.host.substring(prefix.length()) : "";
			boolean provider = rest
				.matches("s3[.-].*[.].*|storage[.]googleapis[.]com|.*[.]r2[.]cloudflarestorage[.]com")
					|| REGIONAL.stream().anyMatch((form) -> form.matcher(rest).matches());
			return (provider && HOST.matcher(rest).matches()) ? Optional.of(new Endpoint(rest, this.port))
					: Optional.empty();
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

		static final Message VALID = Message.of("valid.bucket");

		public Bucket {
			if (!value.matches("(?!.*[.][.])[A-Za-z0-9][A-Za-z0-9._-]{1,61}[A-Za-z0-9]")) {
				throw new InvalidInputException(Message.of("invalid.bucket", Shown.of(value)));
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

		static final Message VALID = Message.of("valid.region");

		public Region {
			if (!value.matches("[A-Za-z][A-Za-z0-9_-]{0,62}")) {
				throw new InvalidInputException(Message.of("invalid.region", Shown.of(value)));
			}
		}

		@Override
		public String toString() {
			return this.value;
		}

	}

}
