package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/** Sends raw requests, because Java's client would reject some of them. */
final class Wire {

	private Wire() {
	}

	/**
	 * Returns the whole response.
	 * @param headers the request headers, one per line, excluding Host and Connection
	 * @param from the loopback source address, which identifies the client
	 */
	static String send(int port, String method, String address, String headers, String body, String from)
			throws IOException {
		Assumptions.assumeFalse(
				OS.MAC.isCurrentOs() && NetworkInterface.getByInetAddress(InetAddress.getByName(from)) == null,
				"needs loopback addresses other than 127.0.0.1");
		try (Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), port, InetAddress.getByName(from), 0)) {
			// This timeout only exists to stop a hung test. The value is generous because
			// a busy machine can be slow.
			socket.setSoTimeout(120_000);
			socket.getOutputStream()
				.write((method + " " + address + " HTTP/1.1\r\nHost: localhost\r\n" + headers
						+ "\r\nConnection: close\r\n\r\n" + body)
					.getBytes(StandardCharsets.US_ASCII));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		}
	}

	static String get(int port, String address, String headers, String from) throws IOException {
		return send(port, "GET", address, headers, "", from);
	}

	static String post(int port, String address, String type, String body, String from) throws IOException {
		return send(port, "POST", address,
				"Accept: text/html\r\nContent-Type: " + type + "\r\nContent-Length: " + body.length(), body, from);
	}

}
