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

	/** Clicks an option and waits for the URL to update. */
	public static void answer(Page page, String id) {
		String before = page.url();
		page.locator("#" + id).click();
		page.waitForCondition(() -> !page.url().equals(before));
	}

}
