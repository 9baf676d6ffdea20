package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@code prepare.sh} with only BusyBox's tools. To use a real LibreSSL, add
 * {@code -Dopenssl=PATH}.
 */
@Requires(Requirement.PROGRAMS)
@Exhaustive
class PrepareToolsIT {

	/**
	 * As on a Mac, there is shasum instead of sha256sum, and openssl lacks some options.
	 */
	private static final String TOOLS = """
			busybox=$(command -v busybox)
			mkdir ../bin
			for name in sh awk basename cat chmod cmp cp cut date dirname find grep head ln mkdir mv rm sed sort tr wc; do
				ln -s "$busybox" ../bin/$name
			done
			stub shasum "shift 2; exec $busybox sha256sum"
			stub openssl "case \\$* in *-check[hi]* | *-partial_chain*) exit 1 ;; esac; exec $(command -v "$0")"
			""";

	private static final String FUNCTIONS = """
			stub() { printf '#!/bin/sh\\n%s "$@"\\n' "$2" >../bin/$1; chmod 755 ../bin/$1; }
			prepare() { PATH=$PWD/../bin /bin/sh prepare.sh "$@"; }
			""";

	private Path bundle;

	@BeforeEach
	void unpack(@TempDir Path folder) throws IOException {
		this.bundle = BundleFolders.unpack(folder.resolve("bundle"),
				Components.bundle(Persona.MONITORING.plan(Map.of("backups", "host"), Map.of()), Map.of()));
		run(TOOLS);
	}

	@Test
	void aHostWithASlowClockAcceptsTheCertificatesOfEachStep() {
		for (String step : List.of("", "--renew", "--new-ca", "--use-ca", "--drop-ca")) {
			assertThat(run("prepare " + step + """

					cd hosts/pg1/etc
					verify() { openssl verify -attime $(($(date +%s) - 23 * 3600)) "$@"; }
					verify -x509_strict -verify_ip 192.0.2.11 -CAfile pg-ha/tls/ca.crt pg-ha/tls/host.pem
					verify -x509_strict -CAfile pg-ha/tls/etcd-ca.crt pg-ha/tls/etcd.pem
					verify -CAfile ../../backup1/etc/pgbackrest/trusted.crt pgbackrest/own.pem
					""")).as(step).contains("host.pem: OK", "etcd.pem: OK", "own.pem: OK");
		}
	}

	@Test
	void aSecondRunKeepsEverySecret() throws IOException {
		run("prepare");
		Map<String, String> once = BundleFolders.content(this.bundle);
		run("prepare");
		assertThat(BundleFolders.content(this.bundle)).isEqualTo(once);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			rm ../bin/shasum                   | install coreutils
			rm ../bin/openssl                  | openssl is not installed
			rm ../bin/cmp                      | cmp is not installed
			stub openssl 'echo LibreSSL 2.8.3' | brew install openssl
			""")
	void saysWhatToInstallBeforeItCreatesAnything(String flaw, String advice) throws IOException {
		Map<String, String> before = BundleFolders.content(this.bundle);
		assertThat(run(flaw + "; ! prepare").lines()).singleElement().asString().contains(advice);
		assertThat(BundleFolders.content(this.bundle)).isEqualTo(before);
	}

	private String run(String script) {
		Map<String, String> environment = new HashMap<>(System.getenv());
		Requirement.PROGRAMS.addTo(environment);
		return new Command(List.of("sh", "-ec", FUNCTIONS + script, System.getProperty("openssl", "openssl")),
				environment, this.bundle, 300)
			.run()
			.orThrow();
	}

}
