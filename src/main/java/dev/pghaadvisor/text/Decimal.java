package dev.pghaadvisor.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.DecimalFormatSymbols;
import java.util.Locale;

import com.fasterxml.jackson.annotation.JsonValue;

/** A message's argument that keeps its digits, and gets the reader's decimal mark. */
public record Decimal(BigDecimal value) {

	/** Rounds half up, and keeps zeros at the end. */
	public static Decimal of(double value, int places) {
		return new Decimal(BigDecimal.valueOf(value).setScale(places, RoundingMode.HALF_UP));
	}

	public static Decimal of(String digits) {
		return new Decimal(new BigDecimal(digits));
	}

	/** Drops zeros at the end. */
	public Decimal trimmed() {
		return new Decimal(this.value.stripTrailingZeros());
	}

	String in(Locale locale) {
		return this.value.toPlainString().replace('.', DecimalFormatSymbols.getInstance(locale).getDecimalSeparator());
	}

	@JsonValue
	@Override
	public String toString() {
		return this.value.toPlainString();
	}

}
