package dev.pghaadvisor.web.catalogue;

import java.util.Locale;
import java.util.regex.Pattern;

import dev.pghaadvisor.text.Messages;

/** Spells out the size ids in the titles of recordings. */
record SizeNames(Locale locale) {

	private static final Pattern ID = Pattern.compile("\\b(simple|full)-([0-9]+)(w?)\\b(?!-)");

	public String spelled(String title) {
		return ID.matcher(title)
			.replaceAll((id) -> Messages.SOURCE.getMessage("size-name." + id.group(1) + id.group(3),
					new Object[] { id.group(2) }, this.locale));
	}

}
