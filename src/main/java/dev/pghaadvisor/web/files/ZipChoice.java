package dev.pghaadvisor.web.files;

import java.util.List;

import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * A download that step three offers.
 *
 * @param id the value of the parameter {@code files}
 * @param gaps the requirements that only the other zip meets
 * @param outage the outage with its files, or null if the report already states it
 */
public record ZipChoice(String id, List<Message> gaps, @Nullable OutageBound outage) {
}
