// This optional script owns the draft: everything that the user has entered in this tab.
//
// Each history entry knows its draft, and how many offers the user had taken by then. A link
// or form passes both to the next page in the URL's fragment, which never reaches the server.
// A page that gets neither starts a draft of its own. If a page is older than its draft, the
// script posts the draft to get that page again.
(() => {
  const HANDOVER = /^#draft=(\w+),(\d+),(link|form|offer|resume),(.*)$/;
  // The server fits these fields to the answers, so undoing an offer leaves them alone.
  const OF_ROWS = /^(unused\.)?(hosts|standby)(\[|Suggested)|^hostRows$/;

  // Only the pages that show a draft have this form.
  const page = document.querySelector('#draft');
  const report = document.querySelector('form[data-stored]');

  const read = (key) => {
    try {
      return JSON.parse(sessionStorage.getItem(`draft-${key}`));
    } catch {
      return null;
    }
  };
  const write = (key, value) => {
    try {
      sessionStorage.setItem(`draft-${key}`, JSON.stringify(value));
    } catch {
      // Without storage, the pages' own buttons still carry the draft.
    }
  };
  // In Firefox, a page from the back/forward cache still sees its old sessionStorage. A message
  // evicts the cached pages that listen for it, so Back loads them again.
  const changes = new BroadcastChannel('draft');
  changes.onmessage = () => {};
  const save = (id, draft) => {
    write(id, draft);
    changes.postMessage('changed');
  };
  const fieldsOf = (form) => {
    const fields = new URLSearchParams(new FormData(form));
    fields.delete('_csrf');
    return fields.toString();
  };
  const newDraft = (fields) => ({ fields, offers: [], taken: 0 });
  const newEntry = (fields) => {
    const id = Math.random().toString(36).slice(2);
    save(id, newDraft(fields));
    return { id, taken: 0 };
  };

  // An offer is the list of the fields that it changed.
  const offerBetween = (before, after) => [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => !OF_ROWS.test(name))
    .map((name) => ({ name, before: before.get(name), after: after.get(name) }))
    .filter((change) => change.before !== change.after);

  // Undoes or repeats offers, until the draft has those of a history entry.
  const withOffers = (draft, taken) => {
    if (taken === draft.taken) {
      return draft;
    }
    const fields = new URLSearchParams(draft.fields);
    const set = (name, value) => (value === null ? fields.delete(name) : fields.set(name, value));
    // Step three's form pins a new cluster's entry point, which must follow the answers again.
    if (!fields.has('size')) {
      fields.delete('entry');
    }
    draft.offers.slice(taken, draft.taken).flat().reverse().forEach(({ name, before }) => set(name, before));
    draft.offers.slice(draft.taken, taken).flat().forEach(({ name, after }) => set(name, after));
    return { ...draft, fields: fields.toString(), taken };
  };

  const handover = ({ id, taken }, way, address) => {
    const url = new URL(address, location.href);
    url.hash = `draft=${id},${taken},${way},${anchorOf(url).slice(1)}`;
    return url.href;
  };
  const anchorOf = ({ hash }) => hash.replace(HANDOVER, (...parts) => parts[4] && `#${parts[4]}`);

  const [, id, taken, way] = location.hash.match(HANDOVER) ?? [];
  const entry = (id && { id, taken: Number(taken) }) || history.state?.entry || (page && newEntry(page.dataset.fields));
  const current = () => withOffers(read(entry.id) ?? newDraft(page.dataset.fields), entry.taken);

  const sorted = (fields) => JSON.stringify([...new URLSearchParams(fields)].sort());
  const isOld = () => sorted(current().fields) !== sorted(page.dataset.fields);

  // The viewer's file has a host's name in its path, so the history entry keeps it out of the URL.
  const place = (!way && history.state?.place) || page?.dataset.place;

  const resume = () => {
    for (const [name, value] of [...new URLSearchParams(place), ...new URLSearchParams(current().fields)]) {
      page.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }));
    }
    document.body.inert = true;
    page.action = handover(entry, 'resume', page.action + anchorOf(location));
    // While a page loads, a submission replaces its history entry, so Forward still works.
    page.submit();
  };

  // Moves the handover from the URL into the history entry.
  const mark = (address = location.pathname + location.search) => {
    const anchor = anchorOf(location);
    if (anchor && anchor !== location.hash) {
      location.replace(anchor);
    }
    history.replaceState({ entry, place }, '', address + anchor);
  };

  const adoptPage = () => {
    const draft = current();
    if (way === 'offer') {
      draft.offers = [...draft.offers.slice(0, entry.taken), offerBetween(new URLSearchParams(draft.fields), new URLSearchParams(page.dataset.fields))];
      entry.taken = draft.offers.length;
    }
    save(entry.id, { ...draft, fields: page.dataset.fields, taken: entry.taken });
  };

  // Only an offer's own response has its notice. After later edits, its Undo would discard those too.
  const keepUndo = () => {
    const key = `${entry.id}-${entry.taken}-${page.action}-undo`;
    const shown = `${document.documentElement.lang} ${sorted(page.dataset.fields)}`;
    const notice = document.querySelector('#taken')?.outerHTML;
    if (notice || way === 'offer') {
      write(key, { shown, notice });
    } else if (read(key)?.shown === shown && (!way || way === 'resume')) {
      document.querySelector('.main > *').insertAdjacentHTML('afterend', read(key).notice ?? '');
    }
  };

  const keepInput = ({ target }) => {
    const form = target.closest('form');
    if (form) {
      // Once the user has set a field, Back no longer resets it.
      const offers = current().offers.map((offer) => offer.filter(({ name }) => name !== target.name));
      save(entry.id, { fields: fieldsOf(form), offers, taken: entry.taken });
    }
  };

  const watchPage = () => {
    // The browser would otherwise fill in what this history entry once had.
    document.querySelectorAll('form').forEach((form) => { form.autocomplete = 'off'; });
    ['input', 'change', 'updated'].forEach((type) => addEventListener(type, keepInput));
    addEventListener('htmx:replacedInHistory', ({ detail }) => mark(detail.path));
    addEventListener('pageshow', ({ persisted }) => {
      if (persisted && isOld()) {
        document.body.inert = true;
        location.reload();
      }
    });
    const scrolled = `${entry.id}-${page.action}`;
    addEventListener('pagehide', () => write(scrolled, scrollY));
    if (way === 'resume' && !anchorOf(location)) {
      scrollTo(0, Number(read(scrolled)));
    }
  };

  const handOn = () => {
    // A stored report can be someone else's, so only a revision starts a draft with its hosts.
    const carries = (element, address) => !report || (!element.closest('header.site') && /^\/(advice|advisor)\b/.test(address));
    const next = () => (report ? newEntry(fieldsOf(report)) : entry);
    addEventListener('click', (event) => {
      const link = event.target.closest(':is(nav, footer, .step, .report, .reader) a[href^="/"]');
      if (link && carries(link, link.pathname) && !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey)) {
        event.preventDefault();
        location.assign(handover(next(), 'link', link.href));
      }
    });
    addEventListener('submit', ({ target, submitter }) => {
      const action = submitter?.getAttribute('formaction') ?? target.getAttribute('action');
      if (submitter && carries(submitter, action) && (page || target.matches('[data-stored]'))) {
        submitter.formAction = handover(next(), submitter.matches('[data-offer]') ? 'offer' : 'form', action);
      }
    });
  };

  if (!entry && !report) {
    return;
  }
  const bringsInput = way && way !== 'link';
  // A reload asks the server for the viewer's first file.
  if (page && !bringsInput && (isOld() || place !== page.dataset.place)) {
    resume();
    return;
  }
  if (page) {
    adoptPage();
    keepUndo();
    watchPage();
  }
  // The address also turns a posted page into one that reloads without a warning. WebKit
  // repeats the post there instead, so the server ignores the query.
  mark(page?.dataset.address);
  addEventListener('hashchange', () => mark());
  handOn();
})();
