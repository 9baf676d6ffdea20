package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RequestId} and the related log output. */
@ServerTest
@Exhaustive
@TimeLimited
class RequestIdTests {

	private static final Pattern HEADER = Pattern.compile("\r\nX-Request-Id: (\\S*)\r\n");

	private static final String SECRET = "Confidential";

	@LocalServerPort
	private int port;

	@Test
	void proxyRequestIdAppearsInResponseAndLog(CapturedOutput output) throws IOException {
		assertThat(id(get("/nowhere", "X-Request-Id: proxy-4711"))).isEqualTo("proxy-4711");
		assertThat(output.toString().lines())
			.anyMatch((line) -> line.contains(" proxy-4711 ") && line.contains("GET /nowhere 404"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "X-Other: 1", "X-Request-Id: ", "X-Request-Id: a b", "X-Request-Id: <b>",
			"X-Request-Id: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa" })
	void replacesUnsafeRequestIds(String header) throws IOException {
		assertThat(id(get("/nowhere", header))).matches("[0-9a-f]{16}").isNotEqualTo(id(get("/nowhere", header)));
	}

	@Test
	void errorsShowTheRequestId() throws IOException {
		String page = get("/broken", "Accept: text/html");
		assertThat(page).contains("include this request ID: <code>" + id(page) + "</code>");
		String problem = get("/broken", "Accept: application/json");
		assertThat(problem).contains("\"requestId\":\"" + id(problem) + "\"");
		String ofTheContainer = get("/%zz", "Accept: text/html");
		assertThat(ofTheContainer).contains("include this request ID: <code>" + id(ofTheContainer) + "</code>");
		String ofTheApi = get("/api/v1/reports/none", "Accept: application/json");
		assertThat(ofTheApi).startsWith("HTTP/1.1 404").contains("\"requestId\":\"" + id(ofTheApi) + "\"");
	}

	@Test
	void aMissingBundleIsExplainedAndKeepsTheRequestId() throws IOException {
		String problem = get("/advice/bundle.zip?host-failures=two&hosts=two", "Accept: */*");
		assertThat(problem).startsWith("HTTP/1.1 404")
			.contains("There are no files for these answers.", "Two database hosts", "\"requestId\":\"" + id(problem));
	}

	@Test
	void neverLogsUserInput(CapturedOutput output) throws IOException {
		String json = "application/json";
		for (String path : List.of("/advice", "/api/v1/advice", "/reports", "/nowhere", "/actuator/nothing")) {
			get(path + "?cluster=" + SECRET, "X-Forwarded-For: " + SECRET);
			get(path + "?" + SECRET + "=%zz", "Cookie: deletion=" + SECRET + "; a[]={\"" + SECRET + "\"}");
			get(path, "Cookie: =" + SECRET + "\u0001; \"" + SECRET);
			get(path, SECRET + " " + SECRET);
			Wire.post(this.port, path, json, "{\"inventory\": {\"cluster\": \"" + SECRET + "!\"}}", "127.0.0.8");
			Wire.post(this.port, path, json, "{\"answers\": \"" + SECRET, "127.0.0.9");
			Wire.post(this.port, path, "application/x-www-form-urlencoded", "cluster=" + SECRET + "&%zz=" + SECRET,
					"127.0.0.10");
		}
		get("/r/" + SECRET, "Accept: text/html");
		get("/r/" + SECRET + "/", "Accept: text/html");
		get("/r/" + SECRET + "/nothing/of/it", "Accept: text/html");
		get("/api/v1/reports/" + SECRET + "/none", "Accept: " + SECRET);
		Wire.send(this.port, "PUT", "/r/" + SECRET, "Accept: text/html", "", "127.0.0.8");
		assertThat(output).contains("GET /r/*** 404").doesNotContainIgnoringCase(SECRET).doesNotContain("127.0.0.");
	}

	/** Uses a new client each time, because rate limits aren't tested here. */
	private String get(String address, String header) throws IOException {
		int client = 1 + Math.floorMod((address + header).hashCode(), 250);
		return Wire.get(this.port, address, header, "127.0.1." + client);
	}

	private static String id(String answer) {
		Matcher header = HEADER.matcher(answer);
		assertThat(header.find()).as(answer).isTrue();
		return header.group(1);
	}

}
