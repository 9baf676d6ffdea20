package dev.pghaadvisor.component.system;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.bundle.view.TlsFiles;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.settings.PostgresSettings.Scope;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;

/**
 * TLS for all cluster and application traffic, using the cluster's own certificate
 * authorities (CAs). Patroni, PostgreSQL and HAProxy read changed certificates on reload,
 * and etcd reads them on every connection. etcd needs a restart if its CA changes.
 *
 * <p>
 * etcd has its own CA instead of a hostname filter, which would reject etcd's own
 * gateway. Every host has a certificate, so changes through Patroni's API also need a
 * password. A database host's certificate covers the VIP, the HAProxy hosts and the
 * user's DNS names, because HAProxy passes TLS through.
 */
public final class Tls extends Component {

	private static final String UNIT = "pg-ha-certificates";

	public Tls() {
		// TLS is set up first, because programs need their certificates to start.
		super("tls", Phase.KERNEL);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return settings.value(Transport.CHOICE) == Transport.TLS;
	}

	@Override
	public void configure(HostView host, HostFiles.Builder files) {
		boolean etcd = host.is(Role.ETCD);
		boolean database = host.is(Role.POSTGRESQL);
		boolean haproxy = host.is(Role.HAPROXY);
		files.packages("openssl").folder(TlsFiles.FOLDER);
		if (database || haproxy) {
			files.secret(TlsFiles.AUTHORITY, "root", "root", "0644");
		}
		if (haproxy) {
			files.thenReload("haproxy.service");
		}
		if (database) {
			files.secret(TlsFiles.HOST, "root", "postgres", "0640").thenReload("patroni.service");
		}
		if ((database || etcd) && !host.etcd().existing()) {
			files.secret(TlsFiles.ETCD_CA, "root", "root", "0644");
			if (etcd) {
				files.thenRestart("etcd.service");
			}
			files.secret(TlsFiles.ETCD, etcd ? "etcd" : "root", database ? "postgres" : "root", "0640");
		}
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		configure(host, files);
		boolean etcd = host.is(Role.ETCD);
		if (host.postgresql() || etcd) {
			files
				.shellScript("/usr/local/sbin/pg-ha-certificates", "certificates",
						Map.of("certificates", Certificate.of(host.plan(), host.host())))
				.timer(UNIT, "timer", "service")
				.thenRestart(UNIT + ".timer");
		}
		if (etcd) {
			files.shellScript(host.etcdctl(), "etcdctl");
		}
	}

	@Override
	public List<Setting> settings(Advice advice, Shape shape, Inventory inventory) {
		return List.of(new Setting("ssl", "on", Message.of("setting.ssl"), Scope.LOCAL),
				new Setting("ssl_cert_file", TlsFiles.HOST, Message.of("setting.ssl-cert-file"), Scope.LOCAL),
				new Setting("ssl_key_file", TlsFiles.HOST, Message.of("setting.ssl-key-file"), Scope.LOCAL));
	}

}
