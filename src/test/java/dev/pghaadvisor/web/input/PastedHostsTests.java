package dev.pghaadvisor.web.input;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class PastedHostsTests {

	@ParameterizedTest
	@ValueSource(strings = { "a 10.0.0.1\nb 10.0.0.2\nc 10.0.0.3", "a 10.0.0.1, b 10.0.0.2, c 10.0.0.3",
			"\ufeffOur machines\r\nName;IP\r\n\"a\";\"10.0.0.1\"\r\nb;10.0.0.2\r\n\r\nc;10.0.0.3\u00a0\r\n",
			"127.0.0.1 localhost\n::1 localhost\n10.0.0.1\ta alias # first\n10.0.0.2 b\n10.0.0.3 c",
			"| Host | Address |\n|---|---|\n| a | 10.0.0.1 |\n| b | 10.0.0.2 |\n| c | 10.0.0.3 |",
			"[web]\nw ansible_host=10.0.0.8\n[db]\na ansible_host=198.51.100.1 private_ip=10.0.0.1\nb ip=10.0.0.2\nc ip=10.0.0.3",
			"ID NAME STATUS IPV4 PRIVATE\n71 a running 198.51.100.1 10.0.0.1\n72 b running - 10.0.0.2\n73 c off - 10.0.0.3",
			"1. a (10.0.0.1)\n- b: 10.0.0.2\nc=10.0.0.3",
			"[lb]\nc ansible_host=10.0.0.3\n[etcd]\nb\n[postgres]\na ansible_user=x ansible_host=10.0.0.1\n[all]\nb ansible_host='10.0.0.2'\n[all:vars]\nvip=10.0.0.9",
			"[master]\n10.0.0.1 hostname=a\n[replica]\n10.0.0.2 hostname=b\n10.0.0.3 hostname=c\n[etcd]\n10.0.0.[1:3]",
			"---\nall:\n  hosts:\n    c: { ansible_host: 10.0.0.3 }\n    a: { ansible_host: 10.0.0.1 }\n  children:\n    etcd:\n      hosts:\n        c:\n    db:\n      hosts:\n        a:\n        b:\n          ansible_host: 10.0.0.2" })
	void commonFormatsGiveTheSameHosts(String text) {
		assertThat(PastedHosts.read(text)).map((host) -> host.get("name") + " " + host.get("address"))
			.containsExactly("a 10.0.0.1", "b 10.0.0.2", "c 10.0.0.3");
	}

	@Test
	void passesInvalidValuesOnToInventoryValidation() {
		assertThat(PastedHosts.read("a 10.0.0.300\na 10.0.0.2\nc")).map((host) -> host.get("address"))
			.containsExactly("10.0.0.300", "10.0.0.2", "");
	}

	@Test
	void errorsStateTheExceededLimit() {
		assertThatIllegalArgumentException().isThrownBy(() -> PastedHosts.read("x".repeat(20_001)))
			.withMessageContaining("20000 characters");
		assertThatIllegalArgumentException().isThrownBy(() -> PastedHosts.read("db[1:999]"))
			.withMessageContaining("50 hosts");
	}

	@Test
	void sortsHostsByTheRoleInTheirName() {
		assertThat(PastedHosts.read("lb1 10.0.0.1\nWitness 10.0.0.2\nvm1 10.0.0.3")).map((host) -> host.get("name"))
			.containsExactly("vm1", "Witness", "lb1");
	}

}
