// This optional script owns the draft: everything that the user has entered in this tab.
// A page that the user goes to brings the newest draft with it. A page that the user
// returns to can be older, so the script posts the draft to get that page again.
(() => {
  // Only the pages that show a draft have this form.
  const page = document.querySelector('#draft');
  const stored = (key) => {
    try {
      return sessionStorage.getItem(`draft-${key}`);
    } catch {
      return null;
    }
  };
  const store = (key, value) => {
    try {
      sessionStorage.setItem(`draft-${key}`, value);
    } catch {
      // Without storage, the pages' own buttons still carry the draft.
    }
  };

  // How the user left the previous page: 'onward' with input of its own, 'resume' without
  // any, or '' for a fresh start.
  const takeWay = () => {
    const way = stored('way');
    if (way) {
      store('way', '');
    }
    return way;
  };
  const way = takeWay();
  const returned = way !== 'restored' && ['reload', 'back_forward'].includes(performance.getEntriesByType('navigation')[0]?.type);
  const belongs = page || way || returned;

  addEventListener('click', ({ target, ctrlKey, metaKey, shiftKey }) => {
    const link = target.closest('a[href]:not([href^="#"])');
    if (link && belongs && !(ctrlKey || metaKey || shiftKey)) {
      store('way', link.closest('nav, footer, .step') ? 'resume' : (page ? 'onward' : ''));
    }
  });
  addEventListener('pageshow', ({ persisted }) => persisted && takeWay());
  if (!page) {
    // With hosts, the file viewer has buttons instead of links.
    addEventListener('submit', ({ target }) => belongs && target.matches('[action="/advice/files"]') && store('way', 'resume'));
    return;
  }

  // Each fresh start has its own draft, so Back still finds the one before it.
  const id = (returned && history.state?.draft) || ((returned || way) && stored('current')) || Math.random().toString(36).slice(2);
  const isOld = () => ![null, page.dataset.fields].includes(stored(id));
  store('current', id);

  if ((returned || way === 'resume') && isOld()) {
    for (const [name, value] of new URLSearchParams(stored(id))) {
      page.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }));
    }
    document.body.inert = true;
    store('way', 'restored');
    page.action += location.hash;
    // While a page loads, a submission replaces its history entry, so Forward still works.
    page.submit();
    return;
  }

  store(id, page.dataset.fields);
  // The address also turns a posted page into one that reloads without a warning.
  const mark = (address) => history.replaceState({ draft: id }, '', address && address + location.hash);
  mark(page.dataset.address);
  addEventListener('hashchange', () => mark());
  addEventListener('htmx:replacedInHistory', ({ detail }) => mark(detail.path));

  // The browser would otherwise fill in what this history entry once had.
  document.querySelectorAll('form').forEach((form) => { form.autocomplete = 'off'; });
  for (const type of ['input', 'change', 'updated']) {
    addEventListener(type, ({ target }) => {
      const fields = new URLSearchParams(new FormData(target.closest('form') ?? undefined));
      fields.delete('_csrf');
      if (fields.size > 0) {
        store(id, fields);
      }
    });
  }
  addEventListener('submit', () => store('way', 'onward'));

  const place = `${id}-${page.action}`;
  addEventListener('pagehide', () => store(place, scrollY));
  if (way === 'restored' && !location.hash) {
    scrollTo(0, Number(stored(place)));
  }
  addEventListener('pageshow', ({ persisted }) => {
    store('current', id);
    if (persisted && isOld()) {
      document.body.inert = true;
      location.reload();
    }
  });
})();
