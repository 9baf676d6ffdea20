package dev.pghaadvisor.plan.network;

import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * The key prefix below which Patroni keeps its clusters.
 *
 * @param value a path that starts and ends with a slash
 */
public record EtcdNamespace(String value) {

	public static final Message VALID = Message.of("valid.namespace");

	private static final Pattern PATH = Pattern.compile("/(?:[A-Za-z0-9_-][A-Za-z0-9_.-]{0,62}/){1,8}");

	/** Patroni's default. */
	public static final EtcdNamespace USUAL = new EtcdNamespace("/service/");

	public EtcdNamespace {
		if (!PATH.matcher(value).matches()) {
			throw new InvalidInputException(Message.of("invalid.namespace", Shown.of(value)));
		}
	}

	public static EtcdNamespace parse(String text) {
		return new EtcdNamespace(("/" + text + "/").replaceAll("/+", "/"));
	}

	@Override
	public String toString() {
		return this.value;
	}

}
