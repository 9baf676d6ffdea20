package dev.pghaadvisor.component.system;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.settings.PostgresSettings.Scope;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Chosen;
import dev.pghaadvisor.text.Message;

/**
 * Configures each host's journal, which all programs write to. Also sets how PostgreSQL
 * logs slow statements, waits and sessions. PostgreSQL logs checkpoints by default.
 */
public final class Logs extends Component {

	private static final String JOURNAL = "systemd-journald.service";

	private static final Choice.Ruled<Boolean> SESSIONS = new Choice.Ruled<>("log-connections", Values.ON_OFF);

	/** Threshold for logging slow statements, in seconds. */
	private static final Choice.Ruled<Integer> SLOW_STATEMENT = new Choice.Ruled<>("log-min-duration-statement",
			Values.numbers(1, 3600));

	public Logs() {
		super("logs", Phase.OPTION);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		files.folder("/etc/systemd/journald.conf.d")
			.file("/etc/systemd/journald.conf.d/60-pg-ha.conf", "journal")
			.thenRestart(JOURNAL)
			.service(JOURNAL);
	}

	@Override
	public List<Choice<?>> choices() {
		return List.of(SESSIONS, SLOW_STATEMENT);
	}

	@Override
	public List<Setting> settings(Advice advice, Shape shape, Inventory inventory) {
		Chosen<Integer> slow = advice.settings().get(SLOW_STATEMENT);
		Chosen<Boolean> sessions = advice.settings().get(SESSIONS);
		List<Setting> settings = new ArrayList<>();
		settings
			.add(setting("log_line_prefix", "%m [%p] %q%u@%d from %h (%a) ", Message.of("setting.log-line-prefix")));
		settings.add(setting("log_min_duration_statement", slow.value() + "s", slow.reason().explained()));
		settings.add(setting("log_parameter_max_length", "0", Message.of("setting.log-parameters")));
		settings.add(setting("log_lock_waits", "on", Message.of("setting.log-lock-waits")));
		settings.add(setting("log_temp_files", "100MB", Message.of("setting.log-temp-files")));
		settings.add(setting("log_autovacuum_min_duration", "10s", Message.of("setting.log-autovacuum")));
		// Always set this value explicitly, because etcd retains values from earlier
		// bundles.
		String session = sessions.value() ? "on" : "off";
		settings.add(setting("log_connections", session, sessions.reason().explained()));
		settings.add(setting("log_disconnections", session, Message.of("setting.log-disconnections")));
		return List.copyOf(settings);
	}

	private static Setting setting(String name, String value, Message because) {
		return new Setting(name, value, because, Scope.DCS);
	}

}
