package dev.pghaadvisor.web.wizard;

import java.util.LinkedHashMap;
import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.web.input.AssumptionForm;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.GivenAnswers;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Adds the answers to links between pages, because there is no session. */
@Component
class CarriedAnswers implements WebMvcConfigurer, HandlerInterceptor {

	private final Questionnaire questionnaire;

	CarriedAnswers(Advisor advisor) {
		this.questionnaire = advisor.questionnaire();
	}

	@Override
	public void addInterceptors(InterceptorRegistry registry) {
		registry.addInterceptor(this);
	}

	@Override
	public void postHandle(HttpServletRequest request, HttpServletResponse response, Object handler,
			@Nullable ModelAndView page) {
		String view = (page != null) ? page.getViewName() : null;
		if (page != null && view != null && !view.startsWith("redirect:")) {
			page.addObject("carried", GivenAnswers.link("", carried(request.getQueryString(), page.getModel())));
		}
	}

	/** Returns the answers from the page's model, falling back to those in the URL. */
	private Map<String, String> carried(@Nullable String address, Map<String, Object> model) {
		FormValues query = FormValues.ofLink("?" + ((address != null) ? address : "")).orElse(FormValues.EMPTY);
		Map<String, String> carried = new LinkedHashMap<>();
		if (model.get(GivenAnswers.CURRENT) instanceof Map<?, ?> current) {
			current.forEach((question, option) -> carried.put(question.toString(), option.toString()));
		}
		else {
			carried.putAll(GivenAnswers.among(this.questionnaire, query).carried());
		}
		carried.putAll((model.get("assumptions") instanceof AssumptionForm form) ? form.carried()
				: AssumptionForm.of(null, query).carried());
		return carried;
	}

}
