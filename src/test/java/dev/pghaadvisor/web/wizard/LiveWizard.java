package dev.pghaadvisor.web.wizard;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

/** Answers questions in a browser and locates the live summary. */
public final class LiveWizard {

	public static final String SIMPLE_SO_FAR = "/advisor?step=read-scaling&criticality=internal&failover-errors=tolerated";

	private LiveWizard() {
	}

	public static Locator changed(Page page) {
		return page.locator("#changed");
	}

	/** Opens the step that has an option, or the page with every question. */
	public static void toStepOf(Page page, String option) {
		for (int step = 1; page.locator("#" + option).count() == 0; step++) {
			String link = (step <= page.locator(".topics > *").count()) ? ".topics > :nth-child(" + step + ")"
					: "#other-view";
			page.evaluate("window.left = true");
			page.click(link);
			page.waitForFunction("!window.left && document.readyState === 'complete'");
		}
	}

	/** Clicks an option and waits for the URL to update. */
	public static void answer(Page page, String id) {
		toStepOf(page, id);
		String before = page.url();
		page.locator("#" + id).click();
		page.waitForCondition(() -> !page.url().equals(before));
	}

}
