package dev.pghaadvisor.plan.inventory;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import dev.pghaadvisor.plan.network.Ipv4Address;

/** The lines that PostgreSQL accepts in pg_hba.conf (libpq/hba.c, parse_hba_line). */
public final class HbaSyntax {

	static final Pattern NAMES = Pattern.compile("(?:(?:[+]?[\\w$.-]+|\"[\\w$. -]+\")(?:,(?!$)|$))+");

	/**
	 * The methods that generated files can have, each with the options that hold no
	 * secret (PostgreSQL manual, "Authentication Methods").
	 */
	static final Map<String, String> METHODS = new TreeMap<>(Map.of("scram-sha-256", "", "md5", "", "peer", "", "cert",
			"clientname=(CN|DN)", "gss", "include_realm=[01]|krb_realm=.+", "pam", "pamservice=.+", "ldap",
			"ldap(server|prefix|suffix|basedn|searchattribute|searchfilter)=.+|ldapport=[0-9]{2,5}|ldapscheme=ldaps?|ldaptls=[01]"));

	private static final Pattern WORD = Pattern.compile("(?:[^\\s\"#]++|\"[^\"]*+\")++|#.*|\"");

	private static final String IPV6 = "(?!.*::.*::|.*:::)(?=.*::|(?:\\w+:){7})\\p{XDigit}{0,4}(?::\\p{XDigit}{0,4}){2,7}";

	private static final Pattern CLIENTS = Pattern.compile(IPV6 + "/(?:\\d\\d?|1[01]\\d|12[0-8])|[.]?[a-zA-Z][\\w.-]*");

	public enum Result {

		VALID, UNKNOWN, REFUSED, NO_MASK

	}

	private HbaSyntax() {
	}

	public static Result judge(String line) {
		List<String> words = words(line.replaceAll(",\\s+", ","));
		if (words.isEmpty()) {
			return Result.VALID;
		}
		String type = words.get(0);
		if (type.startsWith("include") || String.join(" ", words).matches(".*[<$\\\\].*")) {
			return Result.UNKNOWN;
		}
		if (!type.matches("local|host((no)?(ssl|gssenc))?") || words.size() < 4) {
			return type.matches("\\w+") ? Result.REFUSED : Result.UNKNOWN;
		}
		int method = type.equals("local") ? 3 : isIp(words.get(3)) ? 5 : 4;
		if (method == 5 && words.size() > 4 && !isIp(words.get(4))) {
			return words.get(4).matches("[a-z][\\w-]*") ? Result.NO_MASK : Result.UNKNOWN;
		}
		if (words.size() <= method) {
			return Result.REFUSED;
		}
		if (method == 4 && !isIpv4(words.get(3), "[12]?\\d|3[0-2]") && !CLIENTS.matcher(words.get(3)).matches()) {
			return isIpv4(words.get(3), "[1-9]\\d*") ? Result.REFUSED : Result.UNKNOWN;
		}
		return (words.get(1).length() + words.get(2).length() <= 300 && NAMES.matcher(words.get(1)).matches()
				&& NAMES.matcher(words.get(2)).matches())
						? judge(type, words.get(method), words.subList(method + 1, words.size())) : Result.UNKNOWN;
	}

	private static Result judge(String type, String method, List<String> options) {
		if (!METHODS.containsKey(method) && !method.matches("trust|reject|password|ident")) {
			return method.matches("radius|sspi|bsd|oauth|.*[\",].*") ? Result.UNKNOWN : Result.REFUSED;
		}
		String all = String.join(" ", options);
		if (!fits(type, method) || (needsCertificate(method, all) && !type.equals("hostssl"))) {
			return Result.REFUSED;
		}
		String known = METHODS.getOrDefault(method, "") + "|clientcert=verify-full"
				+ (method.equals("cert") ? "" : "|clientcert=verify-ca")
				+ (method.matches("ident|peer|gss|cert") ? "|map=.+" : "")
				+ ((method.equals("ldap") && all.contains("ldapbasedn=")) ? "|ldapbind(dn|passwd)=.+" : "");
		return (options.stream().allMatch((option) -> option.matches(known) && !option.matches("[^\"]*,.*"))
				&& !(method.equals("ldap") && isBadLdap(all))) ? Result.VALID : Result.UNKNOWN;
	}

	private static boolean isIp(String word) {
		return Ipv4Address.isOne(word) || word.matches(IPV6);
	}

	private static boolean isIpv4(String subnet, String prefixes) {
		String[] parts = subnet.split("/", 2);
		return parts.length == 2 && Ipv4Address.isOne(parts[0]) && parts[1].matches(prefixes);
	}

	static List<String> words(String line) {
		return WORD.matcher(line).results().map(MatchResult::group).filter((word) -> !word.startsWith("#")).toList();
	}

	static boolean fits(String type, String method) {
		return !method.equals(type.equals("local") ? "gss" : "peer");
	}

	static boolean needsCertificate(String method, String options) {
		return method.equals("cert") || options.contains("clientcert=");
	}

	static boolean isBadLdap(String options) {
		return !options.contains("ldapserver=")
				|| options.contains("ldapbasedn=") == options.matches(".*ldap(prefix|suffix)=.*")
				|| options.contains("ldapsearch") && !options.contains("ldapbasedn=")
				|| options.contains("ldapsearchattribute=") && options.contains("ldapsearchfilter=");
	}

}
