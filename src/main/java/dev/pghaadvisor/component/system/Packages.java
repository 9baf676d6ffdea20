package dev.pghaadvisor.component.system;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.evidence.PlatformProof;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Words;
import dev.pghaadvisor.text.Message;

/**
 * Sets up the PGDG repository, and warns about platforms that haven't been tested in the
 * lab.
 */
public final class Packages extends Component {

	/** The script that adds the repository. */
	public static final String SETUP = "/usr/local/sbin/pg-ha-pgdg";

	private static final Measurements RECORDED = Measurements.bundled();

	private static final List<RuleSource> SOURCES = List
		.of(new RuleSource("pgdg", "PostgreSQL: apt repository", "https://wiki.postgresql.org/wiki/Apt"));

	public Packages() {
		super("packages", Phase.KERNEL);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (addsRepository(host)) {
			files.shellScript(SETUP, "script").beforePackages();
		}
	}

	/** Returns whether the bundle adds PGDG to this host's apt sources. */
	public static boolean addsRepository(HostView host) {
		return host.platform().source() == Platform.Source.PGDG && (host.postgresql() || host.is(Role.PGBACKREST));
	}

	@Override
	public List<Finding> concerns(ClusterPlan plan) {
		return warnings(plan.shape().platform());
	}

	/** Warnings about a platform, for the report and the bundle. */
	public static List<Finding> warnings(Platform platform) {
		if (platform.enterpriseLinux()) {
			return List.of(Finding.notice("config-files-only", Finding.Kind.RISK, Harm.GRAVE,
					Words.of("platform.config-only")));
		}
		List<Finding> warnings = new ArrayList<>();
		if (platform.smallZip()) {
			warnings.add(Finding.risk("small-zip", Words.of("small-zip.warning")));
		}
		if (!PlatformProof.isProven(platform, RECORDED)) {
			PlatformProof proof = PlatformProof.of(platform, RECORDED);
			Effect warn = new Effect.Suggest(
					Message.of(platform.pgdg() ? "platform.not-tried.project" : "platform.not-tried", platform.title()),
					platform.installed() ? Message.of("platform.not-tried.change")
							: Message.of("small-zip.not-tried.change"));
			Message because = Message.sentences(listed("platform.tested", proof.tested()),
					listed("platform.untested", proof.untested()),
					Message.of(platform.installed() ? "platform.preflight" : "small-zip.not-tried.because"));
			warnings.add(new Finding("platform-not-tried", warn, Map.of(), because, SOURCES));
		}
		if (platform.distribution().testing()) {
			Effect warn = new Effect.Suggest(Message.of("platform.unreleased", platform.title()),
					Message.of("platform.unreleased.change"));
			warnings.add(new Finding("platform-not-released", warn, Map.of(), Message.of("platform.unreleased.because"),
					List.of(new RuleSource("debian-security", "Debian: security FAQ",
							"https://www.debian.org/security/faq#testing"))));
		}
		return warnings;
	}

	private static Message listed(String key, List<String> programs) {
		return Message.of(key, String.join(", ", programs)).when(!programs.isEmpty());
	}

}
