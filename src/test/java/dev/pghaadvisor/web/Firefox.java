package dev.pghaadvisor.web;

import java.io.File;
import java.io.FileFilter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import dev.pghaadvisor.support.Browsers;
import dev.pghaadvisor.support.Requirement;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Drives a stock Firefox over WebDriver BiDi. Playwright would download a patched build,
 * without the page cache.
 */
final class Firefox implements WebSocket.Listener, AutoCloseable {

	private final Map<Integer, CompletableFuture<JsonNode>> replies = new ConcurrentHashMap<>();

	private final List<String> requests = new CopyOnWriteArrayList<>();

	private final StringBuilder received = new StringBuilder();

	private final Path downloads;

	private final Process process;

	private final WebSocket socket;

	private int lastCommand;

	Firefox(Path profile) throws IOException {
		this.downloads = Files.createDirectories(profile.resolve("downloads"));
		// Without DNS and a proxy, Firefox's own services can't leave this machine.
		Files.writeString(profile.resolve("user.js"), """
				user_pref("network.dns.disabled", true);
				user_pref("network.proxy.type", 0);
				user_pref("browser.sessionhistory.max_total_viewers", 8);
				user_pref("browser.download.folderList", 2);
				user_pref("browser.download.dir", "%s");
				""".formatted(this.downloads));
		ProcessBuilder builder = new ProcessBuilder(Browsers.firefox().toString(), "--headless", "--no-remote",
				"--profile", profile.toString(), "--remote-debugging-port", "0");
		Requirement.FIREFOX.addTo(builder.environment());
		builder.environment().put("HOME", profile.toString());
		this.process = builder.redirectErrorStream(true).redirectOutput(profile.resolve("log").toFile()).start();
		try {
			Path server = profile.resolve("WebDriverBiDiServer.json");
			Tab.waitFor("Firefox's start", () -> server.toFile().length() > 0);
			int port = JsonMapper.shared().readTree(server).get("ws_port").asInt();
			this.socket = HttpClient.newHttpClient()
				.newWebSocketBuilder()
				.buildAsync(URI.create("ws://127.0.0.1:" + port + "/session"), this)
				.join();
			send("session.new", Map.of("capabilities", Map.of()));
			send("session.subscribe", Map.of("events", List.of("network.beforeRequestSent")));
			send("script.addPreloadScript", Map.of("functionDeclaration", "() => " + Tab.ON_EVERY_PAGE));
		}
		catch (RuntimeException ex) {
			close();
			throw new IllegalStateException(Files.readString(profile.resolve("log")), ex);
		}
	}

	Tab newTab(String site) {
		return new FirefoxTab(site, send("browsingContext.create", Map.of("type", "tab")).get("context").asString());
	}

	private JsonNode send(String method, Map<String, ?> parameters) {
		CompletableFuture<JsonNode> pending = new CompletableFuture<>();
		this.replies.put(++this.lastCommand, pending);
		this.socket
			.sendText(
					JsonMapper.shared()
						.writeValueAsString(Map.of("id", this.lastCommand, "method", method, "params", parameters)),
					true)
			.join();
		JsonNode reply = pending.orTimeout(3, TimeUnit.MINUTES).join();
		if (reply.has("error") || reply.get("result").has("exceptionDetails")) {
			throw new IllegalStateException(parameters + " failed: " + reply);
		}
		return reply.get("result");
	}

	@Override
	public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
		this.received.append(part);
		if (last) {
			JsonNode message = JsonMapper.shared().readTree(this.received.toString());
			this.received.setLength(0);
			if (message.has("id")) {
				this.replies.remove(message.get("id").asInt()).complete(message);
			}
			else {
				this.requests.add(message.at("/params/request/url").asString());
			}
		}
		return WebSocket.Listener.super.onText(from, part, last);
	}

	@Override
	public void close() {
		this.process.descendants().forEach(ProcessHandle::destroyForcibly);
		this.process.destroyForcibly().onExit().join();
	}

	private final class FirefoxTab extends Tab {

		private final String site;

		private final String context;

		FirefoxTab(String site, String context) {
			this.site = site;
			this.context = context;
		}

		@Override
		String evaluate(String expression) {
			return send("script.evaluate", Map.of("expression", expression, "target", Map.of("context", this.context),
					"awaitPromise", true, "userActivation", true))
				.at("/result/value")
				.asString();
		}

		@Override
		void open(String path) {
			send("browsingContext.navigate",
					Map.of("context", this.context, "url", this.site + path, "wait", "complete"));
			// Firefox already replies at draft.js's replaceState, while the page loads.
			waitForPage();
		}

		@Override
		byte[] download(String button) throws IOException {
			click(button);
			File folder = Firefox.this.downloads.toFile();
			// The zip stays empty until its partial file is complete.
			FileFilter complete = (file) -> file.getName().endsWith(".zip") && file.length() > 0;
			waitFor("the download", () -> folder.listFiles(complete).length > 0);
			Path zip = folder.listFiles(complete)[0].toPath();
			byte[] bytes = Files.readAllBytes(zip);
			Files.delete(zip);
			return bytes;
		}

		@Override
		Tab another() {
			return newTab(this.site);
		}

		@Override
		void bringToFront() {
			send("browsingContext.activate", Map.of("context", this.context));
		}

		@Override
		List<String> requests() {
			return Firefox.this.requests;
		}

	}

}
